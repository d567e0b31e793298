"""Format register rows for printing, without void or cancelled ones."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from django.db.models import Model

from daibiao.core.people.visibility import may_unmask
from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.masking import mask_value
from daibiao.core.registers.register import Register
from daibiao.lib.sheets.table import Cell
from daibiao.office.exports.cell_formatter import NOBODY, CellFormatter
from daibiao.office.exports.cells import follow_path, make_text_reader, shown_columns
from daibiao.office.exports.rounds import in_present_round, load_rounds
from daibiao.office.exports.rows import hide_confidential, namesakes
from daibiao.office.exports.sheet import SheetPart
from daibiao.office.exports.status_marks import is_struck, status_marks
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader, reader_of_register
from daibiao.records.matters.models import Opinion

_SINGLE_ITEM_NUMBER = re.compile(r"^1、(?!(?s:.)*\n2、)")  # a single item needs no number


@dataclass(frozen=True)
class PrintedRows:
    """`keys` are those of the rows' records."""

    columns: tuple[Column, ...]
    rows: tuple[tuple[str, ...], ...]
    keys: tuple[int, ...] = ()


def format_printed_rows(
    register: Register, township: Township, part: SheetPart, today: int
) -> PrintedRows:
    """Return the selected valid rows in register order, masked for `part.viewer`."""
    showing = CellFormatter(year=part.year or today, namesakes=namesakes(township))
    columns = tuple(shown_columns(register))
    readers = [make_text_reader(register, column, showing) for column in columns]
    standing = register.standing.split("__")
    unmasked = may_unmask(part.viewer, register, township.pk)
    rows, keys, wording = [], [], township.wording
    stored = part.load(register, township)
    reader = reader_of_register(part.viewer if unmasked else OTHER_OFFICE, register, township.pk)
    present = map(in_present_round, load_rounds(register, township, stored))
    for row in hide_confidential(present, part.viewer, township.pk):
        row_standing = follow_path(row, standing)
        if row.pk not in part.keys or is_struck(row_standing):
            continue
        cells = [
            without_single_number(row, column, format_cell(read(row), part.year))
            for column, read in zip(columns, readers, strict=True)
        ]
        cells = [
            wording(text) if c.choices else text for c, text in zip(columns, cells, strict=True)
        ]
        cells = [*map(reader.clear, cells)] if unmasked else _masked(columns, cells, reader)
        marks = [*status_marks(cells[-1], row_standing, row), *_rework_marks(row, part.year)]
        rows.append(tuple(_append_marks(columns, cells, marks)))
        keys.append(row.pk)
    worded = tuple(replace(column, heading=wording(column.heading)) for column in columns)
    return PrintedRows(worded, tuple(rows), tuple(keys))


def format_cell(value: Cell, year: int | None) -> str:
    """Format a cell briefly. Dates in `year` read 3.12, others 2025.3.12."""
    if value is None or value == NOBODY:
        return ""
    if isinstance(value, date):
        day = f"{value.month}.{value.day}"
        return day if value.year == year else f"{value.year}.{day}"
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"
    return str(value)


def without_single_number(row: Model, column: Column, text: str) -> str:
    """Drop the 1、 that an export puts before a list's only item; a typed one stays."""
    is_list = column.kind is Kind.ITEMS and not isinstance(getattr(row, column.field, None), str)
    return _SINGLE_ITEM_NUMBER.sub("", text) if is_list else text


def _masked(columns: Sequence[Column], cells: Sequence[str], reader: Reader) -> list[str]:
    return [
        mask_value(text, column) if column.restricted and text else reader.clear(text)
        for column, text in zip(columns, cells, strict=True)
    ]


def _rework_marks(row: Model, year: int | None) -> list[str]:
    """Return when an opinion was sent back, since its cells show only the present round."""
    reworks = row.related("reworks") if isinstance(row, Opinion) else []
    return [f"{format_cell(one.asked_on, year)}反映人不满意，{one}" for one in reworks]


def _append_marks(columns: Sequence[Column], cells: list[str], texts: Sequence[str]) -> list[str]:
    """Append status marks (计划, 延期, 补选) to the remark."""
    for at, column in enumerate(columns):
        if column.field.endswith("remark") and texts:
            cells[at] = "；".join(filter(None, [cells[at], *texts]))
    return cells
