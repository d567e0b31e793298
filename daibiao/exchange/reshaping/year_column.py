"""年度 in a column of its own, beside days that are written without it: 2023 | 3月9日."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.spelling import plain

_YEARS = frozenset({"年", "年度", "年份", "所属年度"})
_YEAR_CELL = re.compile(r"(20\d\d)(?:\.0|年度?)?")
_WITHOUT_YEAR = re.compile(r"\d{1,2}月\d{1,2}")


def add_years(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Prefix each row's first date (3月9日) with its 年度 cell; a year is filled down."""
    columns = [heading.column for heading in header.headings if plain(heading.text) in _YEARS]
    if len(columns) != 1:
        return sheet, header
    rows, year = list(sheet.rows), ""
    for at in range(header.row + header.height, min(end, len(rows))):
        text = str(rows[at][columns[0]]).strip() if columns[0] < len(rows[at]) else ""
        if text:
            year = match[1] if (match := _YEAR_CELL.fullmatch(text)) else ""
        if year and (first := _first_day(rows[at])) is not None:
            rows[at] = [*rows[at]]
            rows[at][first] = f"{year}年{rows[at][first].strip()}"
    return replace(sheet, rows=rows), header


def _first_day(row: Sequence[Any]) -> int | None:
    texts = ((at, cell.strip()) for at, cell in enumerate(row) if isinstance(cell, str))
    return next((at for at, text in texts if _WITHOUT_YEAR.match(text)), None)
