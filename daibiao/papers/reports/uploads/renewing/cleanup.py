"""Remove the leftovers of copying from a text, where only one correction is possible."""

import re
from collections.abc import Iterable, Iterator, Sequence

from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.proofreading.rule import (
    AUTO_DELETED_KINDS,
    DELETE_AFTER_REVIEW,
    SAFE_TO_DELETE,
    Finding,
)

SEPARATORS = "mixed_separator"
_WRONG_SEPARATOR = re.compile(r"[＼\\]")


def is_cleaned(finding: Finding) -> bool:
    """Whether the finding is fixed automatically when a past report is updated."""
    return is_cut_out(finding) or (
        finding.kind == SEPARATORS and bool(_WRONG_SEPARATOR.search(finding.quote))
    )


def cleaning_edits(
    findings: Iterable[Finding], other_edits: Sequence[TextEdit]
) -> Iterator[TextEdit]:
    """Yield edits that delete copy debris, and turn ＼ between names into 、 if not yet edited."""
    for finding in findings:
        if is_cut_out(finding):
            yield TextEdit(start=finding.start, end=finding.end, text="")
        elif is_cleaned(finding):
            yield from _separators(finding, other_edits)


def is_cut_out(finding: Finding) -> bool:
    """Whether the finding is safe to delete; an uncertain one may span real text."""
    is_sure = finding.kind in AUTO_DELETED_KINDS and finding.suggestion != DELETE_AFTER_REVIEW
    return is_sure or finding.suggestion == SAFE_TO_DELETE


def _separators(finding: Finding, other_edits: Sequence[TextEdit]) -> Iterator[TextEdit]:
    for match in _WRONG_SEPARATOR.finditer(finding.quote):
        start = finding.start + match.start()
        if not any(edit.start <= start < edit.end for edit in other_edits):
            yield TextEdit(start=start, end=start + 1, text="、")
