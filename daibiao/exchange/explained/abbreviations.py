"""Short names that a workbook explains itself: 街上＝岔箐社区 in its notes, 简称 beside 全名."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.spelling import plain

_DEFINITION = re.compile(
    r"([^\s＝=，,；;、。：:（(]{2,8})[＝=]"
    r"([^\s＝=，,；;、。]{1,14}?(?:村|社区|居委会|之家|联络站|工作站|合作社))(?=$|[\s，,；;、。])"
)
_ABBREVIATION_HEADINGS = frozenset(["简称", "我写成", "写成", "简写", "俗称", "小名", "代称"])
NOTE_ROWS = 60  # lines of a sheet in which they may be explained


def expand_abbreviations(sheets: Sequence[Sheet]) -> Sequence[Sheet]:
    """Return the sheets with each cell that is just an abbreviation written in full."""
    names = dict(pair for sheet in sheets for pair in _find_definitions(sheet))
    if not names:
        return sheets
    return [replace(s, rows=[_expand_row(row, names) for row in s.rows]) for s in sheets]


def _expand_row(row: list[Any], names: dict[str, str]) -> list[Any]:
    if not any(isinstance(cell, str) and cell.strip() in names for cell in row):
        return row
    if any(isinstance(cell, str) and names.get(cell.strip()) in row for cell in row):
        return row  # the line that explains it
    return [names.get(cell.strip(), cell) if isinstance(cell, str) else cell for cell in row]


def _find_definitions(sheet: Sheet) -> Iterator[tuple[str, str]]:
    for row in sheet.rows[:NOTE_ROWS]:
        cells = [cell for cell in row if cell not in ("", None)]
        if len(cells) <= 2:
            yield from (
                p
                for c in cells
                if isinstance(c, str)
                for p in _DEFINITION.findall(remove_spaces(c))
            )
    for at, row in enumerate(sheet.rows[:NOTE_ROWS]):
        for column, cell in enumerate(row[1:], 1):
            if isinstance(cell, str) and plain(cell) in _ABBREVIATION_HEADINGS:
                yield from _definitions_in_column(sheet.rows[at + 1 :], column)
                return


def _definitions_in_column(rows: Sequence[Sequence[Any]], column: int) -> Iterator[tuple[str, str]]:
    for row in rows:
        full, short = (str(row[c]).strip() if c < len(row) else "" for c in (column - 1, column))
        if 1 < len(short) < len(full):
            yield short, full
