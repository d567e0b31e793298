"""Select the parsed rows that belong to one of the several registers that a table fills."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.lookups.events import is_congress, session_number

SESSIONS = "G08"
ACTIVITIES = "G15"
TITLE = "event__title"
_NTH = re.compile(r"\s*第?[一二三四五六七八九十\d]{1,3}次(?:会议?|大会)?\s*")


def is_session(title: str) -> bool:
    """Whether a title names a congress session; a bare number (十八届四次) is enough."""
    return is_congress(title) or session_number(title) is not None or bool(_NTH.fullmatch(title))


@dataclass(frozen=True)
class NamedLines:
    """Yields the records that have a value in field `name`, with their problems cleared.

    The table's main page already reports those.
    """

    lines: Iterable[ImportLine]
    name: str

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.lines:
            if line.values.get(self.name):
                line.problems = []
                yield line


@dataclass(frozen=True)
class SelectedLines:
    """Yields the parsed rows for which `test` gives `wanted`; can be iterated repeatedly."""

    lines: Iterable[ImportLine]
    test: Callable[[ImportLine], bool]
    wanted: bool = True

    def __iter__(self) -> Iterator[ImportLine]:
        return (line for line in self.lines if self.test(line) is self.wanted)
