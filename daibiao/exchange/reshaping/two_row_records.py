"""Records that take two lines each, below a header of two lines: 领衔代表 over 承办单位."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header, read_header
from daibiao.lib.sheets import Sheet

MIN_RECORDS = 3
MIN_PAIRED_SHARE = 0.8
_EMPTY = ("", None)


def join_two_row_records(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Join the rows of each record into one wide row, in place of the first.

    Records and the header are recognised by a merged cell that spans their rows.
    """
    column = header.headings[0].column
    spans = [
        (first, last)
        for first, left, last, _ in sheet.merged
        if left == column and header.row <= first and last < end
    ]
    header_span = next((span for span in spans if span[0] == header.row), None)
    if header_span is None or not _are_records(sheet.rows[header.row : end], spans, header_span):
        return sheet, header
    rows = list(sheet.rows)
    width = max(len(row) for row in rows[header.row : end])
    for first, last in spans:
        together: list[Any] = []
        for at in range(first, last + 1):
            together += [*rows[at], *[""] * (width - len(rows[at]))]
            rows[at] = []
        rows[first] = together
    joined = read_header(rows, header.row)
    later = [heading.column for heading in joined.headings if heading.column >= width]
    moved = (*header.moved, *((column, column % width) for column in later))
    below = tuple((column, column // width) for column in later)
    return replace(sheet, rows=rows), replace(joined, moved=moved, below=below)


def _are_records(
    rows: Sequence[Sequence[Any]], spans: Sequence[tuple[int, int]], header_span: tuple[int, int]
) -> bool:
    """All of one height, nearly every line in one, and headings below headings."""
    height = header_span[1] - header_span[0] + 1
    filled = sum(any(value not in _EMPTY for value in row) for row in rows)
    alike = all(last - first + 1 == height for first, last in spans)
    if not alike or len(spans) <= MIN_RECORDS or len(spans) * height < MIN_PAIRED_SHARE * filled:
        return False
    above, below = (
        {column for column, value in enumerate(rows[at]) if value not in _EMPTY} for at in (0, 1)
    )
    return len(below) > 1 and below <= above
