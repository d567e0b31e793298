"""Treat sheets with identical headings as parts of one table, such as one per village or month.

Their rows are sampled together, since 情况 with two cells could be any field.
"""

from collections.abc import Iterable, Sequence
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.boundaries import find_headers
from daibiao.office.importing.layouts.tables.headers import MAX_HEADER_ROW, TableHeader
from daibiao.office.parsing.lines import WorkbookContext

Rows = list[list[Any]]

SAMPLE_ROWS = 60  # lines of each


def sibling_rows(header: TableHeader, workbook: WorkbookContext) -> Rows:
    """Return the sampled rows of other sheets with the same headings."""
    return workbook.others.get(headings_of(header), [])


def headings_of(header: TableHeader) -> tuple[str, ...]:
    return tuple(f"{h.column} {h.parent} {h.text}" for h in header.headings)


def collect_sibling_rows(sheets: Sequence[Sheet]) -> dict[str, dict[tuple[str, ...], Rows]]:
    """Return sheet name → its headings → sample rows of other sheets with those headings."""
    shown = [sheet for sheet in sheets if not sheet.hidden]
    tables = []
    if len(shown) > 1:
        for sheet in shown:
            for header in find_headers(sheet.rows[:MAX_HEADER_ROW])[:1]:
                below = header.row + header.height
                sample = sheet.rows[below : below + SAMPLE_ROWS]
                tables.append((sheet.name, headings_of(header), sample))
    return {
        name: {own: _joined(rows for n, headings, rows in tables if n != name and headings == own)}
        for name, own, _ in tables
    }


def _joined(parts: Iterable[Rows]) -> Rows:
    return [row for rows in parts for row in rows]
