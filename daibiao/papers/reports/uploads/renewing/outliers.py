"""Find the numbers whose recounted value is several times larger or smaller than last year's.

This catches silent misreadings (45 visitors of one home taken for the town's 296, 74 deputies for
the 2 by-elected) and half-entered registers. It applies only to a report that evidently comes from
this town, since most numbers of a sample text are far off.
"""

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from daibiao.figures.comparisons import AGAINST
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.values import FigureValue, Values, factor_of, format_for_slot
from daibiao.text.prose.document import parse

OUTLIER_RATIO = 3
SIMILAR_RATIO = 2
MIN_DIFFERENCE = 10  # smaller counts and differences change by chance
MIN_SIMILAR = 4
SIMILAR_PER_OUTLIER = 3
_NEIGHBOUR_RATIO = Decimal("1.5")  # for a number next to an outlier


class ValuePair(NamedTuple):
    """A number as it was written, and as it is counted now."""

    binding: NumberBinding
    counted: FigureValue
    was: Decimal
    now: Decimal

    def is_off(self, ratio: Decimal | int) -> bool:
        less, more = sorted((self.was, self.now))
        return more > ratio * less and more - less >= MIN_DIFFERENCE

    @property
    def why(self) -> str:
        slot = self.binding.slot
        current = format_for_slot(slot, self.counted)
        return (
            f"原来写的是{slot.text}，台账里的{self.counted.name}是{current}，"
            "相差很大。请核对是不是同一个数，台账有没有登全"
        )


def find_outliers(
    text: str, bindings: Sequence[NumberBinding], values: Values
) -> Mapping[int, str]:
    """Map the offsets of outliers, and of the numbers derived from them, to a message."""
    pairs = [*_pairs(bindings, values)]
    outliers = [pair for pair in pairs if pair.is_off(OUTLIER_RATIO)]
    similar = sum(pair.was >= MIN_DIFFERENCE and not pair.is_off(SIMILAR_RATIO) for pair in pairs)
    if similar < max(MIN_SIMILAR, SIMILAR_PER_OUTLIER * len(outliers)):
        return {}
    directions = {_sentence_and_direction(text, pair) for pair in outliers}
    doubted = [
        pair
        for pair in pairs
        if _sentence_and_direction(text, pair) in directions and pair.is_off(_NEIGHBOUR_RATIO)
    ]
    first_by_register = {
        _sentence_and_register(text, pair.binding): pair.binding for pair in reversed(doubted)
    }
    why = "前面的数和台账相差很大，请先核对那个数"
    dependents = (
        b
        for b in bindings
        if _depends_on(b, first_by_register.get(_sentence_and_register(text, b)))
    )
    return {b.slot.start: why for b in dependents} | {p.binding.slot.start: p.why for p in doubted}


def _pairs(bindings: Sequence[NumberBinding], values: Values) -> Iterator[ValuePair]:
    for binding in bindings:
        counted, was = values.get(binding.figure or ""), binding.slot.value
        is_counted = not _is_derived(binding) and isinstance(was, int | float) and not binding.per
        if is_counted and counted and counted.value is not None:
            written = Decimal(str(was)) * factor_of(binding.slot)
            yield ValuePair(binding, counted, written, Decimal(counted.value))


def _depends_on(binding: NumberBinding, doubted: NumberBinding | None) -> bool:
    """Whether a number is derived from the doubted one or follows it: 收集150个，解决140个."""
    if doubted is None:
        return False
    return _is_derived(binding) or binding.slot.start > doubted.slot.start


def _is_derived(binding: NumberBinding) -> bool:
    """Whether the number is a rate or a difference, whose size proves nothing."""
    return binding.slot.unit in {"%", "％"} or AGAINST in (binding.figure or "")


def _sentence_and_direction(text: str, pair: ValuePair) -> tuple[int, bool]:
    """Return a number's sentence start and whether it grew, to group related outliers."""
    return parse(text).statement_start(pair.binding.slot.start), pair.now > pair.was


def _sentence_and_register(text: str, binding: NumberBinding) -> tuple[int, str]:
    return parse(text).statement_start(binding.slot.start), (binding.figure or "").partition(".")[0]
