"""Where patterns may begin in one text: each outline is followed once, whoever asks.

While the lines of a long text are read one by one, a pattern that is asked about one of them is
tried at these places alone.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cached_property, lru_cache

from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.searching.outlines import Outline
from daibiao.proofreading.searching.tables import Places

# trying a pattern at one place costs as much as to let it run over so many
_SELDOM = 12

being_read: ContextVar[Lines | None] = ContextVar("being_read", default=None)


@contextmanager
def reading(lines: Lines) -> Iterator[None]:
    """Tells the patterns whose lines they will be asked about; they find the same without it."""
    before = being_read.set(lines if len(lines.text) > LONG else None)
    try:
        yield
    finally:
        being_read.reset(before)


class Starts:
    def __init__(self, lines: Lines, bits: int) -> None:
        self._lines, self.bits = lines, bits

    @cached_property
    def places(self) -> Places:
        return self._lines.bits.places(self.bits)

    @cached_property
    def _spread(self) -> tuple[list[int], list[int]]:
        return self._lines.spread(self.places)

    def in_line(self, number: int) -> Sequence[int]:
        """Counted from its beginning."""
        places, firsts = self._spread
        return places[firsts[number] : firsts[number + 1]]

    def among(self, numbers: Iterable[int]) -> Sequence[int]:
        """Those of the lines in which one lies."""
        if not self.bits:
            return ()
        return sorted(self._lines.numbers_at(self.places).intersection(numbers))


class Known:
    """What was found out about one text; `asked` and `few` are by pattern."""

    def __init__(self, lines: Lines) -> None:
        self._lines = lines
        self._by_outline: dict[Outline, Starts] = {}
        self.asked: dict[object, int] = defaultdict(int)
        self.few: dict[object, Starts | None] = {}

    def of(self, outline: Outline) -> Starts:
        if outline not in self._by_outline:
            bits = self._lines.bits
            self._by_outline[outline] = Starts(self._lines, outline.before(bits, bits.everywhere))
        return self._by_outline[outline]

    def few_of(self, outlines: Sequence[Outline | None]) -> Starts | None:
        """Those of all; None where one is missing or may be empty, or where they are many."""
        told = [outline for outline in outlines if outline and outline.least]
        if len(told) < len(outlines):
            return None
        bits = 0
        for outline in told:
            bits |= self.of(outline).bits
        if bits.bit_count() * _SELDOM > len(self._lines.text):
            return None
        return self.of(told[0]) if len(told) == 1 else Starts(self._lines, bits)


@lru_cache(2)
def known_in(lines: Lines) -> Known:
    """Only of one text, and of its new lines."""
    return Known(lines)
