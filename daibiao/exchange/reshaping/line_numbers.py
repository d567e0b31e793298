"""A first column that only numbers the rows, under any heading: 次第, 排次."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import pairwise

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.schemas import SEQ, fields_named

_OF_TIME = re.compile(r"[年月日季周]")  # 月 over 1, 2, 3 beside 日
_NUMBERED = frozenset({"number", "issue", "card_no", "voucher"})
_ORDER = ("次序", "次号")  # occasionally meeting numbers, but mostly row numbers
_NUMBER = "序号"
MIN_NUMBERS = 4
SAMPLE_ROWS = 60
MIN_CONSECUTIVE_SHARE = 0.8


def rename_serial_column(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Rename such a column to 序号, unless its heading is a field, such as 会次."""
    first = min(header.headings, key=lambda heading: heading.column, default=None)
    if first is None or _OF_TIME.search(first.text):
        return sheet, header
    word = first.spellings[-1]
    if word in SEQ or (word not in _ORDER and not _NUMBERED.isdisjoint(fields_named(word))):
        return sheet, header
    body = sheet.rows[header.row + header.height : min(end, header.row + SAMPLE_ROWS)]
    cells = [row[first.column] for row in body if first.column < len(row)]
    numbers = [int(n) for n in cells if isinstance(n, int | float) or str(n).isdigit()]
    steps = sum(b == a + 1 for a, b in pairwise(numbers))
    from_one = len(numbers) >= MIN_NUMBERS and numbers[0] == 1
    if not (from_one or (numbers and word in _ORDER)) or steps < MIN_CONSECUTIVE_SHARE * (
        len(numbers) - 1
    ):
        return sheet, header
    headings = tuple(replace(h, text=_NUMBER) if h is first else h for h in header.headings)
    return sheet, replace(header, headings=headings)
