"""Apply the rules that split a parsed row into several records, or join several into one."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.lib.names import Name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.listed_items import (
    split_boards,
    split_deputies,
    split_equipment,
    split_payees,
)
from daibiao.office.importing.layouts.splitters.sums_by_event import split_payments
from daibiao.office.importing.layouts.splitters.timetables import join_timetable
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.origins import WHOLE_CELL

CHANGES = "G03"
_ELECTED = re.compile(r"补选|递补|新当选|补\S{2,4}(?:的|名下的?)?(?:缺|空额)")


# Joins the row of a departure (终止资格) with that of the by-election (补选) after it.


@dataclass(frozen=True)
class SuccessorLines:
    """Yields deputies' departures, each merged with the by-election (补选) row for its seat."""

    table: TableParser

    def __iter__(self) -> Iterator[ImportLine]:
        lines = [*self.table]
        elected = [line for line in lines if _ELECTED.search(self._row_text(line))]
        left = [line for line in lines if line not in elected]
        for line in elected:
            before = self._find_predecessor(line, left)
            if before is None:
                line.standing = LineStanding.VOID
                words = "写的是补选，没有写补谁的缺额；什么时候当选，请写在代表名册里"
                line.repair("by_election", words, field="deputy")
                left.append(line)
                continue
            before.values.set("successor", line.values.get("deputy"), WHOLE_CELL)
            before.values.set("elected_on", line.values.get("happened_on"), WHOLE_CELL)
        yield from sorted(left, key=lambda line: line.row)

    def _row_text(self, line: ImportLine) -> str:
        return _join_cells(self.table.sheet.rows[line.row - 1])

    def _find_predecessor(self, line: ImportLine, left: list[ImportLine]) -> ImportLine | None:
        """Return the departure that a by-election row fills, or None.

        That is the one it names (补朱广宏缺额), or else the first without a successor.
        """
        free = [other for other in left if "successor" not in other.values]
        words = self._row_text(line)
        named = [other for other in free if _name(other) and _name(other) in words]
        return next(iter(named or free), None)


def join_successors(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table with each by-election row merged into the departure it fills."""
    table = page.source
    if (
        match.kind.code != CHANGES
        or not isinstance(table, TableParser)
        or "successor" in match.columns
    ):
        return page
    if any(_ELECTED.search(_join_cells(row)) for _, row in table.body.data()):
        page.source = SuccessorLines(table)
    return page


def _join_cells(row: Sequence[Any]) -> str:
    return " ".join(str(cell) for cell in row)


def _name(line: ImportLine) -> str:
    deputy = line.values.get("deputy")
    return deputy.text if isinstance(deputy, Name) else ""


SPLITTERS = {
    "each_sum": split_payments,
    "each_deputy": split_deputies,
    "each_payee": split_payees,
    "each_board": split_boards,
    "each_thing": split_equipment,
    "successors": join_successors,
    "one_day": join_timetable,
}


def apply_splitters(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Apply the plan's rules that split a row into several records or join rows; return `page`."""
    for name, split in SPLITTERS.items():
        before = page.source
        if match.rules.allows(name) and split(page, match).source is not before:
            match.rules.use(name)
    return page
