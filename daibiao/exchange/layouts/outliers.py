"""Amounts typed in the other unit than their column: 110000 under 万元, 6.5 under 元."""

from __future__ import annotations

from decimal import Decimal
from functools import lru_cache
from statistics import median
from typing import Any, NamedTuple

from daibiao.exchange.layouts.body import Body
from daibiao.lib import amounts
from daibiao.reading.headings import Heading

MIN_OUTLIER_RATIO = 300
MAX_PLAUSIBLE_RATIO = 30
TEN_THOUSAND = 10_000


class OddAmount(NamedTuple):
    """Such an amount: its field, and what it is in yuan if it was typed in the other unit."""

    field: str
    likely: Any = None


def find_outliers(headings: dict[str, Heading], body: Body, unit: str) -> dict[int, OddAmount]:
    """Return, by row, the amounts without a unit that are far from the rest of their column.

    `unit` is the table's default unit.
    """
    odd: dict[int, OddAmount] = {}
    for name, heading in headings.items():
        plain = _plain_numbers(body, heading.column)
        if len(plain) < 2:
            continue
        in_myriads = "万" in (heading.unit or unit)
        medians = _medians_of_others([value for _, value in plain])
        for (at, value), typical in zip(plain, medians, strict=True):
            if (in_myriads and value > typical * MIN_OUTLIER_RATIO) or (
                not in_myriads and value < typical / MIN_OUTLIER_RATIO
            ):
                odd[at] = OddAmount(name, _in_yuan(value, typical, in_myriads=in_myriads))
    return odd


def _in_yuan(value: float, middle: float, *, in_myriads: bool) -> Any:
    """The amount in yuan if it was typed in the other unit; None where that would be odd, too."""
    likely, usual = (value, middle * TEN_THOUSAND) if in_myriads else (value * TEN_THOUSAND, middle)
    return (
        amounts.plain(Decimal(str(likely)))
        if usual / MAX_PLAUSIBLE_RATIO < likely < usual * MAX_PLAUSIBLE_RATIO
        else None
    )


def _medians_of_others(values: list[float]) -> list[float]:
    """For each value the median of the others; one median serves where there are many."""
    if len(values) > 50:
        return [median(values)] * len(values)
    return [median(values[:i] + values[i + 1 :]) for i in range(len(values))]


def _plain_numbers(body: Body, index: int) -> list[tuple[int, float]]:
    cells = ((at, _plain_number(raw)) for at, raw in body.cells(index))
    return [(at, number) for at, number in cells if number is not None]


@lru_cache(maxsize=4096, typed=True)
def _plain_number(raw: Any) -> float | None:
    amount = amounts.read(raw)
    if not amount.value or amount.myriad or amount.unit.startswith("元"):
        return None
    return abs(float(amount.value))
