"""The year of a line whose table has no column for its day."""

from __future__ import annotations

import re

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body

_A_YEARS_COLUMN = re.compile(r"(?:所属|项目|实施|立项|计划)?(?:年度|年份|年)")
_YEAR = re.compile(r"((?:19|20)\d{2})年?(?:度)?(?:结转|转入|续建|跨年|遗留)?(?:项目)?")
_CARRIED = re.compile(
    r"((?:19|20)\d{2})年(?:度)?(?:(?:票决|立项|确定|民生实事)?(?:的)?项目[，,（(]?结转|(?:票决|立项|确定|定下?)的|(?:结转|跨年|续建)(?:的)?项目)"
)


_LAST_YEARS = re.compile(r"(?:去年|上年度?)(?:票决|立项|确定|定下?)的")


class RowYears:
    """Finds the year of an undated row, from a 年度 column or from its text."""

    def __init__(self, match: Match, body: Body, year: int) -> None:
        headings = [h for h in match.rest if _A_YEARS_COLUMN.fullmatch(h.spellings[-1])]
        self.column = headings[0].column if len(headings) == 1 and not match.matrix else -1
        self.body, self.year = body, year

    def of(self, row: int) -> int | None:
        """The year of a line, by its number from 1."""
        cells = self.body.rows[row - 1] if self.column >= 0 else ()
        match = _YEAR.fullmatch(str(cells[self.column]).removesuffix(".0")) if cells else None
        return int(match[1]) if match else None

    def carried(self, row: int) -> int | None:
        """Return the year of a carried-over project (2024年票决项目，结转, 去年票决的), or None."""
        cells = [cell for cell in self.body.rows[row - 1] if isinstance(cell, str)]
        match = next(filter(None, map(_CARRIED.search, cells)), None)
        if match is None and any(map(_LAST_YEARS.search, cells)):
            return self.year - 1
        return int(match[1]) if match else None
