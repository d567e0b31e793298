"""Last year's number is a witness: where this year's is many times as much, it may be another.

Words can be misread without anybody noticing: 45 visitors of one home taken for the town's 296,
74 deputies for the 2 who were by-elected. A book that is only half entered shows in the same way.
The witness is heard only in a report that is evidently the town's own: of a model text from
elsewhere most numbers are far off, and say nothing. Against what the second reading has put in it
is always heard.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from daibiao.figures.against import AGAINST
from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.hanging import sentence_boundary
from daibiao.reports.values import FigureValue, Values, factor_of, words_of

# times
FAR = 3
NEAR = 2
LEAST = 10  # smaller counts and differences change by chance
FEWEST_NEAR = 4
NEAR_FOR_EACH_FAR = 3
_ALSO_OFF = Decimal("1.5")  # times, beside a number that is far off


class Pair(NamedTuple):
    """A number as it was written, and as it is counted now."""

    binding: Binding
    counted: FigureValue
    was: Decimal
    now: Decimal

    def is_off(self, times: Decimal | int) -> bool:
        less, more = sorted((self.was, self.now))
        return more > times * less and more - less >= LEAST

    @property
    def why(self) -> str:
        slot = self.binding.slot
        return (
            f"原来写的是{slot.text}，台账里的{self.counted.name}是{words_of(slot, self.counted)}，"
            "相差很大。请核对是不是同一个数，台账有没有登全"
        )


def far_off(text: str, bindings: Sequence[Binding], values: Values) -> Mapping[int, str]:
    """Why numbers are asked about, by where they begin; with each, what follows from it."""
    pairs = [*_pairs(bindings, values)]
    far = [pair for pair in pairs if pair.is_off(FAR)]
    near = sum(pair.was >= LEAST and not pair.is_off(NEAR) for pair in pairs)
    if near < max(FEWEST_NEAR, NEAR_FOR_EACH_FAR * len(far)):
        pairs = [pair for pair in pairs if pair.binding.is_weighed]
        far = [pair for pair in far if pair.binding.is_weighed]
    ways = {_way(text, pair) for pair in far}
    asked = [pair for pair in pairs if _way(text, pair) in ways and pair.is_off(_ALSO_OFF)]
    books = {_book(text, pair.binding): pair.binding for pair in reversed(asked)}
    why = "前面的数和台账相差很大，请先核对那个数"
    behind = (b for b in bindings if _follows(b, books.get(_book(text, b))))
    return {b.slot.start: why for b in behind} | {p.binding.slot.start: p.why for p in asked}


def are_of_the_towns_size(bindings: Sequence[Binding], values: Values) -> bool:
    """Whether there are counts among them, and each is about as large as this year's."""
    sizes = [sorted((pair.was, pair.now)) for pair in _pairs(bindings, values)]
    return bool(sizes) and all(more <= _ALSO_OFF * less for less, more in sizes)


def _pairs(bindings: Sequence[Binding], values: Values) -> Iterator[Pair]:
    for binding in bindings:
        counted, was = values.get(binding.figure or ""), binding.slot.value
        is_counted = not _is_reckoned(binding) and isinstance(was, int | float) and not binding.per
        if is_counted and counted and counted.value is not None:
            written = Decimal(str(was)) * factor_of(binding.slot)
            yield Pair(binding, counted, written, Decimal(counted.value))


def _follows(binding: Binding, asked: Binding | None) -> bool:
    """Whether it is reckoned from that number, or is what became of it: 收集150个，解决140个."""
    if asked is None:
        return False
    is_step = binding.claim is not None and not binding.claim.says & THINGS
    return _is_reckoned(binding) or (is_step and binding.slot.start > asked.slot.start)


def _is_reckoned(binding: Binding) -> bool:
    """A rate or a difference is no witness itself."""
    return binding.slot.unit in {"%", "％"} or AGAINST in (binding.figure or "")


def _way(text: str, pair: Pair) -> tuple[int, bool]:
    """Its sentence, and whether it grew: what narrowed one number there narrowed the others."""
    return sentence_boundary(text, pair.binding.slot), pair.now > pair.was


def _book(text: str, binding: Binding) -> tuple[int, str]:
    return sentence_boundary(text, binding.slot), (binding.figure or "").partition(".")[0]
