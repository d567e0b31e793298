"""Reads blanks in a column that has only ticks as the opposite answer, with one notice."""

from __future__ import annotations

from collections.abc import Iterable

from daibiao.catalogue import BY_CODE
from daibiao.exchange.layouts.body import Body
from daibiao.exchange.layouts.column import Column
from daibiao.exchange.layouts.notice import TableNotice
from daibiao.registers.columns import Kind

_ANSWERS = ("否", "是")
MIN_TICKS = 3
_TICKS = frozenset("√✓✔☑")


class BlankAnswers(TableNotice):
    """`usual` holds each field's value for a blank, unless the register declares it."""

    def __init__(self, code: str, columns: Iterable[Column], body: Body) -> None:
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


def _is_only_ticked(column: Column, body: Body) -> bool:
    if column.field.kind is not Kind.YES_NO:
        return False
    marks = [str(raw).strip() for _, raw in body.cells(column.index) if raw not in ("", None)]
    return len(marks) >= MIN_TICKS and {*marks} <= _TICKS
