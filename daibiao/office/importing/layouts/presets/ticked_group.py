"""Join adjacent columns of which each row ticks one (看望慰问, 座谈, 其他) into one column."""

import itertools
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.choice_matching import is_a_tick
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain

MIN_COLUMNS = 3
MIN_ROWS = 2
MIN_TICKED_SHARE = 0.6
MAX_MULTIPLE_SHARE = 0.03
SAMPLE_ROWS = 200


def join_ticked(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Merge the check-mark columns under one heading into a column naming the ticked one."""
    start = header.row + header.height
    for parent, same in itertools.groupby(header.headings, lambda heading: heading.parent):
        run = [*same]
        columns = [heading.column for heading in run]
        if not parent or len(run) < MIN_COLUMNS:
            continue
        if not _are_exclusive_ticks(sheet.rows[start : min(end, start + SAMPLE_ROWS)], columns):
            continue
        rows = list(sheet.rows)
        for at in range(start, min(end, len(rows))):
            if ticked := [h for h in run if _is_ticked(rows[at], h.column)]:
                rows[at] = _joined_row(rows[at], columns, ticked)
        first = ColumnHeading(columns[0], plain(parent))
        remaining = (
            first if h is run[0] else h for h in header.headings if h is run[0] or h not in run
        )
        sheet, header = replace(sheet, rows=rows), replace(header, headings=tuple(remaining))
    return sheet, header


def _are_exclusive_ticks(rows: Sequence[Sequence[Any]], columns: Sequence[int]) -> bool:
    """Whether the columns hold only ticks, and hardly ever two in a line."""
    filled_cells = [[row[c] for c in columns if cell_at(row, c) not in ("", None)] for row in rows]
    lines = [cells for cells in filled_cells if cells]
    ticks = all(is_a_tick(cell) for cells in lines for cell in cells)
    several = sum(len(cells) > 1 for cells in lines)
    filled = sum(sum(value not in ("", None) for value in row) > 1 for row in rows)
    enough = len(lines) >= max(MIN_ROWS, MIN_TICKED_SHARE * filled)
    return ticks and enough and several <= MAX_MULTIPLE_SHARE * len(lines)


def _is_ticked(row: Sequence[Any], column: int) -> bool:
    return column < len(row) and is_a_tick(row[column])


def _joined_row(
    row: Sequence[Any], columns: Sequence[int], ticked: Sequence[ColumnHeading]
) -> list[Any]:
    new_row = ["" if column in columns else value for column, value in enumerate(row)]
    new_row[columns[0]] = "、".join(plain(heading.text) for heading in ticked)
    return new_row
