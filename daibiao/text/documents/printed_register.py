"""A register as a printable table: its model, column layout and data for Word and PDF.

Lengths are in characters of the table's font size.
"""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from daibiao.text.documents.page_standard import POINTS_PER_MM

SIGNATURE_LABELS = ("审核人", "填表人", "填表日期")

# mm: A4 across
WIDTH = 297.0
HEIGHT = 210.0
SIDE = 15.0
TOP = 16.0
BOTTOM = 16.0
SIZES = (10.5, 9.0)  # points: 五号, 小五
PADDING = 3.2  # points left and right in each cell, together
PITCH = 1.35  # of the size: the height of a line
SAMPLE_ROWS = 400
MAX_CELL_CHARS = 40  # characters beyond which a cell is wrapped anyway
MAX_UNBROKEN = 18.0  # a longer word is broken; an ID number or a range of dates is shorter
FONT_SLACK = 0.2  # a stand-in font may be a little wider
MIN_TEXT_WIDTH = 5.0
MIN_HEADING_WIDTH = 2.0
# where most cells are whole sentences
SENTENCE_MEAN_CHARS = 12.0
MIN_SENTENCE_WIDTH = 10.0
_WORD = re.compile(r"[\d.,:：年月日%*—–-]+|[A-Za-z0-9]+")

MAX_CENTRED_CHARS = 9
MAX_UNSPLIT_CHARS = 300  # a row with a longer cell may break across pages
BLANK_CELL = "　\n　"  # two empty lines high
DATE = "日期"
BLANKS = {True: "　　　年　　月　　日", False: ""}


@dataclass(frozen=True, kw_only=True)
class PrintedColumn:
    """A column. `is_key` columns are repeated when a wide register needs several tables.

    `room` is the number of characters to leave for handwriting.
    """

    heading: str
    room: int = 0
    is_number: bool = False
    is_key: bool = False


@dataclass(frozen=True, kw_only=True)
class PrintedRegister:
    """A table of formatted cells. `lines` go under the title: 填报单位, 年度, the row count."""

    title: str
    lines: tuple[str, ...]
    columns: tuple[PrintedColumn, ...]
    rows: tuple[tuple[str, ...], ...]
    blank_rows: int = 0  # ruled after the others, to be written in
    signed: tuple[str, ...] = SIGNATURE_LABELS


# Column widths for a register on landscape A4, split into several tables if necessary.


@dataclass(frozen=True)
class TableLayout:
    """One table: its column indexes, their widths in points, and the font size."""

    column_indexes: tuple[int, ...]
    widths: tuple[float, ...]
    size: float


@dataclass(frozen=True)
class ColumnWidth:
    """In characters: `minimum` breaks no number or short word; `preferred` needs few lines."""

    minimum: float
    preferred: float


def lay_out_tables(register: PrintedRegister) -> list[TableLayout]:
    """One table if it fits at either size; else several, each beginning with the key columns."""
    needs = [
        _measure_column(column, _cells(register, at)) for at, column in enumerate(register.columns)
    ]
    every = tuple(range(len(needs)))
    for size in SIZES:
        if _capacity(len(every), size) >= sum(need.minimum for need in needs):
            return [_table(every, needs, size)]
    return [_table(places, needs, SIZES[0]) for places in _split_columns(register, needs, SIZES[0])]


def without_empty_columns(register: PrintedRegister) -> PrintedRegister:
    """Return the register without the columns that are empty in every row."""
    if not register.rows:
        return register
    kept = [at for at in range(len(register.columns)) if any(row[at] for row in register.rows)]
    return _with_columns(register, kept)


def on_one_sheet(register: PrintedRegister, spare: Sequence[str]) -> PrintedRegister:
    """Leave out the empty columns, then as few as needed of those headed `spare`, in that order.

    If it is still too wide without them, they stay.
    """
    narrowed = register = without_empty_columns(register)
    waiting = list(spare)
    while len(lay_out_tables(narrowed)) > 1:
        if not waiting:
            return register
        heading = waiting.pop(0)
        kept = [at for at, column in enumerate(narrowed.columns) if column.heading != heading]
        narrowed = _with_columns(narrowed, kept)
    if narrowed.columns == register.columns:
        return register
    return replace(narrowed, title=f"{narrowed.title}（主要栏目）")


def _with_columns(register: PrintedRegister, kept: Sequence[int]) -> PrintedRegister:
    return replace(
        register,
        columns=tuple(register.columns[at] for at in kept),
        rows=tuple(tuple(row[at] for at in kept) for row in register.rows),
    )


