"""What each deputy got, one column for each event and no total: 元月17日人代会 over 240."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib import amounts
from daibiao.lib.sheets import Sheet
from daibiao.reading.headings import Heading

_TOTAL = "合计金额"
_ALL = re.compile(r"[合总小共累]计|总[数额]|应发|实发|金额|补贴标准")
_DATED_EVENT = re.compile(
    r"(?:\d{1,2}|元)[月./-]\d{1,2}日?.*[一-鿿]{2}|[一-鿿]{2}.*(?:\d{1,2}|元)[月./-]\d"
)
MIN_EVENTS = 2
MIN_PAID = 20
ROUND_AMOUNT = 5


def add_payment_total(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Add the total of such a table, right of all other columns."""
    events = [h for h in header.headings if _DATED_EVENT.search(h.text)]
    if len(events) < MIN_EVENTS or any(_ALL.search(h.text) for h in header.headings):
        return sheet, header
    start = header.row + header.height
    paid = [_paid(row, events) for row in sheet.rows[start:end]]
    sums = [value for values in paid for value in values]
    if not sums or not all(value >= MIN_PAID and value % ROUND_AMOUNT == 0 for value in sums):
        return sheet, header
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in sheet.rows])
    rows = list(sheet.rows)
    for at, values in enumerate(paid, start):
        if values:
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), sum(values)]
    total = Heading(width, _TOTAL)
    moved = (*header.moved, (width, events[0].column))
    return replace(sheet, rows=rows), replace(
        header, headings=(*header.headings, total), moved=moved
    )


def _paid(row: Sequence[Any], events: Sequence[Heading]) -> list[Any]:
    cells = (row[h.column] for h in events if h.column < len(row))
    values = (amounts.read(cell).value for cell in cells if cell not in ("", None))
    return [value for value in values if value]
