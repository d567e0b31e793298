"""Normalise a sheet's text: abbreviations, bilingual cells and an empty first heading."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.parsing.cells import are_people
from daibiao.office.parsing.schemas import EQUIPMENT
from daibiao.office.parsing.spelling import plain

_DEFINITION = re.compile(
    r"([^\s＝=，,；;、。：:（(]{2,8})[＝=]"
    r"([^\s＝=，,；;、。]{1,14}?(?:村|社区|居委会|之家|联络站|工作站|合作社))(?=$|[\s，,；;、。])"
)
_ABBREVIATION_HEADINGS = frozenset(["简称", "我写成", "写成", "简写", "俗称", "小名", "代称"])
NOTE_ROWS = 60  # lines of a sheet in which they may be explained

# what Uyghurs and Kazakhs, Tibetans, Mongols and Yi write
_OTHER_SCRIPT = re.compile(
    r"\s*[\u0600-\u06ff\u0750-\u077f\ufb50-\ufdff\ufe70-\ufeff\u0f00-\u0fff\u1800-\u18af\ua000-\ua4cf]"
    r"[\u0600-\u06ff\u0750-\u077f\ufb50-\ufdff\ufe70-\ufeff\u0f00-\u0fff\u1800-\u18af\ua000-\ua4cf\s]*"
)
_HAN = re.compile(r"[㐀-鿿]")
TOP_ROWS = 12  # rows in which a second language would show

CORNER_SEARCH_ROWS = 8
SAMPLE_ROWS = 40
MIN_CELLS = 3
MIN_MATCHING_SHARE = 0.6
_A_HOME = re.compile(r"(?:之家|联络站|家站|工作站|活动室)$")


# Abbreviations that a workbook defines: 街上＝岔箐社区 in its notes, or 简称 beside 全名.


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
        full, short = (str(cell_at(row, c)).strip() for c in (column - 1, column))
        if 1 < len(short) < len(full):
            yield short, full


def keep_chinese(sheet: Sheet) -> Sheet:
    """Return the sheet with bilingual cells reduced to their Chinese part: 日期 چېسلا → 日期."""
    if not any(_is_bilingual(row) for row in sheet.rows[:TOP_ROWS]):
        return sheet
    return replace(sheet, rows=[list(map(_chinese_part, row)) for row in sheet.rows])


def _is_bilingual(row: Sequence[Any]) -> bool:
    return any(_chinese_part(value) != value for value in row)


def _chinese_part(value: Any) -> Any:
    if not isinstance(value, str) or value.isascii() or not _OTHER_SCRIPT.search(value):
        return value
    return _OTHER_SCRIPT.sub(" ", value).strip() if _HAN.search(value) else value


def fill_corner_heading(sheet: Sheet) -> Sheet:
    """Return the sheet with its empty first heading filled in: item, person's name or home."""
    for at, row in enumerate(sheet.rows[:CORNER_SEARCH_ROWS]):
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
