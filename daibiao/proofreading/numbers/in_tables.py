"""What the rows of a table have in common, and the one row that does not follow it.

No heading is read: a column that is the sum, or the share, of others in all rows but one is
taken to be meant so there, too.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from itertools import combinations, groupby

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.searching.when_used import when_used

_CELL = when_used(r"[^\t|｜ \u3000]+")
_NUMBER = when_used(
    r"(?P<number>\d{1,9}(?:\.\d{1,3})?)[%％]?(?:[人户场]次|万元|[件名人个条次票分张元户份项起场处亩])?"
)
_TOTAL = when_used(r"[|｜\s]*(?:合\s*计|总\s*计)")
# 第一季度：受理18件，办结17件。 is a row, too
_IN_WORDS = when_used(
    r"[^\d。]{2,20}\d{1,6}[件名人个条次户起项场]次?(?:[，、][\u4e00-\u9fff]{2,6}\d{1,6}[件名人个条次户起项场]次?){1,5}[。；]"
)
_DIGITS, _ALL_TOLD = when_used(r"(?P<number>\d+)"), when_used("[^\\d，]{0,8}(?:合计|总计|共)")
_AGREEING = 3  # rows that show what a column is
_FEWEST, _MOST = 1, 8  # numbers in a row


@dataclass(frozen=True)
class Cell:
    start: int
    end: int
    value: Decimal
    places: int
    is_rate: bool


@dataclass(frozen=True)
class WrongCell:
    cell: Cell
    right: Decimal


Row = Sequence[Cell]
Line = tuple[Span, Row]
Way = Callable[[Row], Decimal | None]


def wrong_cells(page: Page) -> Iterator[WrongCell]:
    lines = ((line, _cells(line)) for line in page.lines)
    runs = [[*run] for _, run in groupby(lines, key=lambda told: len(told[1]))]
    for table, below in zip(runs, [*runs[1:], []], strict=False):
        if _FEWEST <= len(table[0][1]) <= _MOST and len(table) >= _AGREEING:
            yield from _of_a_table(table, below[:1])
    yield from _of_rows_in_words(page.lines)


def _of_a_table(table: Sequence[Line], below: Sequence[Line]) -> Iterator[WrongCell]:
    """`below` is the next line: a total may leave out the rates."""
    # a row that was pasted twice is told as that
    rows = [*{line.text: cells for line, cells in table}.values()]
    across = [wrong for column in range(len(rows[0])) for wrong in _across(rows, column)]
    # of 88 + 5 = 95 any may be wrong: it is told at the last
    yield from across[-1:]
    if any(not wrong.cell.is_rate for wrong in across):
        return
    counts = [[cell for cell in row if not cell.is_rate] for row in rows]
    if _TOTAL.match(table[-1][0].text):
        yield from _down(rows) if len(table) > _AGREEING and not across else ()
    elif below and _TOTAL.match(below[0][0].text) and {*map(len, counts)} == {len(below[0][1])}:
        yield from _down([*counts, below[0][1]])


def _of_rows_in_words(lines: Sequence[Span]) -> Iterator[WrongCell]:
    for shape, run in groupby(lines, _shape):
        *items, last = run
        is_total = _ALL_TOLD.match(last.text) and not any(_ALL_TOLD.match(i.text) for i in items)
        if shape and len(items) > 1 and is_total:
            numbers = ((line, _DIGITS.finditer(line.text)) for line in (*items, last))
            yield from _down([[_cell(line, number) for number in row] for line, row in numbers])


def _shape(line: Span) -> tuple[str, ...]:
    """Its words behind the first number, which rows of one table share."""
    is_a_row = line.text.endswith(("。", "；")) and _IN_WORDS.fullmatch(line.text)
    return tuple(_DIGITS.split(line.text[:-1])[2::2]) if is_a_row else ()


def _cells(line: Span) -> list[Cell]:
    """The cells that hold a number and nothing else."""
    if "。" in line.text or "，" in line.text:
        return []
    numbers = (_NUMBER.fullmatch(line.text, *cell.span()) for cell in _CELL.finditer(line.text))
    return [_cell(line, number) for number in numbers if number]


def _cell(line: Span, number: re.Match[str]) -> Cell:
    start, end = (line.start + at for at in number.span())
    places = len(number["number"].partition(".")[2])
    return Cell(start, end, Decimal(number["number"]), places, number[0].endswith(("%", "％")))


def _across(rows: Sequence[Row], column: int) -> Iterator[WrongCell]:
    """Nothing where some way fits every row."""
    found: list[WrongCell] = []
    # of three rows two must do, where there is no other way to reckon
    is_plain = rows[0][column].is_rate and len(rows[0]) == len(rows) == _AGREEING
    for way in (*_ways(rows[0], column), *_of_one_whole(rows, column)):
        told = [(row[column], right) for row in rows if (right := way(row)) is not None]
        wrong = [WrongCell(cell, right) for cell, right in told if differs(cell, right)]
        shown = {cell.value for cell, right in told if right and not differs(cell, right)}
        if told and not wrong:
            return
        if len(wrong) == 1 and len(shown) >= _AGREEING - is_plain:
            found += wrong
    yield from found[:1]


def differs(cell: Cell, right: Decimal) -> bool:
    slack = Decimal(1).scaleb(-cell.places) if cell.is_rate else 0
    return abs(cell.value - right) > slack


def _ways(first: Row, column: int) -> Iterator[Way]:
    """Columns side by side are added; a rate is some of them over others."""
    counts = [at for at, cell in enumerate(first) if not cell.is_rate and at != column]
    runs = [counts[begin:end] for begin, end in combinations(range(len(counts) + 1), 2)]
    if first[column].is_rate:
        yield from (
            partial(_share, part, whole) for part in runs for whole in runs if part != whole
        )
    else:
        yield from (partial(_sum, run) for run in runs if len(run) > 1)


def _of_one_whole(rows: Sequence[Row], column: int) -> Iterator[Way]:
    """Shares of a whole that no column holds: the ballots that were cast, all suggestions."""
    part = column - 1
    if part < 0 or not all(row[column].is_rate and not row[part].is_rate for row in rows):
        return
    rated = (row for row in rows if row[column].value)
    wholes = Counter(round(row[part].value * 100 / row[column].value) for row in rated)
    for whole, times in wholes.most_common(1):
        if whole and times >= max(_AGREEING, len(rows) - 1):
            yield partial(_share_of, part, whole)


def _share_of(part: int, whole: int, row: Row) -> Decimal:
    return row[part].value * 100 / whole


def _sum(columns: Sequence[int], row: Row) -> Decimal:
    return sum((row[at].value for at in columns), Decimal(0))


def _share(part: Sequence[int], whole: Sequence[int], row: Row) -> Decimal | None:
    return _sum(part, row) * 100 / _sum(whole, row) if _sum(whole, row) else None


def _down(rows: Sequence[Row]) -> Iterator[WrongCell]:
    """The last row is the total; far off, it is an average or counts nobody twice."""
    for column, cell in enumerate(rows[-1]):
        right = sum((row[column].value for row in rows[:-1]), Decimal(0))
        if not cell.is_rate and 0 < abs(right - cell.value) <= right / 5:
            yield WrongCell(cell, right)
