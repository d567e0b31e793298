"""Find cells of one line that contradict each other: a wrong product, or an end before its
start.
"""

from __future__ import annotations

import datetime as dt
from decimal import Decimal

from daibiao.reading.formatting import format_for_message
from daibiao.reading.lines import Line
from daibiao.registers.register import Register


def check_contradictions(register: Register, line: Line, names: dict[str, str]) -> None:
    """Add a question for each contradiction, suggesting the value that the other cells imply."""
    doubted = {problem.field for problem in line.problems}
    if register.import_hints.product_fields and doubted.isdisjoint(
        register.import_hints.product_fields
    ):
        _check_product(line, names, *register.import_hints.product_fields)
    if register.import_hints.ordered_dates and doubted.isdisjoint(
        register.import_hints.ordered_dates
    ):
        _check_date_order(line, names, *register.import_hints.ordered_dates)


def _check_product(line: Line, names: dict[str, str], total: str, quantity: str, each: str) -> None:
    amount, number, rate = (line.values.get(name) for name in (total, quantity, each))
    if amount is None or number is None or rate is None:
        return
    if amount and not (number and rate):
        return  # 无 or a stroke for the days does not undo what was paid
    if not amount:  # 本人自愿不领
        line.facts["returned"] = True
        return
    right = Decimal(str(number)) * Decimal(str(rate))
    if abs(right - Decimal(str(amount))) >= 1:  # less is rounded away
        line.doubt(
            "product_mismatch",
            f"“{names[total]}”写的是{amount}，{number}×{rate}是{right.normalize():f}，对不上",
            field=total,
            suggestion=int(right) if right == int(right) else right,
            # A rate from above the table is no evidence: either the days or the amount may be
            # wrong.
            evidence=f"{names[quantity]}{number}，{names[each]}{rate}" if each in names else None,
        )


def _check_date_order(line: Line, names: dict[str, str], first: str, later: str) -> None:
    begun, ended = line.values.get(first), line.values.get(later)
    if isinstance(begun, dt.date) and isinstance(ended, dt.date) and ended < begun:
        line.doubt(
            "before_its_beginning",
            f"“{names[later]}”写的是{format_for_message(ended)}，比“{names[first]}”{format_for_message(begun)}还早",
            field=later,
            suggestion=begun,
            evidence=f"不会早于{names[first]}",
        )
