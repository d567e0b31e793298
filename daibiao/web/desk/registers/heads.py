"""The column headings of a list, with their sort links."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.registers.columns import Column
from daibiao.registers.register import Register
from daibiao.web.desk.registers.asking import ListQuery
from daibiao.web.desk.registers.asking import sortable_columns as sortable
from daibiao.web.desk.registers.lines import NUMBERS
from daibiao.web.desk.registers.lines import hidden_in_large_print as spared


@dataclass(frozen=True)
class ColumnHead:
    """`address` is empty where the column does not sort; `sorts` is a word of aria-sort.

    `look` is the class of the heading.
    """

    column: Column
    address: str
    sorts: str
    look: str = ""


def build_headings(
    register: Register, wanted: ListQuery, columns: Sequence[Column], *, sorts: bool
) -> list[ColumnHead]:
    sortable_columns = sortable(register) if sorts else []
    hidden_in_large_print = spared(register, tuple(columns))
    return [
        ColumnHead(
            column,
            wanted.sorted_by(column) if column in sortable_columns else "",
            _aria_sort(register, wanted, column, sorts=sorts),
            ("n " if column.kind in NUMBERS else "")
            + ("std-only" if column.field in hidden_in_large_print else ""),
        )
        for column in columns
    ]


def _aria_sort(register: Register, query: ListQuery, column: Column, *, sorts: bool) -> str:
    """A dated register is sorted newest first by default."""
    order = query.sort if sorts else ""
    order = order or (f"-{register.day}" if register.day else "")
    if order.removeprefix("-") != column.field:
        return ""
    return "descending" if order.startswith("-") else "ascending"
