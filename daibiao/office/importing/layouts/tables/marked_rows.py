"""Classify a sheet's rows as header, data or total, for importers with their own columns."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import read_header
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier
from daibiao.office.parsing.lines import RowKind


@dataclass(frozen=True, slots=True)
class MarkedRow:
    """A sheet row classified as header, data, total etc., with its strike-through and comments.

    `index` counts from 0. `merged` has the values of the merged cells that reach into it from
    above, by column.
    """

    index: int
    cells: list[Any]
    kind: RowKind
    is_struck: bool = False
    comments: tuple[str, ...] = ()
    merged: Mapping[int, Any] = field(default_factory=dict)


def mark_rows(sheet: Sheet, is_header: Callable[[list[Any]], bool]) -> Iterator[MarkedRow]:
    """Yield each row from the first header on, classified as header, data, total etc."""
    return _mark(sheet, {index for index, row in enumerate(sheet.rows) if is_header(row)})


def mark_rows_below(sheet: Sheet, header: int) -> Iterator[MarkedRow]:
    """Yield each row from the sheet's only header (index `header`) on, classified.

    A row of placeholders such as ××村 is marked as an example. `mark_rows` does not do so, because
    a list of people may mask their names and numbers in the same way.
    """
    return _mark(sheet, {header}, finds_examples=True)


def _merged_from_above(sheet: Sheet) -> dict[int, dict[int, Any]]:
    """Return, by row and column, the value of each cell that is merged with the one above it."""
    covered: dict[int, dict[int, Any]] = {}
    for top, left, bottom, _ in sheet.merged:
        for index in range(top + 1, min(bottom + 1, len(sheet.rows))):
            covered.setdefault(index, {})[left] = cell_at(sheet.rows[top], left)
    return covered


def _mark(sheet: Sheet, headers: set[int], *, finds_examples: bool = False) -> Iterator[MarkedRow]:
    comments: dict[int, tuple[str, ...]] = {}
    for (index, _), text in sheet.comments.items():
        comments[index] = (*comments.get(index, ()), text)
    classifier, merged = None, _merged_from_above(sheet)
    for index, row in enumerate(sheet.rows):
        if index in headers:
            classifier = RowClassifier(read_header(sheet.rows, index))
            yield MarkedRow(index, row, RowKind.HEADER)
        elif classifier:
            if finds_examples:
                classifier.scan_for_examples(row)
            marks = classifier.kind(row), sheet.is_struck(index, row), comments.get(index, ())
            yield MarkedRow(index, row, *marks, merged.get(index, {}))
