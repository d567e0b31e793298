"""A book of all meetings and activities: each line belongs to the register of its kind."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.exchange.columns.claims import Match
from daibiao.reading.known.happenings import is_congress, session_number
from daibiao.reading.lines import Line
from daibiao.reading.values import as_text

SESSIONS, ACTIVITIES = "G08", "G15"
_TITLE = "event__title"
_NTH = re.compile(r"\s*第?[一二三四五六七八九十\d]{1,3}次(?:会议?|大会)?\s*")


@dataclass(frozen=True)
class Only:
    """Those lines of a table that are of one kind."""

    lines: Iterable[Line]
    wanted: Callable[[str], bool]

    def __iter__(self) -> Iterator[Line]:
        return (line for line in self.lines if self.wanted(as_text(line.values.get(_TITLE))))


@dataclass(frozen=True)
class Other:
    """The second register of a table, which of its lines belong there, and which do not."""

    code: str
    wanted: Callable[[str], bool]
    left: Callable[[str], bool]


def other_book(match: Match, rows: Sequence[Sequence[Any]], *, is_roll: bool) -> Other | None:
    """Sessions of the congress among more happenings of other kinds; in a roll a few are enough."""
    if match.kind.code not in (SESSIONS, ACTIVITIES) or _TITLE not in match.columns:
        return None
    index = match.columns[_TITLE]
    titles = [str(row[index]) for row in rows if index < len(row) and row[index] not in ("", None)]
    if match.kind.code == ACTIVITIES:
        some = is_roll and any(map(is_congress, titles))
        return Other(SESSIONS, is_congress, _is_no_congress) if some else None
    sessions = sum(map(is_session, titles))
    return Other(ACTIVITIES, is_other, is_session) if len(titles) > 2 * sessions + 1 else None


def taken_over(match: Match, again: Match) -> Match:
    """What is the name and the day of a session is that of an activity."""
    for name, heading in match.headings.items():
        field = again.kind.field(name)
        if field is not None and name not in again.columns:
            again.give(field, heading, 0.0)
            again.rest = [other for other in again.rest if other.column != heading.column]
    return again


def is_session(title: str) -> bool:
    """Whether a title in a book of sessions names one: 十八届四次 is enough."""
    return is_congress(title) or session_number(title) is not None or bool(_NTH.fullmatch(title))


def is_other(title: str) -> bool:
    return not is_session(title)


def _is_no_congress(title: str) -> bool:
    return not is_congress(title)
