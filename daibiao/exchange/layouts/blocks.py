"""Tables side by side under one header."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from daibiao.exchange.columns.timed_blocks import has_value_in
from daibiao.exchange.layouts.table import Table
from daibiao.reading.lines import Line, UnreadColumn


@dataclass(frozen=True)
class Blocks:
    """Tables side by side: the lines of the first, then those of the next.

    Where each is that of another time, only lines that say something of it.
    """

    tables: list[Table] = field(default_factory=list)

    def __iter__(self) -> Iterator[Line]:
        for table in self.tables:
            own, rows = table.header.own, table.sheet.rows
            yield from (line for line in table if not own or has_value_in(rows[line.row - 1], own))


def unread_in(tables: Sequence[Table]) -> list[UnreadColumn]:
    """What no field wants; a column that stands in each of several times is told once."""
    unread = [column for table in tables for column in table.beside.unread]
    return list(dict.fromkeys(unread)) if tables[0].header.own else unread
