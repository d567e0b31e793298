"""Pair each typed number with its counted value, for proofreading."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from daibiao.figures.comparisons import AGAINST
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.values import MULTIPLES, Values
from daibiao.text.proofreading.facts import BoundNumber


def pair_with_counts(bindings: Iterable[Binding], values: Values) -> Iterator[BoundNumber]:
    """Yield each bound number with its counted value.

    Comparisons are skipped, since last year's registers may be incomplete. A count that is only a
    floor, or unknown, cannot correct a number.
    """
    for binding in bindings:
        code, slot = binding.figure or "", binding.slot
        if binding.doubt or slot.is_placeholder or AGAINST in code:
            continue
        other = values.get(binding.second_reading)
        is_the_other = other and other.value == slot.value and not binding.is_all_done
        counted = other if is_the_other else values.get(code)
        if counted and counted.value is not None and not counted.unfilled:
            factor = next((by for word, by in MULTIPLES if slot.unit.startswith(word)), 1)
            value = counted.value / factor if factor > 1 else counted.value
            yield BoundNumber(slot.start, slot.end, counted.code, counted.name, value, slot.unit)
