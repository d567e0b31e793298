"""A printed register as the data that its Word and PDF writers share."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.documents import book_layout as layout
from daibiao.documents.book import PrintedBook

MAX_CENTRED_CHARS = 9
MAX_UNSPLIT_CHARS = 300  # a row with a longer cell may break across pages
DATE = "日期"
BLANKS = {True: "　　　年　　月　　日", False: ""}


def data_of(book: PrintedBook) -> dict[str, Any]:
    tables = layout.lay_out_tables(book)
    return {
        "title": book.title,
        "lines": list(book.lines),
        "signed": [f"{name}：{BLANKS[name.endswith(DATE)]}" for name in book.signed],
        "width": layout.WIDTH,
        "height": layout.HEIGHT,
        "side": layout.SIDE,
        "top": layout.TOP,
        "bottom": layout.BOTTOM,
        "tables": [
            _table(book, table, f"（续表{number}）" if number else "")
            for number, table in enumerate(tables)
        ],
    }


def _table(book: PrintedBook, table: layout.BookTable, part: str) -> dict[str, Any]:
    columns = [
        {
            "heading": book.columns[at].heading,
            "width": width,
            "centred": book.columns[at].is_number or _is_short(book, at),
        }
        for at, width in zip(table.places, table.widths, strict=True)
    ]
    rows = [_row([row[at] for at in table.places]) for row in book.rows]
    return {"part": part, "size": table.size, "columns": columns, "rows": rows}


def _row(cells: Sequence[str]) -> dict[str, Any]:
    return {"cells": list(cells), "breaks": any(len(cell) > MAX_UNSPLIT_CHARS for cell in cells)}


def _is_short(book: PrintedBook, at: int) -> bool:
    return all(layout.length(row[at]) <= MAX_CENTRED_CHARS for row in book.rows)
