"""上年结转：3200元 over a book of money is its first line."""

from __future__ import annotations

import datetime as dt
import re
from collections.abc import Iterator

from daibiao.exchange.columns.match import MONEY_FIELDS, Match
from daibiao.exchange.layouts.body import Body
from daibiao.exchange.layouts.ledger import is_opening
from daibiao.money.kinds.funds import is_carried_over
from daibiao.reading import cells
from daibiao.reading.lines import Line

_LABELLED_AMOUNT = re.compile(r"([一-鿿\d]{2,10}?)\s*[:：]?\s*([\d,.]+\s*万?元?)(?![年\d])")
ROWS_ABOVE = 3  # lines


def read_opening_balance(match: Match, body: Body, year: int, unit: str) -> Iterator[Line]:
    """Yield 上年结转：3200元 above a ledger as its first line, unless a row already has it."""
    income = match.kind.field(MONEY_FIELDS[0])
    if income is None or any(is_opening(match, row) for _, row in body.data()):
        return
    for at in range(max(body.header.row - ROWS_ABOVE, 0), body.header.row):
        words = " ".join(cells.as_text(cell) for cell in body.rows[at] if cell not in ("", None))
        for label, amount in _LABELLED_AMOUNT.findall(words):
            parsed = cells.cell_parser_for(income, unit=unit)(amount)
            if is_carried_over(label) and parsed.value and not parsed.flaw:
                values = {"text": label, income.name: parsed.value}
                yield Line(
                    match.kind.code, at + 1, values | {match.kind.day: dt.date(year, 1, 1)}, {}
                )
                return
