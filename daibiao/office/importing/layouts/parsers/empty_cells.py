"""Interpret empty cells in a column that is otherwise filled or ticked."""

from collections.abc import Iterable, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.column import ColumnParser
from daibiao.office.importing.layouts.parsers.notice import TableNotice
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.lines import ImportLine
from daibiao.records.catalogue import BY_CODE

_ANSWERS = ("否", "是")
MIN_TICKS = 3
_TICKS = frozenset("√✓✔☑")

MIN_CELLS_PER_GAP = 8
MAX_GAPS = 2
_CHECKED_KINDS = (Kind.CHOICE, Kind.YES_NO, Kind.NUMBER, Kind.PERSON, Kind.DATE)


class BlankAnswers(TableNotice):
    """Finds yes/no columns with only check marks, and reports how their blanks are read.

    `usual` maps each field to the value of a blank. Fields whose register defines one are left out.
    """

    def __init__(self, code: str, columns: Iterable[ColumnParser], body: TableBody) -> None:
        known = {
            column.field for column in BY_CODE[code].columns if column.import_hints.empty_is_no
        }
        ticked = [c for c in columns if c.field.name not in known and _is_only_ticked(c, body)]
        # √ under 无固定收入 denies that there is one
        self.usual = {c.field.name: c.parse("√").value is False for c in ticked}
        headings = {c.field.name: c.field.heading for c in ticked}
        super().__init__(
            {
                name: f"“{headings[name]}”只打了勾，空着的按“{_ANSWERS[usual]}”登记"
                for name, usual in self.usual.items()
            }
        )


def _is_only_ticked(column: ColumnParser, body: TableBody) -> bool:
    if column.field.kind is not Kind.YES_NO:
        return False
    marks = [str(raw).strip() for _, raw in body.cells(column.index) if raw not in ("", None)]
    return len(marks) >= MIN_TICKS and {*marks} <= _TICKS


# Isolated empty cells in a column that every other line fills.


class GapCheck:
    """Warns of one or two blanks in an otherwise full column.

    `by_row` maps row numbers, from 1, to the blank fields.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.by_row: dict[int, list[str]] = {}
        self.headings = {name: heading.text.strip() for name, heading in match.headings.items()}
        if match.matrix:
            return
        for field in match.kind.fields:
            if field.kind not in _CHECKED_KINDS or field.name not in match.columns:
                continue
            if not 0 < body.empty(match.columns[field.name]) <= MAX_GAPS:
                continue  # as most columns: none at all, or many
            column = list(body.cells(match.columns[field.name]))
            gaps = [at for at, raw in column if raw in ("", None)]
            if len(column) >= MIN_CELLS_PER_GAP * len(gaps):
                for at in gaps:
                    self.by_row.setdefault(at + 1, []).append(field.name)

    def check(self, line: ImportLine, _: Sequence[Any]) -> None:
        """Add a notice for each unexpected blank in the row; its record is still written."""
        asked = {problem.field for problem in line.problems}
        for name in self.by_row.get(line.row, ()):
            if name not in line.values and name not in asked:
                line.repair("left_empty", f"“{self.headings[name]}”没有填，先空着", field=name)
