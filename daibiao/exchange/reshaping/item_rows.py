"""Pivots item rows (收入项目 beside 金额, four rows per household) into columns."""

from __future__ import annotations

import itertools
import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header, is_known
from daibiao.lib import amounts
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.headings import Heading

_COUNTS = re.compile(r"金额|数额|收入|数量|元[）)]?$|数$")
MIN_ITEMS = 2
MAX_ITEMS = 12
MIN_REPEATS = 2


def spread_items(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Give each item a column on the right, and keep one row per record."""
    start = header.row + header.height
    rows = list(sheet.rows)
    for labels, values in itertools.pairwise(header.headings):
        if not _COUNTS.search(remove_spaces(values.text)):
            continue  # the heading rules out most columns cheaply
        items = _items(rows[start:end], labels.column, values.column)
        if not items:
            continue
        width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
        first = -1
        for at in range(start, min(end, len(rows))):
            item = _word(rows[at], labels.column)
            if item not in items:
                first = -1
                continue
            leading_cells = [
                value
                for column, value in enumerate(rows[at][: labels.column])
                if value not in ("", None) and column != labels.column
            ]
            if leading_cells or first < 0:
                first = at
                rows[at] = [*rows[at], *[""] * (width + len(items) - len(rows[at]))]
            place, number = width + items.index(item), _cell(rows[at], values.column)
            rows[first][place] = number
            rows[at] = _without(rows[at], (labels.column, values.column))
            rows[at] = rows[at] if at == first else []
        new = [Heading(width + at, item) for at, item in enumerate(items)]
        remaining = [h for h in header.headings if h not in (labels, values)]
        moved = (*header.moved, *((h.column, values.column) for h in new))
        return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)
    return sheet, header


def _items(rows: Sequence[Sequence[Any]], labels: int, values: int) -> list[str]:
    """The words of a column, if they are headings that come again and again, beside numbers."""
    words = [word for row in rows if (word := _word(row, labels))]
    items = [*dict.fromkeys(words)]
    if not MIN_ITEMS <= len(items) <= MAX_ITEMS or len(words) < MIN_REPEATS * len(items):
        return []
    numbers = [_cell(row, values) for row in rows if _word(row, labels)]
    counts = [raw for raw in numbers if raw not in ("", None)]
    all_known = all(map(is_known, items)) and bool(counts)
    return items if all_known and all(amounts.read(raw).value is not None for raw in counts) else []


def _word(row: Sequence[Any], column: int) -> str:
    raw = _cell(row, column)
    return remove_spaces(raw) if isinstance(raw, str) else ""


def _cell(row: Sequence[Any], column: int) -> Any:
    return row[column] if column < len(row) else ""


def _without(row: list[Any], columns: Sequence[int]) -> list[Any]:
    return ["" if column in columns else value for column, value in enumerate(row)]
