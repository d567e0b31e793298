"""Uses a running balance to find omitted amounts and amounts that were never paid."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import MONEY_FIELDS, Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib import amounts
from daibiao.reading.lines import Line

_BALANCE = "balance"
MIN_BALANCED_SHARE = 0.8
TOLERANCE = 0.01


class BalanceCheck:
    """Compares each row's amounts with the change in the balance; rows count from 1.

    `moved` holds the change for rows without an amount. `unmoved` holds rows whose amount left the
    balance unchanged, if the ledger otherwise adds up.
    """

    def __init__(self, match: Match, body: Body) -> None:
        self.moved: dict[int, Any] = {}
        self.unmoved: set[int] = set()
        if match.matrix or not all(name in match.columns for name in (*MONEY_FIELDS, _BALANCE)):
            return
        before: Any = None
        # the last row with an amount but no balance, and the balance before it
        unbalanced: tuple[int, Any] = (0, None)
        consistent = 0
        for at, row in body.data():
            balance = _number(row, match.columns[_BALANCE])
            income, expense = sums = [
                _number(row, match.columns[name]) or 0 for name in MONEY_FIELDS
            ]
            if before is not None and balance is not None and not any(sums) and balance != before:
                self.moved[at + 1] = amounts.plain(balance - before)
            if balance is None and any(sums):
                unbalanced = (at + 1, before)
            elif balance is not None and any(sums):
                skipped, known = unbalanced if before is None else (0, before)
                if known is not None:
                    fits = abs(known + income - expense - balance) < TOLERANCE
                    consistent += fits
                    self.unmoved |= {at + 1} if balance == known else set()
                    # the balance goes on as if the line without one had not been there
                    self.unmoved |= {skipped} if fits and skipped else set()
            before = balance  # after a line without a balance nothing is known
        if consistent < MIN_BALANCED_SHARE * (consistent + len(self.unmoved)):
            self.unmoved = set()

    def check(self, line: Line, _: Sequence[Any]) -> None:
        income, expense = MONEY_FIELDS
        if line.row in self.unmoved:
            name = income if line.values.get(income) else expense
            line.doubt(
                "balance_unmoved",
                f"写了{line.values.get(name)}元，余额却没有变动，可能没有发生或重复登记",
                field=name,
                suggestion=0,
                evidence="余额没有变动，其他各行都对得上",
            )
        moved = self.moved.get(line.row)
        if moved is None:
            return
        name, direction = (income, "多") if moved > 0 else (expense, "少")
        line.doubt(
            "missing_amount",
            f"没有写收入和支出，余额比上一行{direction}{abs(moved)}元，建议补上",
            field=name,
            suggestion=abs(moved),
            evidence="按余额推算",
        )


def _number(row: Sequence[Any], column: int) -> Any:
    return amounts.read(row[column]).value if column < len(row) else None
