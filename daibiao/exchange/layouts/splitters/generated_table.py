"""Wraps rows generated from a sheet's cells in a table, so that the usual parsers apply."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from daibiao.exchange.layouts.columns.match import Match
from daibiao.exchange.layouts.parsers.table import Table
from daibiao.exchange.layouts.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.headings import Heading
from daibiao.reading.lines import WorkbookContext
from daibiao.reading.schemas import schemas_by_code


def build_table(
    code: str,
    columns: Mapping[str, str],
    rows: list[list[Any]],
    name: str,
    workbook: WorkbookContext,
    known: dict[str, Any] | None = None,
) -> Table:
    """Return generated rows as a table; `columns` maps each field to its heading, in order."""
    headings = tuple(Heading(at, text) for at, text in enumerate(columns.values()))
    match = Match(schemas_by_code()[code], headings=dict(zip(columns, headings, strict=True)))
    match.columns = {name: at for at, name in enumerate(columns)}
    return Table(
        Sheet(name, rows), Header(-1, 1, headings, ()), match, workbook, len(rows), known or {}
    )
