"""Splits a cell that lists a home's equipment (桌椅7套；书柜1个) into one line per item."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.splitting.furnishings import (
    EQUIPMENT_CODE,
    HEADINGS,
    ReaddressedLines,
    parse_equipment,
)
from daibiao.exchange.splitting.generated_table import build_table
from daibiao.reading.lines import Line, Page

_ITEM = "item"
_REMARK = "备注"
MIN_ITEMS = 2
MIN_LIST_SHARE = 0.5
_SHARED_FIELDS = ("cost", "bought_on", "remark")


def split_equipment(page: Page, match: Match) -> Page:
    """Return the page with one line for each listed item."""
    table = page.source
    if (
        match.kind.code != EQUIPMENT_CODE
        or _ITEM not in match.columns
        or not isinstance(table, Table)
    ):
        return page
    column = match.columns[_ITEM]
    cells = [raw for _, raw in table.body.cells(column) if raw not in ("", None)]
    lists = sum(len([*parse_equipment(raw)]) >= MIN_ITEMS for raw in cells)
    if not lists or lists < MIN_LIST_SHARE * len(cells):
        return page
    rows = [(line.row, row) for line in table for row in _item_rows(line, table, column)]
    things = [row for _, row in rows]
    listed = build_table(
        EQUIPMENT_CODE, HEADINGS | {"remark": _REMARK}, things, page.sheet, table.workbook
    )
    page.source = ReaddressedLines(listed, [(at, column) for at, _ in rows])
    return page


def _item_rows(line: Line, table: Table, column: int) -> Iterator[list[str]]:
    """Yield home, item, quantity and condition; shared values go in the first item's remark."""
    row = table.sheet.rows[line.row - 1]
    shared = {
        table.match.headings[name].text.strip(): row[table.match.columns[name]]
        for name in _SHARED_FIELDS
        if name in table.match.columns and table.match.columns[name] < len(row)
    }
    note = "；".join(
        f"{heading}：{cell}" for heading, cell in shared.items() if cell not in ("", None)
    )
    home = str(line.values.get("home") or "")
    for at, item in enumerate(parse_equipment(row[column]) if column < len(row) else ()):
        yield [home, *item, "" if at else note]
