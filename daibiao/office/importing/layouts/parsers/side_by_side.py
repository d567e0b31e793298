"""Parse tables that stand side by side under one header."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from daibiao.office.importing.layouts.columns.period_columns import has_value_in
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.parsing.lines import ImportLine, UnreadColumn


@dataclass(frozen=True)
class SideBySideTables:
    """Yields the records of side-by-side tables, one table after another.

    A block of columns for one period yields only the rows filled in for that period.
    """

    tables: list[TableParser] = field(default_factory=list)

    def __iter__(self) -> Iterator[ImportLine]:
        checks = [table.total for table in self.tables if table.total.totals]
        if len(checks) == 1 and not self.tables[0].header.own:  # one total for all blocks
            return checks[0].checked(line for table in self.tables for line in table.unchecked())
        return self._block_by_block()

    def _block_by_block(self) -> Iterator[ImportLine]:
        for table in self.tables:
            own, rows = table.header.own, table.sheet.rows
            yield from (line for line in table if not own or has_value_in(rows[line.row - 1], own))


def unread_in(tables: Sequence[TableParser]) -> list[UnreadColumn]:
    """Return the unmapped columns; one shared by several periods is listed once."""
    unread = [column for table in tables for column in table.unmapped.unread]
    return list(dict.fromkeys(unread)) if tables[0].header.own else unread
