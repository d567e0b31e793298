"""Cells that say the kind before the thing: 走访慰问：看望五保户 is a kind and a title."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.choice_matching import match_choice_codes
from daibiao.reading.headings import Heading
from daibiao.reading.schemas import register_schemas
from daibiao.registers.columns import Kind

_PREFIX = re.compile(r"\s*([㐀-鿿]{2,8})\s*[:：]\s*(?=\S)")
_HEADING = "类型"
_KIND_HEADING = re.compile("类|形式|方式|性质")
SAMPLE_ROWS = 200
MIN_PREFIXED_SHARE = 0.8
MIN_CELLS = 4
MAX_KINDS = 10


def split_kind_prefix(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Move the prefix to a new column on the right, unless a kind column exists."""
    if any(_KIND_HEADING.search(heading.text) for heading in header.headings):
        return sheet, header
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    for heading in header.headings:
        if _have_kind_prefixes([row[heading.column] for row in body if heading.column < len(row)]):
            return _split_column(sheet, header, end, heading)
    return sheet, header


def _have_kind_prefixes(cells: Sequence[Any]) -> bool:
    filled = [raw for raw in cells if raw not in ("", None)]
    prefixes = [match[1] for raw in filled if (match := _PREFIX.match(str(raw)))]
    words = set(prefixes)
    if (
        len(prefixes) < max(MIN_CELLS, MIN_PREFIXED_SHARE * len(filled))
        or not 1 < len(words) <= MAX_KINDS
    ):
        return False
    return sum(map(_is_kind, words)) > MIN_PREFIXED_SHARE * len(words) - 1


@cache
def _is_kind(word: str) -> bool:
    """Whether some register knows the word as the kind of its rows."""
    return any(
        match_choice_codes(field.choices, word)
        for kind in register_schemas()
        for field in kind.fields
        if field.kind is Kind.CHOICE and field.name == "kind"
    )


def _split_column(sheet: Sheet, header: Header, end: int, heading: Heading) -> tuple[Sheet, Header]:
    start, column = header.row + header.height, heading.column
    rows: list[list[Any]] = list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        cell = rows[at][column] if column < len(rows[at]) else ""
        if isinstance(cell, str) and (match := _PREFIX.match(cell)):
            row = [*rows[at], *[""] * (width - len(rows[at]))]
            row[column] = cell[match.end() :]
            rows[at] = [*row, remove_spaces(match[1])]
    headings = (*header.headings, Heading(width, _HEADING))
    return replace(sheet, rows=rows), replace(
        header, headings=headings, moved=(*header.moved, (width, column))
    )
