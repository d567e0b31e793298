"""A running balance tells the sum that a line of a ledger leaves out, and what was never paid."""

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


class Balance:
    """By row, counted from 1, how much the balance moved where neither sum is written.

    ``unmoved`` are rows with a sum after which as much was left as before, in a book that adds up.
    """

    def __init__(self, match: Match, body: Body) -> None:
        self.moved: dict[int, Any] = {}
        self.unmoved: set[int] = set()
        if match.matrix or not all(name in match.columns for name in (*MONEY_FIELDS, _BALANCE)):
            return
        before: Any = None
        passed_by: tuple[int, Any] = (0, None)  # a line with a sum and no balance, what was left
        added_up = 0
        for at, row in body.data():
            left = _number(row, match.columns[_BALANCE])
            income, expense = sums = [
                _number(row, match.columns[name]) or 0 for name in MONEY_FIELDS
            ]
            if before is not None and left is not None and not any(sums) and left != before:
                self.moved[at + 1] = amounts.plain(left - before)
            if left is None and any(sums):
                passed_by = (at + 1, before)
            elif left is not None and any(sums):
                skipped, known = passed_by if before is None else (0, before)
                if known is not None:
                    fits = abs(known + income - expense - left) < TOLERANCE
                    added_up += fits
                    self.unmoved |= {at + 1} if left == known else set()
                    # the balance goes on as if the line without one had not been there
                    self.unmoved |= {skipped} if fits and skipped else set()
            before = left  # after a line without a balance nothing is known
        if added_up < MIN_BALANCED_SHARE * (added_up + len(self.unmoved)):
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
        name, way = (income, "多") if moved > 0 else (expense, "少")
        line.doubt(
            "missing_amount",
            f"没有写收入和支出，余额比上一行{way}{abs(moved)}元，建议补上",
            field=name,
            suggestion=abs(moved),
            evidence="按余额推算",
        )


def _number(row: Sequence[Any], column: int) -> Any:
    return amounts.read(row[column]).value if column < len(row) else None
