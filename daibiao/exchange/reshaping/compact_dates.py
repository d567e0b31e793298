"""Dates without separators: 0304 is 4 March, and 250304 is 4 March 2025."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib import dates
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import is_ditto, is_nothing

_DATE_HEADING = re.compile(r"[日天]$|日期|时间|日子|何时|时候|哪天|几号|几时|年月")
_DAY = r"(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])"
_COMPACT = re.compile(rf"(?<!\d)(2[1-9]|3\d)?({_DAY})(?!\d)")
_ONLY_COMPACT = re.compile(rf"(?:(?:2[1-9]|3\d)?{_DAY}(?:\D{{1,3}}|$))+")
_LOST_ZERO = re.compile(r"[1-9](?:0[1-9]|[12]\d|3[01])")
MIN_DATES = 2
MIN_DATED_SHARE = 0.8


def expand_compact_dates(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Write out the days of columns in which most cells are such figures or whole dates."""
    first = header.row + header.height
    rows = list(sheet.rows)
    for column in (h.column for h in header.headings if _DATE_HEADING.search(h.text.strip())):
        cells = {at: rows[at][column] for at in range(first, end) if column < len(rows[at])}
        expanded = {
            cell: _expand_cell(cell) for cell in {*cells.values()}
        }  # most columns have none
        if not any(expanded.values()):
            continue
        candidates = {at: cell for at, cell in cells.items() if _may_hold_date(cell, rows[at])}
        days = {at: day for at, cell in candidates.items() if (day := expanded[cell])}
        full_dates = sum(
            at not in days and bool(dates.read(cell).days) for at, cell in candidates.items()
        )
        if len(days) < MIN_DATES or len(days) + full_dates < MIN_DATED_SHARE * len(candidates):
            continue
        for at, day in days.items():
            rows[at] = [*rows[at]]
            rows[at][column] = day
    return replace(sheet, rows=rows), header


def _may_hold_date(cell: Any, row: list[Any]) -> bool:
    alone = sum(value not in ("", None) for value in row) == 1  # a line between the rows
    return not (alone or cell in ("", None) or is_ditto(str(cell)) or is_nothing(str(cell)))


def _expand_cell(cell: Any) -> str:
    """Return the cell with its dates written out, or ""; a number may lack its leading zero."""
    text = str(cell).strip().removesuffix(".0")
    if not isinstance(cell, str) and _LOST_ZERO.fullmatch(text):
        text = f"0{text}"
    return _COMPACT.sub(_format_date, text) if _ONLY_COMPACT.fullmatch(text) else ""


def _format_date(day: re.Match[str]) -> str:
    year = f"20{day[1]}年" if day[1] else ""
    return f"{year}{int(day[2][:2])}月{int(day[2][2:])}日"
