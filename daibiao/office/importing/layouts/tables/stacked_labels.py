"""Move a form's values from below their labels to beside them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import is_known
from daibiao.office.parsing.lines import ImportLine

MIN_LABELS = 2
MIN_LINES = 3
MIN_PAIRED_SHARE = 0.6


def unstack_labels(sheet: Sheet) -> tuple[Sheet, dict[str, str]]:
    """Move a form's values from below their labels to beside them.

    Returns the sheet, and a map from new cell addresses to old ones.
    """
    rows = sheet.rows
    begun = (at for at, row in enumerate(rows) if at and row and row[0] in ("", None))
    found = [at - 1 for at in begun if _is_stacked_pair(rows[at - 1], rows[at])]
    if not found:
        return sheet, {}
    around = [
        _filled(row) for at, row in enumerate(rows) if at not in found and at - 1 not in found
    ]
    lines = [columns for columns in around if len(columns) > 1]
    pairs = sum(len(columns) == 2 and columns[0] == 0 for columns in lines)
    if len(lines) < MIN_LINES or pairs < MIN_PAIRED_SHARE * len(lines):
        return sheet, {}
    new_rows, places = list(rows), {}
    for at in found:
        labels = [column for column in _filled(rows[at]) if column]
        new_rows[at] = [value for c in labels for value in (rows[at][c], rows[at + 1][c])]
        new_rows[at + 1] = []
        for nth, c in enumerate(labels):
            places[cell_name(at + 1, 2 * nth + 1)] = cell_name(at + 2, c)
    return replace(sheet, rows=new_rows), places


@dataclass(frozen=True)
class OriginalAddresses:
    """Yields records with the addresses of moved cells mapped back through `places`."""

    lines: Iterable[ImportLine]
    places: dict[str, str]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.lines:
            cells = line.cells or {}
            line.cells = {name: self.places.get(cell, cell) for name, cell in cells.items()}
            for problem in line.problems:
                problem.cell = self.places.get(problem.cell, problem.cell)
            yield line


def _is_stacked_pair(labels: Sequence[Any], values: Sequence[Any]) -> bool:
    """Whether a form's row of labels has its values in the row below, except for the first."""
    named = _filled(labels)
    below = _filled(values)
    return (
        len(named) > MIN_LABELS
        and named[0] == 0
        and below == named[1:]
        and all(is_known(labels[column]) for column in below)
        and not any(is_known(values[column]) for column in below)
    )


def _filled(row: Sequence[Any]) -> list[int]:
    return [column for column, value in enumerate(row) if value not in ("", None)]
