"""Reduces a county-wide list to the rows of the importing township."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import is_ditto, remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.row_kinds import total_kind
from daibiao.office.parsing.spelling import plain

FILTERED_NOTE = "表里有{}个乡镇，只读入{}的行"
NO_ROWS_NOTE = "表里写的是{}等乡镇，没有{}的行，没有读入"
_A_TOWN = re.compile(r"[㐀-鿿]{1,6}(?:镇|乡|街道|苏木)")
_TOWN_HEADING = re.compile(
    r"(?:所在|所属|各|填报|报送|上报)?(?:乡镇|镇街|街镇|镇乡|镇|乡|街道|单位|地区|区划)"
    r"(?:[（(]街道[)）]|街道|苏木)?(?:名称?|别|单位)?"
)
_OFFICE = re.compile(r"(?:人民代表大会|人大)(?:主席团|办公室|办)?$|(?:人民)?政府$")
_NUMBER = re.compile(r"^\d{1,3}[.、]?\s*|^[一二三四五六七八九十]{1,3}[、.]\s*")
MAX_SECTION_CELLS = 2
SAMPLE_ROWS = 40
MIN_TOWNS = 2
_A_COUNT = re.compile(r"[（(][^）)]*[）)]$")
MAX_ROWS = 2000  # no county list is longer, and large sheets are not scanned


def filter_by_town(sheet: Sheet, town: str) -> tuple[Sheet | None, str]:
    """Return the sheet with other towns' rows emptied (None if all are), and a note.

    Towns may be in a column, in every row or filled down, or in section rows.
    """
    if not town or len(sheet.rows) > MAX_ROWS:
        return sheet, ""
    at, row_towns = _by_column(sheet.rows) or _by_sections(sheet.rows)
    towns = dict.fromkeys(name for name in row_towns if name)
    if len(towns) < MIN_TOWNS:
        return sheet, ""
    ours = next((name for name in towns if _is_same_town(name, town)), "")
    if not ours:
        return None, NO_ROWS_NOTE.format(next(iter(towns)), town)
    rows = [
        row if n < at or name == ours else []
        for n, (row, name) in enumerate(zip(sheet.rows, [""] * at + row_towns, strict=True))
    ]
    merged = [area for area in sheet.merged if area[0] < at or rows[area[0]]]
    return replace(sheet, rows=rows, merged=merged), FILTERED_NOTE.format(len(towns), town)


def _is_same_town(name: str, town: str) -> bool:
    return name == town or (len(name) > 1 and name == re.sub("(?:镇|乡|街道|苏木)$", "", town))


def _by_column(rows: Sequence[Sequence[Any]]) -> tuple[int, list[str]] | None:
    """Return the first data row and each row's town, or None without a town column."""
    for at, row in enumerate(rows[:SAMPLE_ROWS]):
        for column, cell in enumerate(row):
            if isinstance(cell, str) and _TOWN_HEADING.fullmatch(plain(cell)):
                row_towns = [*_towns_by_row(rows[at + 1 :], column)]
                if row_towns and len({*row_towns} - {""}) >= MIN_TOWNS:
                    return at + 1, row_towns
    return None


def _towns_by_row(rows: Sequence[Sequence[Any]], column: int) -> Iterator[str]:
    """Yield each row's town, filling blanks down; nothing if the column holds other text."""
    current = ""
    cells = [cell_at(row, column) for row in rows]
    names = [_town(cell) for cell in cells]
    filled_cells = [cell for cell in cells if cell not in ("", None) and not _is_total(cell)]
    if sum(map(bool, names)) < len([cell for cell in filled_cells if not is_ditto(str(cell))]):
        return
    for row, cell, name in zip(rows, cells, names, strict=True):
        current = name or ("" if any(map(_is_total, row)) and cell not in ("", None) else current)
        yield current


def _by_sections(rows: Sequence[Sequence[Any]]) -> tuple[int, list[str]]:
    """Return the first section row that names a town, and the town of each row from there."""
    current, first, row_towns = "", len(rows), []
    for at, row in enumerate(rows):
        filled = [cell for cell in row if cell not in ("", None)]
        words = [cell for cell in filled if not _is_number(cell)]
        if len(filled) <= MAX_SECTION_CELLS and len(words) == 1 and (name := _town(words[0])):
            current, first = name, min(first, at)
        elif filled and _is_total(filled[0]) and current and "小计" not in str(filled[0]):
            current = ""
        if at >= first:
            row_towns.append(current)
    return first, row_towns


def _is_number(cell: Any) -> bool:
    return isinstance(cell, int | float) or remove_spaces(str(cell)).rstrip("、.").isdigit()


def _town(cell: Any) -> str:
    text = _NUMBER.sub("", remove_spaces(cell)) if isinstance(cell, str) else ""
    text = _OFFICE.sub("", _A_COUNT.sub("", text).rstrip("：:"))
    return text if _A_TOWN.fullmatch(text) else ""


def _is_total(cell: Any) -> bool:
    return isinstance(cell, str) and total_kind(remove_spaces(cell)) is not None
