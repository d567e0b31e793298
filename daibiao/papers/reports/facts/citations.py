"""Parse and format the code by which a paper cites a record: `record.inspection.topic@id=12`."""

import re
from dataclasses import dataclass

from daibiao.papers.reports.drafts.draft import RECORD_PREFIX

# These stand in the place of a detail's name.
COUNT = "count"  # the number of records of a kind
WHOLE = "whole"  # a record's line
NEWS = "news"  # that line with the record's news item
_CODE = re.compile(rf"{re.escape(RECORD_PREFIX)}([a-z_]+)\.([a-z_]+)(?:@id=(-?[0-9]{{1,15}}))?")


@dataclass(frozen=True)
class Citation:
    """A reference from a paper to one detail of a record, such as an inspection's topic.

    `key` is the record's id relative to `ReportScope.key_origin`. The detail COUNT has no key: it
    refers to the number of records of that `kind`.
    """

    kind: str
    detail: str
    key: int | None = None

    @classmethod
    def parse(cls, code: str) -> Citation | None:
        """Parse a code such as `record.inspection.topic@id=12`; None for any other code."""
        match = _CODE.fullmatch(code)
        if match is None or (match[2] == COUNT) != (match[3] is None):
            return None
        return cls(match[1], match[2], None if match[3] is None else int(match[3]))

    @property
    def code(self) -> str:
        key = "" if self.key is None else f"@id={self.key}"
        return f"{RECORD_PREFIX}{self.kind}.{self.detail}{key}"
