"""Find a table's numeric cells, each with its row label and column heading."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.cells import Cell, is_number, words_in
from daibiao.text.prose.lexicon.vocabulary import Names

MAX_HEADING_ROWS = 8  # the rows of a list of names would all pass for headings
NIL_MARKS = frozenset("无—/／-－")  # 0 where the cell has a figure
_NO_QUANTITY = lazy_re(
    r"序号|编号|^届[次别]?$|年份|^年度?$|年月|电话|号码|日期|时间|排名|年龄|代码|页码|^页$"
)
_A_REMARK = lazy_re("备注|说明$|存在|原因|措施$")
_COUNTED = lazy_re(r"\d{1,5}(?:[人名个次件条起户场期]|[人户场]次)")
_SPREAD = lazy_re(r"(?<=[\u4e00-\u9fff])\s+(?=[\u4e00-\u9fff])")
_HOME = "代表之家"
_PERSON = re.compile("姓名|^代表$")


def labelled_numbers(rows: Sequence[list[Cell]], names: Names) -> Iterator[tuple[Cell, list[str]]]:
    """Yield each cell of a table that holds a number, with its row labels and column headings."""
    heads: list[list[Cell]] = []
    first: list[Cell] = []
    for row in rows:
        # a first cell that spans several rows is written in the first of them
        spans = first if heads[1:] and not row[0].text and words_in(row[1:2]) else []
        first = row[:1] if row[0].text else first
        is_of_pairs = not heads and _is_of_pairs(row)
        for column, cell in enumerate(row):
            above = _labels(_headings_above(heads, column))
            is_none = cell.text in NIL_MARKS and not any(map(_A_REMARK.search, above))
            if (is_number(cell.text) or is_none) and not any(map(_NO_QUANTITY.search, above)):
                row_labels = _labels(
                    row[column - 1 : column] if is_of_pairs else [*spans, *row[:column]]
                )
                over = "".join(head[0].text for head in heads)
                yield cell, [*with_full_name(row_labels, over, names), *above]
        words = _labels(row)
        is_head = len(words) > 1 or (words and row is rows[0] and _is_of_headings(rows[1:2]))
        if is_head and not is_of_pairs and not any(map(_COUNTED.fullmatch, words)):
            heads += [row] if len(heads) < MAX_HEADING_ROWS else []


def _labels(cells: Iterable[Cell]) -> list[str]:
    """Return the texts of the label cells, without padding spaces and cells that mean "none"."""
    return [_SPREAD.sub("", word) for word in words_in([*cells]) if word not in NIL_MARKS]


def _is_of_pairs(row: Sequence[Cell]) -> bool:
    """Whether a row alternates labels and numbers: 人代会次数⇥1⇥主席团会议次数⇥6."""
    labels, values = row[::2], row[1::2]
    are_counted = all(is_number(cell.text) or _COUNTED.fullmatch(cell.text) for cell in values)
    return len(_labels(labels)) == len(labels) == len(values) > 1 and are_counted


def _is_of_headings(rows: Sequence[Sequence[Cell]]) -> bool:
    cells = [cell for row in rows for cell in row if cell.text]
    return len(words_in(cells)) == len(cells) > 1


def _headings_above(heads: Sequence[Sequence[Cell]], column: int) -> Iterator[Cell]:
    """Yield the heading cells over a column, including one merged across from the left."""
    for head, below in zip_longest(heads, heads[1:2]):
        cell = head[column : column + 1]
        is_covered = below and _is_of_headings([below]) and words_in(below[column : column + 1])
        if is_covered and not words_in(cell):
            cell = [left for left in head[:column] if left.text][-1:]
        yield from cell


def with_full_name(row_labels: list[str], over: str, names: Names) -> list[str]:
    """Return the row labels with the first expanded to a home's or a deputy's known name.

    上滩村 under 代表之家 becomes 上滩村代表之家.
    """
    first = row_labels[0] if row_labels else ""
    if "之家" in over and first + _HOME in names:
        return [first + _HOME, *row_labels[1:]]
    if _PERSON.search(over) and f"代表{first}" in names:
        return [f"代表{first}", *row_labels[1:]]
    return row_labels


def is_among_numbers(cell: Cell, rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether a cell says "none" (无) in a column of numbers.

    A dash or slash does not qualify, since it often means that no number is due.
    """
    column = next(row.index(cell) for row in rows if cell in row)
    others = (other.text for row in rows for other in row[column : column + 1])
    return cell.text.isalpha() and any(map(is_number, others))
