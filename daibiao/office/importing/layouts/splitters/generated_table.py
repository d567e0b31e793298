"""Wraps rows generated from a sheet's cells in a table, so that the usual parsers apply."""

from collections.abc import Mapping
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import WorkbookContext
from daibiao.office.parsing.schemas import schemas_by_code


def build_table(
    code: str,
    columns: Mapping[str, str],
    rows: list[list[Any]],
    name: str,
    workbook: WorkbookContext,
    known: dict[str, Any] | None = None,
) -> TableParser:
    """Return generated rows as a table; `columns` maps each field to its heading, in order."""
    headings = tuple(ColumnHeading(at, text) for at, text in enumerate(columns.values()))
    match = RegisterMatch(
        schemas_by_code()[code], headings=dict(zip(columns, headings, strict=True))
    )
    match.columns = {name: at for at, name in enumerate(columns)}
    return TableParser(
        Sheet(name, rows), TableHeader(-1, 1, headings, ()), match, workbook, len(rows), known or {}
    )
