"""Find a header by shape alone: text rows directly above a run of uniformly filled rows."""

import itertools
from collections.abc import Sequence
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.tables.headers import (
    MAX_HEADER_ROW,
    TableHeader,
    is_known,
    read_header,
    sounds_known,
)
from daibiao.office.parsing.schemas import SEQ
from daibiao.office.parsing.spelling import plain

Row = Sequence[Any]
MIN_ROWS = 4
MIN_COLUMNS = 4
MAX_NOTE_CELLS = 2


def header_by_shape(rows: Sequence[Row]) -> TableHeader | None:
    """Return the one or two text rows above the first run of uniform rows, or None."""
    at = 0
    for shape, alike in itertools.groupby(rows[:MAX_HEADER_ROW], _shape):
        lines = [*alike]
        is_table = len(lines) >= MIN_ROWS and len(shape) >= MIN_COLUMNS and not _are_words(lines[0])
        if is_table and not any(is_known(line[shape[0][0]]) for line in lines):
            return _header_above(rows, at)
        at += len(lines)
    return None


def heads_numbered_lines(rows: Sequence[Row], at: int) -> bool:
    """Whether row `at` has distinct, partly known headings over rows numbered 1, 2, 3."""
    if at >= MAX_HEADER_ROW or len(_shape(rows[at])) <= MAX_NOTE_CELLS or not _are_words(rows[at]):
        return False
    first = _shape(rows[at])[0][0]
    filled = [row for row in rows[at + 1 : at + 7] if len(_shape(row)) > 1]
    below = [str(cell_at(row, first) or "") for row in filled[:4]]
    height = 2 if below[:1] == [""] else 1
    words = [
        cell for row in rows[at : at + height] for cell in row if isinstance(cell, str) and cell
    ]
    minimum = MIN_COLUMNS - (plain(words[0]) in SEQ)
    if len({*words}) < max(len(words), minimum) or sum(map(sounds_known, words)) < MAX_NOTE_CELLS:
        return False
    return [text.removesuffix(".0") for text in below[height - 1 :]][:3] == ["1", "2", "3"]


def _header_above(rows: Sequence[Row], first: int) -> TableHeader | None:
    for top in range(max(first - 2, 0), first):
        if len(_shape(rows[top])) > 1 and all(map(_are_words, rows[top:first])):
            header = read_header(rows, top)
            if header.row + header.height == first and len(header.headings) >= MIN_COLUMNS:
                return header
    return None


def _shape(row: Row) -> list[tuple[int, bool]]:
    """Return (column, is text) for each filled cell of a row."""
    return [(at, isinstance(cell, str)) for at, cell in enumerate(row) if cell not in ("", None)]


def _are_words(row: Row) -> bool:
    return all(is_text for _, is_text in _shape(row))
