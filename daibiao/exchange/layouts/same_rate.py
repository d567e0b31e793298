"""Checks payments against the daily rate that most rows imply: at 80, 3 days are not 320."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib import amounts
from daibiao.reading.lines import Line

MIN_PAYMENTS = 4
MIN_SAME_RATE_SHARE = 0.7


class RateCheck:
    """`rate` is the daily rate of nearly all rows, or None if there is nothing to check."""

    def __init__(self, match: Match, body: Body) -> None:
        self.rate: Decimal | None = None
        product = BY_CODE[match.kind.code].import_hints.product_fields
        if not product or match.matrix or product[2] in match.columns:
            return
        self.total, self.quantity, _ = product
        if self.total not in match.columns or self.quantity not in match.columns:
            return
        places = match.columns[self.total], match.columns[self.quantity]
        rates = Counter(_rate(row, *places) for _, row in body.data())
        rate, times = max(rates.items(), key=lambda pair: pair[1], default=(None, 0))
        if times >= max(MIN_PAYMENTS, MIN_SAME_RATE_SHARE * rates.total()) and len(rates) > 1:
            self.rate = rate

    def check(self, line: Line, _: Sequence[Any]) -> None:
        paid, number = line.values.get(self.total), line.values.get(self.quantity)
        if (
            not paid
            or not number
            or Decimal(str(paid)) == Decimal(str(number)) * self._daily_rate()
        ):
            return
        if all(problem.field != self.total for problem in line.problems):
            line.doubt(
                "product_mismatch",
                f"其他各行都是每天{self._daily_rate():f}元，这一行{number}天却写了{paid}元，对不上，请核对",
                field=self.total,
            )

    def _daily_rate(self) -> Decimal:
        return self.rate or Decimal(0)


def _rate(row: Sequence[Any], total: int, quantity: int) -> Decimal | None:
    paid, number = (amounts.read(row[c]).value if c < len(row) else None for c in (total, quantity))
    return Decimal(str(paid)) / Decimal(str(number)) if paid and number else None
