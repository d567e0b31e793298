"""Infers the missing heading of a table's first column from its cells."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.reading.cells import are_people
from daibiao.reading.schemas import EQUIPMENT
from daibiao.reading.spelling import plain

TOP_ROWS = 8
SAMPLE_ROWS = 40
MIN_CELLS = 3
MIN_MATCHING_SHARE = 0.6
_A_HOME = re.compile(r"(?:之家|联络站|家站|工作站|活动室)$")


def fill_corner_heading(sheet: Sheet) -> Sheet:
    """Return the sheet with 物品名称, 姓名 or 代表之家 in its empty first heading."""
    for at, row in enumerate(sheet.rows[:TOP_ROWS]):
        filled = [cell for cell in row if cell not in ("", None)]
        if len(filled) < MIN_CELLS or row[0] not in ("", None) or len(filled) < len(row) - 1:
            continue
        above = sheet.rows[at - 1] if at else []
        if sum(cell not in ("", None) for cell in above) >= MIN_CELLS:
            return sheet  # 实有 and 完好 are the second line of a header
        word = _infer_heading(sheet.rows[at + 1 : at + 1 + SAMPLE_ROWS])
        if word:
            rows = [*sheet.rows]
            rows[at] = [word, *row[1:]]
            return replace(sheet, rows=rows)
        return sheet
    return sheet


def _infer_heading(rows: Sequence[Sequence[Any]]) -> str:
    cells = [row[0].strip() for row in rows if row and isinstance(row[0], str) and row[0].strip()]
    tests = {
        "物品名称": lambda cell: plain(cell) in EQUIPMENT,
        "代表之家": lambda cell: bool(_A_HOME.search(plain(cell))),
        "姓名": are_people,
    }
    few = len(cells) < MIN_CELLS
    return next(
        (word for word, test in tests.items() if not few and _is_majority(map(test, cells), cells)),
        "",
    )


def _is_majority(results: Iterable[bool], cells: Sequence[str]) -> bool:
    return sum(results) >= MIN_MATCHING_SHARE * len(cells)
