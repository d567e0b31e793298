"""Format register rows for printing, without void or cancelled ones."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from daibiao.exports.cells import reader, shown_columns, walk
from daibiao.exports.marking import is_struck, marks
from daibiao.exports.rows import namesakes, rows_of, stream
from daibiao.exports.sheet import SheetPart
from daibiao.exports.showing import NOBODY, Showing
from daibiao.lib.masks import mask_phones
from daibiao.lib.sheets.table import Cell
from daibiao.places.models import Township
from daibiao.registers.columns import Column
from daibiao.registers.masking import mask_value
from daibiao.registers.register import Register

_SINGLE_ITEM_NUMBER = re.compile(r"^1、(?!(?s:.)*\n2、)")  # a single item needs no number


@dataclass(frozen=True)
class Printed:
    columns: tuple[Column, ...]
    rows: tuple[tuple[str, ...], ...]


def printed(register: Register, township: Township, part: SheetPart, today: int) -> Printed:
    """Return the selected valid rows in register order, masked unless `part.unmasked`.

    All rows are read, because running totals depend on them.
    """
    showing = Showing(year=part.year or today, namesakes=namesakes(township))
    columns = tuple(shown_columns(register))
    readers = [reader(register, column, showing) for column in columns]
    standing = register.standing.split("__")
    rows = []
    for row in stream(register, rows_of(register, township, part.year)):
        row_standing = walk(row, standing)
        if row.pk not in part.keys or is_struck(row_standing):
            continue
        cells = [in_words(read(row), part.year) for read in readers]
        if not part.unmasked:
            cells = _masked(columns, cells)
        rows.append(tuple(_append_marks(columns, cells, marks(cells[-1], row_standing, row))))
    return Printed(columns, tuple(rows))


def in_words(value: Cell, year: int | None) -> str:
    """Format a cell briefly. Dates in `year` read 3.12, others 2025.3.12."""
    if value is None or value == NOBODY:
        return ""
    if isinstance(value, date):
        day = f"{value.month}.{value.day}"
        return day if value.year == year else f"{value.year}.{day}"
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"
    return _SINGLE_ITEM_NUMBER.sub("", str(value))


def _masked(columns: Sequence[Column], cells: Sequence[str]) -> list[str]:
    return [
        mask_value(words, column) if column.restricted and words else mask_phones(words)
        for column, words in zip(columns, cells, strict=True)
    ]


def _append_marks(columns: Sequence[Column], cells: list[str], texts: Sequence[str]) -> list[str]:
    """Append status marks (计划, 延期, 补选) to the remark."""
    for at, column in enumerate(columns):
        if column.field.endswith("remark") and texts:
            cells[at] = "；".join(filter(None, [cells[at], *texts]))
    return cells
