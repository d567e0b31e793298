"""Cells whose reader was unsure itself: a formula without its result, a sign on a photograph."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from daibiao.lib.sheets import Sheet
from daibiao.reading import cells
from daibiao.reading.judging import Flaw


def uncertain_cell_flaws(sheet: Sheet, at: int, fields: Mapping[int, str]) -> Iterator[Flaw]:
    """Yield flaws for uncomputed formulas and unclear photo cells in the mapped `fields`."""
    for spots, code in (sheet.unsolved, "unsolved_formula"), (sheet.unclear, "unclear_picture"):
        for column in (column for row, column in spots if row == at and column in fields):
            yield Flaw(fields[column], code, cells.as_text(sheet.rows[at][column]))
