"""Find the tables of a form that may be lists: headings over rows that wait to be filled."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile

from daibiao.papers.reports.reader.tables.form_cells import (
    CellKind,
    headings_over,
    is_heading,
    kind_of,
    names_total,
)
from daibiao.text.documents.blanks import is_example_row, is_spare_row, is_total_row
from daibiao.text.prose.cells import Cell, cells_of, is_blank_cell, is_number

MAX_HEADING_ROWS = 3
MAX_LABEL_CHARS = 6
MAX_TITLE_LINES = 6  # above a table
Row = Sequence[Cell]


@dataclass(frozen=True)
class ListShape:
    """The layout of a table that may be filled with one row per record.

    Its `rows` are all empty, or with `is_typed` each already names whom it is about. `headings` are
    those over each column, from the top; a column that its neighbour covers has none. `header` is
    the text of the last row of headings, and `above` has the lines over the table, the nearest
    first. Typed rows may have empty rows `spare_below`, and `total` is the 合计 row under all, or
    over them if it `is_total_above`. These rows, and any example row, span `start:end` of the text.
    """

    headings: tuple[tuple[str, ...], ...]
    header: str
    rows: tuple[Row, ...]
    above: tuple[str, ...]
    is_typed: bool
    spare_below: tuple[Row, ...]
    total: Row
    start: int
    end: int
    is_total_above: bool = False


def find_list_shapes(text: str) -> Iterator[ListShape]:
    """Yield each table that has headings over rows to fill; empty cells must read as `__`."""
    lines, rows, at = text.split("\n"), list[Row](), 0
    starts = []
    for line in lines:
        starts.append(at)
        rows.append([*cells_of(line, at)] if "\t" in line else [])
        at += len(line) + 1
    done = 0
    for last in (number for number, row in enumerate(rows) if _is_header(row)):
        body = _body_below(rows, last) if last >= done else range(0)
        if not body:
            continue
        first = _first_heading_row(rows, last, done)
        width = max(len(row) for row in (*rows[first : last + 1], rows[body[0]]))
        above = (line.strip() for line in reversed(lines[:first]) if line.strip())
        spare = [*takewhile(lambda row: row and is_spare_row(_texts(row)), rows[body.stop :])]
        below = next(iter(rows[body.stop + len(spare) :]), ())
        total_above = next(filter(_is_total, rows[last + 1 : body.start]), [])
        total = below if _is_total(below) and not total_above else []
        end = body[-1] + len(spare) + bool(total)
        yield ListShape(
            headings=_column_headings(rows[first : last + 1], width),
            header=lines[last],
            rows=tuple(rows[body.start : body.stop]),
            above=tuple(above)[:MAX_TITLE_LINES],
            is_typed=not is_spare_row(_texts(rows[body[0]])),
            spare_below=tuple(spare),
            total=total_above or total,
            start=starts[last + 1],
            end=starts[end] + len(lines[end]),
            is_total_above=bool(total_above),
        )
        done = body.stop


def is_row_of_list(cells: Sequence[str]) -> bool:
    """Whether a row can hold a record: it is not a total or a note, and starts with no label."""
    words = [
        "".join(cell.split()) for cell in cells if cell.strip() and not is_number(cell.strip())
    ]
    if not words or is_number(cells[0].strip()):
        return not any(map(names_total, words[:1]))
    is_short = len(words[0]) <= MAX_LABEL_CHARS and words[0].isalpha()
    is_label = is_short and kind_of(words[0]) is not CellKind.NUMBER
    is_note = any(colon in words[0][: MAX_LABEL_CHARS * 2] for colon in "：:")
    return not (is_label or is_note or is_total_row(words[:1]))


def _texts(row: Row) -> list[str]:
    return [cell.text for cell in row]


def _is_total(row: Row) -> bool:
    return is_total_row(_texts(row)) or any(map(names_total, _texts(row)))


def _is_header(row: Row) -> bool:
    words = [cell.text for cell in row if cell.text]
    return len(words) > 1 and not any(map(is_number, words)) and not is_example_row(words)


def _body_below(rows: Sequence[Row], header: int) -> range:
    first = header + 1
    while first < len(rows) and is_example_row(_texts(rows[first])):
        first += 1
    has_spare_next = any(row and is_spare_row(_texts(row)) for row in rows[first + 1 : first + 2])
    if has_spare_next and is_total_row(_texts(rows[first])):
        first += 1
    if first == len(rows) or not any(is_blank_cell(cell.text) for cell in rows[first]):
        return range(0)
    is_spare, end = is_spare_row(_texts(rows[first])), first
    while end < len(rows) and rows[end] and is_spare_row(_texts(rows[end])) == is_spare:
        if not is_row_of_list(_texts(rows[end])):
            break
        end += 1
    return range(first, end)


def _first_heading_row(rows: Sequence[Row], last: int, limit: int) -> int:
    """Return the index of the top row of the table heading that ends at row `last`.

    A row belongs to the headings below it if cells are merged across or down between them.
    """
    first = last
    while first > limit and last - first + 1 < MAX_HEADING_ROWS and _is_header(rows[first - 1]):
        upper, lower = _texts(rows[first - 1]), _texts(rows[first])
        is_merged = "" in lower or len(lower) < len(upper) or "" in upper[: len(lower)]
        is_card = any("：" in words for words in upper) or not any(map(is_heading, upper))
        if not is_merged or (is_card and all(lower)):
            break
        first -= 1
    return first


def _column_headings(heads: Sequence[Row], width: int) -> tuple[tuple[str, ...], ...]:
    found = [headings_over(heads, column) for column in range(width)]
    has_own = [any(head[at : at + 1] and head[at].text for head in heads) for at in range(width)]
    return tuple(one if is_own else () for one, is_own in zip(found, has_own, strict=True))
