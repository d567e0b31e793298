"""A table as a grid: which cells are merged, and how many rows are its heading."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.text.documents.paper import Block, Join, Line, text_of

MAX_HEADING_ROWS = 4
_NUMBER = re.compile(r"[\d.,%％+\-XxＸ×]+(?:[^\d年月]{0,2})?(?:【[^【】]*】)*")
Rows = Sequence[Sequence[Line]]


@dataclass(frozen=True)
class Cell:
    """`row` and `column` are its upper left corner, `rows` and `columns` how many it covers."""

    words: Line
    row: int
    column: int
    rows: int = 1
    columns: int = 1

    @property
    def places(self) -> Iterator[tuple[int, int]]:
        for row in range(self.row, self.row + self.rows):
            yield from ((row, self.column + step) for step in range(self.columns))


@dataclass(frozen=True)
class Grid:
    """The cells cover every place once, row by row; the first `heads` rows are the heading."""

    cells: tuple[Cell, ...]
    rows: int
    columns: int
    heads: int


def grid_of(block: Block) -> Grid:
    """Return the table's grid. Short rows are padded, and a cell with text is never absorbed."""
    columns = max(map(len, block.rows), default=1) or 1
    rows = [[*row, *[()] * (columns - len(row))] for row in block.rows]
    cells = tuple(merged_cells(rows))
    return Grid(
        cells, len(rows), columns, 0 if block.is_album else _count_heading_rows(rows, cells)
    )


def merged_cells(rows: Rows) -> Iterator[Cell]:
    """Yield each cell with the places that it covers, row by row."""
    free = {(r, c): _join_of(words) for r, row in enumerate(rows) for c, words in enumerate(row)}
    for row, column in list(free):
        if (row, column) not in free:
            continue
        wide = high = 1
        while free.get((row, column + wide)) is Join.LEFT:
            wide += 1
        below = [Join.UP, *[Join.LEFT] * (wide - 1)]
        while [free.get((row + high, column + step)) for step in range(wide)] == below:
            high += 1
        words = tuple(run for run in rows[row][column] if not run.joins)
        cell = Cell(words, row, column, high, wide)
        for place in cell.places:
            del free[place]
        yield cell


def _join_of(words: Line) -> Join | None:
    is_empty = not text_of(words).strip()
    return next((run.joins for run in words if run.joins), None) if is_empty else None


def _count_heading_rows(rows: Rows, cells: Sequence[Cell]) -> int:
    """Return 0 if a merged cell reaches from the first row down into the data."""
    heads = 1
    while heads < len(rows):
        is_reached = any(cell.row < heads < cell.row + cell.rows for cell in cells)
        is_last = heads == MAX_HEADING_ROWS or heads + 1 == len(rows)
        if is_reached and (is_last or _has_numbers(rows[heads])):
            return 0
        if is_last or not (is_reached or _is_subheading_row(rows[heads - 1], rows[heads])):
            break
        heads += 1
    return heads


def _has_numbers(row: Sequence[Line]) -> bool:
    """A year may head a column."""
    texts = (text_of(words).strip() for words in row)
    return any(_NUMBER.fullmatch(text) and not re.match(r"20\d\d", text) for text in texts)


def _is_subheading_row(above: Sequence[Line], row: Sequence[Line]) -> bool:
    """Whether the row names the parts of a heading above it: A类, B类, C类 below 办理结果."""
    filled = [at for at, words in enumerate(above) if text_of(words).strip()]
    gaps = [
        at
        for at in range(min(filled, default=len(above)), len(above))
        if at not in filled and _join_of(above[at]) is not Join.UP
    ]
    is_merged = any(_join_of(above[at]) for at in gaps)
    is_named = bool(gaps) and all(text_of(row[at]).strip() for at in gaps)
    return is_named and (is_merged or not text_of(row[0]).strip()) and not _has_numbers(row)