def _cells(register: PrintedRegister, at: int) -> list[str]:
    step = max(1, len(register.rows) // SAMPLE_ROWS)
    return [row[at] for row in register.rows[::step] if row[at]]


def _measure_column(column: PrintedColumn, cells: Sequence[str]) -> ColumnWidth:
    heading = text_length(column.heading)
    longest = max(map(text_length, cells), default=0.0)
    unbroken = max(
        (text_length(word) for cell in cells for word in _WORD.findall(cell)), default=0.0
    )
    mean = sum(min(text_length(cell), 4 * MAX_CELL_CHARS) for cell in cells) / max(1, len(cells))
    short = min(longest, MIN_SENTENCE_WIDTH if mean > SENTENCE_MEAN_CHARS else MIN_TEXT_WIDTH)
    minimum = max(MIN_HEADING_WIDTH, heading / 3, min(unbroken, MAX_UNBROKEN), short) + FONT_SLACK
    preferred = max(minimum, min(longest, MAX_CELL_CHARS, 3 + mean), min(heading, MIN_TEXT_WIDTH))
    return ColumnWidth(minimum, max(preferred, column.room))


def text_length(text: str) -> float:
    """In Chinese characters; of several lines the longest."""
    return max((_line(line) for line in text.splitlines()), default=0.0)


def _line(text: str) -> float:
    return sum(1.0 if unicodedata.east_asian_width(sign) in "WFA" else 0.56 for sign in text)


def _capacity(columns: int, size: float) -> float:
    """How many characters stand side by side in that many columns."""
    return ((WIDTH - 2 * SIDE) * POINTS_PER_MM - columns * PADDING) / size


def _table(places: tuple[int, ...], needs: Sequence[ColumnWidth], size: float) -> TableLayout:
    """Widths for these columns: the least that each needs, then what it would like, then the rest
    in proportion."""
    wanted = [needs[place] for place in places]
    free = _capacity(len(places), size) - sum(need.minimum for need in wanted)
    more = _distribute([need.preferred - need.minimum for need in wanted], free)
    widths = [need.minimum + extra for need, extra in zip(wanted, more, strict=True)]
    stretch = _capacity(len(places), size) / sum(widths)
    return TableLayout(places, tuple(width * stretch * size + PADDING for width in widths), size)


def _distribute(wanted: Sequence[float], free: float) -> list[float]:
    """Share `free` out: each gets at most what it wants, and what is short is divided evenly."""
    granted = [0.0] * len(wanted)
    for done, at in enumerate(sorted(range(len(wanted)), key=wanted.__getitem__)):
        granted[at] = min(wanted[at], free / (len(wanted) - done))
        free -= granted[at]
    return granted


def _split_columns(
    register: PrintedRegister, needs: Sequence[ColumnWidth], size: float
) -> list[tuple[int, ...]]:
    """The columns in their order, as many as fit; the next table begins with the key columns."""
    keys = [place for place, column in enumerate(register.columns) if column.is_key]
    others = [place for place in range(len(needs)) if place not in keys]
    count = 2
    while True:
        cuts = [round(len(others) * part / count) for part in range(count + 1)]
        parts = [tuple(sorted([*keys, *others[a:b]])) for a, b in pairwise(cuts)]
        if count >= len(others) or all(_fits(part, needs, size) for part in parts):
            return parts
        count += 1


def _fits(places: Sequence[int], needs: Sequence[ColumnWidth], size: float) -> bool:
    return _capacity(len(places), size) >= sum(needs[place].minimum for place in places)


# A printed register as the data that its Word and PDF writers share.


def build_register_data(register: PrintedRegister) -> dict[str, Any]:
    tables = lay_out_tables(register)
    return {
        "title": register.title,
        "lines": list(register.lines),
        "signed": [f"{name}：{BLANKS[name.endswith(DATE)]}" for name in register.signed],
        "width": WIDTH,
        "height": HEIGHT,
        "side": SIDE,
        "top": TOP,
        "bottom": BOTTOM,
        "tables": [
            _table_data(register, table, f"（续表{number}）" if number else "")
            for number, table in enumerate(tables)
        ],
    }


def _table_data(register: PrintedRegister, table: TableLayout, part: str) -> dict[str, Any]:
    columns = [
        {
            "heading": register.columns[at].heading,
            "width": width,
            "centred": register.columns[at].is_number or _is_short(register, at),
        }
        for at, width in zip(table.column_indexes, table.widths, strict=True)
    ]
    rows = [_row_data([row[at] for at in table.column_indexes]) for row in register.rows]
    rows += [_row_data([BLANK_CELL] * len(columns))] * register.blank_rows
    return {"part": part, "size": table.size, "columns": columns, "rows": rows}


def _row_data(cells: Sequence[str]) -> dict[str, Any]:
    return {"cells": list(cells), "breaks": any(len(cell) > MAX_UNSPLIT_CHARS for cell in cells)}


def _is_short(register: PrintedRegister, at: int) -> bool:
    return all(text_length(row[at]) <= MAX_CENTRED_CHARS for row in register.rows)
