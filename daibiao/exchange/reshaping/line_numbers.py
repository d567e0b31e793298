"""A first column that only counts the lines, whatever stands over it: 次第, 排次."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import pairwise

from daibiao.exchange.tables.headers import Header, is_known
from daibiao.lib.sheets import Sheet
from daibiao.reading.spelling import plain

_OF_TIME = re.compile(r"[年月日季周]")  # 月 over 1, 2, 3 beside 日
_AN_ORDER = re.compile(r"次序")  # some books of meetings number them so, most only their lines
_NUMBER, _FEWEST, _SEEN, _MOSTLY = "序号", 4, 60, 0.8


def name_numbers(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Call such a column what it is; 会次 over 1, 2, 3 is known to say more."""
    first = min(header.headings, key=lambda heading: heading.column, default=None)
    if first is None or _OF_TIME.search(first.text):
        return sheet, header
    if is_known(first.text) and not _AN_ORDER.fullmatch(plain(first.text)):
        return sheet, header
    body = sheet.rows[header.row + header.height : min(end, header.row + _SEEN)]
    cells = [row[first.column] for row in body if first.column < len(row)]
    numbers = [int(n) for n in cells if isinstance(n, int | float) or str(n).isdigit()]
    steps = sum(b == a + 1 for a, b in pairwise(numbers))
    if len(numbers) < _FEWEST or numbers[0] != 1 or steps < _MOSTLY * (len(numbers) - 1):
        return sheet, header
    kept = tuple(replace(h, text=_NUMBER) if h is first else h for h in header.headings)
    return sheet, replace(header, headings=kept)
