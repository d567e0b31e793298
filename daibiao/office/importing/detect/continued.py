"""Recognise a table without a header as the continuation of the previous sheet's table."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.cell_names import column_letter
from daibiao.office.importing.detect.columns import complete
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import shape
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.plan.model import TablePlan

SAMPLE_ROWS = 40
MIN_COLUMNS = 3
_KEEP_COLUMNS = frozenset({"rename_serial_column"})

Rows = Sequence[Sequence[Any]]


def continue_table(
    source: PreparedSheet, before: PreparedSheet, earlier: TablePlan
) -> TablePlan | None:
    """Return a plan that reads a headerless sheet as a continuation of table `earlier`.

    Returns None if the columns differ.
    """
    is_plain = earlier.layout == "table" and earlier.blocks == "none" and not earlier.steps
    if earlier.status != "read" or not is_plain or {*(earlier.presets or ())} - _KEEP_COLUMNS:
        return None
    table = shape(before, earlier)
    columns = {name: heading.column for name, heading in table.columns("none").items()}
    rows, width = source.sheet.rows, max(columns.values(), default=0) + 1
    first = next((at for at, row in enumerate(rows) if _is_record(row, width)), None)
    if (
        first is None
        or width < MIN_COLUMNS
        or not _have_same_types(table.place.body, rows[first : first + SAMPLE_ROWS], width)
    ):
        return None
    plan = TablePlan(
        earlier.register,
        first_row=first + 1,
        header_size=0,
        presets=[],
        columns=[
            replace(column, name=f"{column_letter(columns[column.name])}列")
            for column in earlier.columns
            if column.name in columns
        ],
        constants=dict(earlier.constants),
        continues=before.sheet.name,
    )
    return complete(source, plan)


def _is_record(row: Sequence[Any], width: int) -> bool:
    return sum(cell not in ("", None) for cell in row) * 2 > width


def _have_same_types(old: Rows, new: Rows, width: int) -> bool:
    """Return whether dates and numbers stand in the same columns, from the first row on."""
    if any(cell not in ("", None) for row in new for cell in row[width:]):
        return False
    before = _types(old, width)
    pairs = [
        (was, now)
        for rows in (new[:1], new)
        for was, now in zip(before, _types(rows, width), strict=True)
        if was and now
    ]
    return all(was == now for was, now in pairs) and any(was != "text" for was, _ in pairs)


def _types(rows: Rows, width: int) -> list[str]:
    """Return the commonest type of each column's cells; "" for an empty column."""
    records = [row for row in rows if _is_record(row, width)]
    columns = (
        [_type_of(row[at]) for row in records if at < len(row) and row[at] not in ("", None)]
        for at in range(width)
    )
    return [max(types, key=types.count, default="") for types in columns]


def _type_of(cell: Any) -> str:
    if is_date(cell):
        return "date"
    is_number = str(cell)[:1].isdigit() and amounts.read(cell).value is not None
    return "number" if is_number else "text"
