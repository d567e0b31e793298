"""The believable ranges of amounts and head counts in a township, for spotting wrong ones."""

from functools import cache
from typing import NamedTuple

from daibiao.core.registers.columns import Kind
from daibiao.office.parsing.schemas import register_schema


class PlausibleRange(NamedTuple):
    """The believable size of a number: no value may exceed `most`.

    A whole column of amounts below `least` is probably in 万元.
    """

    least: int
    most: int


HEAD_COUNT = PlausibleRange(0, 5000)
USUAL_AMOUNT = PlausibleRange(0, 10_000_000)
_AMOUNTS = {
    "livelihood-projects": PlausibleRange(1000, 100_000_000),
    "budgets": PlausibleRange(100, 10_000_000),
    "fiscal-lines": PlausibleRange(1000, 10_000_000_000),
    "subsidies": PlausibleRange(0, 100_000),
}
_WHOLE_POPULATIONS = "districts"


@cache
def plausible_ranges(code: str) -> dict[str, PlausibleRange]:
    """Return the range of each amount, in yuan, and of each head count of a register."""
    kind = register_schema(code)
    ranges = {}
    for field in kind.fields:
        if field.kind is Kind.MONEY:
            ranges[field.name] = _AMOUNTS.get(kind.slug, USUAL_AMOUNT)
        elif field.kind is Kind.NUMBER and field.of_people and kind.slug != _WHOLE_POPULATIONS:
            ranges[field.name] = HEAD_COUNT
    return ranges
