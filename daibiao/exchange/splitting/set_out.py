"""What a sheet tells besides, set out as a plain table: 桌椅12套 in a list of homes is a line."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.matching import match_as
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.books import by_code
from daibiao.reading.headings import Heading
from daibiao.reading.lines import Book


def as_table(
    code: str,
    words: Sequence[str],
    rows: list[list[Any]],
    name: str,
    book: Book,
    known: dict[str, Any] | None = None,
) -> Table:
    """The rows under headings of their own, as a table of that register."""
    headings = tuple(Heading(at, word) for at, word in enumerate(words))
    match = match_as(by_code()[code], headings, rows)
    return Table(
        Sheet(name, rows), Header(-1, 1, headings, ()), match, book, len(rows), known or {}
    )
