"""Finds an unknown column that names sessions: 第十六届第四次会议 under 会议序次."""

from __future__ import annotations

import re
from collections.abc import Sequence

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.headings import Heading

_SESSIONS = "sessions"
MIN_SESSION_SHARE = 0.8
_A_SESSION = re.compile(
    r"届.{0,14}次|(?:人代会|人民代表大会).{0,6}第?.{1,3}次|.{1,3}次(?:会议|人代会)"
)


def assign_session_title(
    match: Match, cells: dict[int, Samples], unknown: Sequence[Heading]
) -> None:
    """Assign the session register's title the sole column that names sessions."""
    register = BY_CODE[match.kind.code]
    title = next((f for f in match.open if f.name == register.title), None)
    if title is None or register.slug != _SESSIONS:
        return
    naming = [h for h in unknown if _names_sessions(cells[h.column])]
    if len(naming) == 1:
        match.find(title, naming[0])


def _names_sessions(sample: Samples) -> bool:
    named = sum(bool(_A_SESSION.search(str(cell))) for cell in sample.cells)
    return named > 0 and named >= MIN_SESSION_SHARE * len(sample.cells)


__all__ = ["assign_session_title"]
