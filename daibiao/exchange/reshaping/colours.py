"""Colours that a note beside the table defines: 绿色：已经办好, 黄底＝票决通过."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from typing import Any

from daibiao.exchange.reshaping.answer_columns import has_state_column, state_heading_for
from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading import remarks
from daibiao.reading.headings import Heading

_COLOUR_DEFINITION = re.compile(
    r"(?:标)?([红橙黄绿蓝紫粉灰])(?:色|底|字|格)*(?:的)?(?:项目|行|格子|部分)?\s*(?:表示|代表|指|是|为|[=＝:：])+\s*"
    r"([^\s，,。；;、（(]{2,16})"
)
_UNCOLOURED_DEFINITION = re.compile(
    r"(?:没有?|未|不)(?:涂|上|标)?(?:颜?色|底色)的?\s*[=＝:：是为]+\s*([^\s，,。；;、（(]{2,16})"
)
_REMARK = "备注"  # 红＝没办成 is treated as a remark
LEGEND_ROWS = 12  # lines around a table
MAX_LEGEND_CELLS = 2


def add_colour_columns(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Add columns that give the meaning of each row's colour."""
    start = header.row + header.height
    around = (
        sheet.rows[max(0, header.row - LEGEND_ROWS) : header.row]
        + sheet.rows[start:][-LEGEND_ROWS:]
    )
    texts = [cell for row in around for cell in row if isinstance(cell, str)]
    explanations = (
        [pair for text in texts for pair in _COLOUR_DEFINITION.findall(text)]
        if sheet.colours
        else []
    )
    words = {colour: word.removesuffix("的") for colour, word in explanations}
    cancelling = {colour for colour, word in words.items() if remarks.parse_remark(word).standing}
    if words and has_state_column(sheet.rows[start:end], header.headings):
        # the table has a state column, so only colours that cancel a row matter
        words = {colour: word for colour, word in words.items() if colour in cancelling}
    if not words:
        return sheet, header
    row_colours = {
        at: colour for at in range(start, end) if (colour := _row_colour(sheet, at, words))
    }
    if not row_colours:
        return sheet, header
    if plain := next((m[1] for text in texts if (m := _UNCOLOURED_DEFINITION.search(text))), ""):
        words[""] = plain  # 没涂颜色＝一般户
        row_colours = {
            at: row_colours.get(at, "") for at in range(start, end) if _is_data_row(sheet.rows[at])
        }
    rows = list(sheet.rows)
    width = max(*map(len, rows[start:end]), *(h.column + 1 for h in header.headings))
    state_heading = state_heading_for(
        [words[colour] for colour in sorted(set(row_colours.values()))]
    )
    columns = {colour: width if state_heading else width + i for i, colour in enumerate(words)}
    for at, colour in row_colours.items():
        row = [*rows[at], *[""] * (width + len(words) - len(rows[at]))]
        row[columns[colour]] = words[colour] if state_heading or colour in cancelling else "√"
        rows[at] = row
    headings = {c: _REMARK if c in cancelling else word for c, word in words.items()}
    new = (
        [Heading(width, state_heading)]
        if state_heading
        else [Heading(columns[c], headings[c]) for c in words]
    )
    moved = (*header.moved, *((h.column, header.headings[0].column) for h in new))
    return replace(sheet, rows=rows), replace(
        header, headings=(*header.headings, *new), moved=moved
    )


def _is_data_row(row: list[Any]) -> bool:
    return sum(cell not in ("", None) for cell in row) > MAX_LEGEND_CELLS


def _row_colour(sheet: Sheet, at: int, words: dict[str, str]) -> str:
    """Return the row's commonest defined colour, or "", also for a row that defines one."""
    texts = [remove_spaces(str(cell)) for cell in sheet.rows[at] if cell not in ("", None)]
    if any(_COLOUR_DEFINITION.search(text) for text in texts):
        return ""
    colours = Counter(
        colour
        for column in range(len(sheet.rows[at]))
        if (colour := sheet.colours.get((at, column), "")) in words
    )
    return colours.most_common(1)[0][0] if colours else ""
