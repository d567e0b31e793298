"""A printed register as the data that its Word and PDF writers share."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.documents import book_layout as layout
from daibiao.documents.book import PrintedRegister

MAX_CENTRED_CHARS = 9
MAX_UNSPLIT_CHARS = 300  # a row with a longer cell may break across pages
DATE = "日期"
BLANKS = {True: "　　　年　　月　　日", False: ""}


def build_register_data(register: PrintedRegister) -> dict[str, Any]:
    tables = layout.lay_out_tables(register)
    return {
        "title": register.title,
        "lines": list(register.lines),
        "signed": [f"{name}：{BLANKS[name.endswith(DATE)]}" for name in register.signed],
        "width": layout.WIDTH,
        "height": layout.HEIGHT,
        "side": layout.SIDE,
        "top": layout.TOP,
        "bottom": layout.BOTTOM,
        "tables": [
            _table_data(register, table, f"（续表{number}）" if number else "")
            for number, table in enumerate(tables)
        ],
    }


def _table_data(register: PrintedRegister, table: layout.TableLayout, part: str) -> dict[str, Any]:
    columns = [
        {
            "heading": register.columns[at].heading,
            "width": width,
            "centred": register.columns[at].is_number or _is_short(register, at),
        }
        for at, width in zip(table.column_indexes, table.widths, strict=True)
    ]
    rows = [_row_data([row[at] for at in table.column_indexes]) for row in register.rows]
    return {"part": part, "size": table.size, "columns": columns, "rows": rows}


def _row_data(cells: Sequence[str]) -> dict[str, Any]:
    return {"cells": list(cells), "breaks": any(len(cell) > MAX_UNSPLIT_CHARS for cell in cells)}


def _is_short(register: PrintedRegister, at: int) -> bool:
    return all(layout.text_length(row[at]) <= MAX_CENTRED_CHARS for row in register.rows)
