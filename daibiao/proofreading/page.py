"""A text under the eye of the rules: its lines, sentences, title, quantities, list marks."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import TypeVar

from daibiao.proofreading.facts import NO_FACTS, Facts
from daibiao.proofreading.parts.amounts import Amounts
from daibiao.proofreading.parts.marks import MARK, Mark, find_marks
from daibiao.proofreading.parts.quantities import QUANTITY, Quantity, find_quantities
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.parts.tables import Table, tables_in
from daibiao.proofreading.searching.holding import lines_of
from daibiao.proofreading.searching.when_used import lines_with, when_used
from daibiao.prose.quantities.slots import Slot, find_slots

_SENTENCE = when_used(r"[^。！？\n]+")
_LINE = when_used(r"[^\n\r]+")
_BLANK = " \t\u3000\xa0\ufeff"
# what a blank is written with; a sentence without one is not searched for blanks
_SIGN_OF_A_BLANK = when_used(
    r"[xXｘＸ×✕✖╳⨯_＿*＊+＋&#□■◻▢○◯●△▲◇◆☆★?？〇 \u3000\xa0-]|[（(\[［【]\s*[)）\]］】]"
)
_STRETCH = when_used(r"[^。\n\r]+")
LONGEST_TITLE = 60
_Found = TypeVar("_Found", Quantity, Mark)
_LINES = 5_000  # of a draft that is read again
FEWEST_ARTICLES = 3


@dataclass(frozen=True)
class Page:
    text: str
    facts: Facts = NO_FACTS

    @cached_property
    def lines(self) -> tuple[Span, ...]:
        """The lines that are not blank, without the blanks at their ends."""
        return tuple(self._stripped(_LINE))

    @cached_property
    def sentences(self) -> tuple[Span, ...]:
        """Stretches between 。！？ and line ends; 、，； stay inside."""
        return tuple(self._stripped(_SENTENCE))

    @cached_property
    def title(self) -> Span | None:
        """The first line, when it is short and no sentence."""
        if not self.lines:
            return None
        first = self.lines[0]
        is_title = len(first.text) <= LONGEST_TITLE and not re.search(r"[。；]", first.text)
        return first if is_title else None

    @cached_property
    def quantities(self) -> tuple[Quantity, ...]:
        return tuple(_shifted(self.text, quantities_of, QUANTITY))

    @cached_property
    def amounts(self) -> Amounts:
        return Amounts(self.text, self.quantities)

    @cached_property
    def slots(self) -> tuple[Slot, ...]:
        """Counted quantities only: no dates, ordinals or thresholds."""
        return find_slots(self.text)

    @cached_property
    def blanks(self) -> tuple[Slot, ...]:
        """The slots that nobody has filled."""
        slots = self.slots if self.facts.numbers else find_slots(_but_blanks(self.text), self.text)
        return tuple(slot for slot in slots if slot.is_placeholder)

    @cached_property
    def marks(self) -> tuple[Mark, ...]:
        return tuple(_shifted(self.text, marks_of, MARK))

    @cached_property
    def tables(self) -> tuple[Table, ...]:
        has_cells = any(border in self.text for border in "\t|｜")
        return tuple(tables_in(self.lines)) if has_cells else ()

    @cached_property
    def cell_starts(self) -> frozenset[int]:
        rows = (row for table in self.tables for row in (table.heads, *table.rows))
        return frozenset(cell.start for row in rows for cell in row)

    @cached_property
    def is_regulation(self) -> bool:
        """Whether the text is laid out in articles (第三条)."""
        return sum(mark.style == "article" for mark in self.marks) >= FEWEST_ARTICLES

    def lines_with(self, *patterns: re.Pattern[str]) -> Sequence[Span]:
        """The lines in which one of the patterns may match."""
        return self._with(self.lines, patterns)

    def sentences_with(self, *patterns: re.Pattern[str]) -> Sequence[Span]:
        """Those of the lines in which one of the patterns may match."""
        return self._with(self.sentences, patterns)

    def _with(self, spans: Sequence[Span], patterns: tuple[re.Pattern[str], ...]) -> Sequence[Span]:
        if "\n" not in self.text:
            return spans
        lines = lines_of(self.text)
        found: list[Span] = []
        for number in lines_with(lines, *patterns):
            begin, end = lines.span(number)
            found += spans[bisect_left(spans, (begin,)) : bisect_left(spans, (end,))]
        return found

    def quantities_in(self, start: int, end: int) -> tuple[Quantity, ...]:
        first = bisect_left(self._quantity_starts, start)
        last = bisect_left(self._quantity_starts, end)
        inside = self.quantities[first:last]
        # they do not overlap, so only the last can reach beyond
        return inside[:-1] if inside and inside[-1].end > end else inside

    @cached_property
    def _quantity_starts(self) -> list[int]:
        return [quantity.start for quantity in self.quantities]

    def _stripped(self, pattern: re.Pattern[str]) -> Iterator[Span]:
        start = 0
        for told in pattern.findall(self.text):
            if inner := told.strip(_BLANK):
                start = self.text.index(inner, start)
                yield Span(start, start := start + len(inner), inner)


@lru_cache(_LINES)
def quantities_of(line: str) -> tuple[Quantity, ...]:
    return tuple(find_quantities(line))


@lru_cache(_LINES)
def marks_of(line: str) -> tuple[Mark, ...]:
    return tuple(find_marks(line))


def _shifted(
    text: str, read: Callable[[str], tuple[_Found, ...]], pattern: re.Pattern[str]
) -> Iterator[_Found]:
    """What stands in each line, told by where it stands in the text."""
    if "\n" not in text:
        yield from read(text)
        return
    lines = lines_of(text)
    for number in lines_with(lines, pattern):
        begin, end = lines.span(number)
        for found in read(text[begin:end]):
            yield found.moved(begin) if begin else found


def _but_blanks(text: str) -> str:
    """The text, with full stops for all sentences that can have no blank."""
    lines = lines_of(text)
    told = ["。" * len(lines[number]) for number in range(lines.number)]
    for number in lines_with(lines, _SIGN_OF_A_BLANK):
        told[number] = _STRETCH.sub(_if_blank, lines[number])
    return "\n".join(told)


def _if_blank(stretch: re.Match[str]) -> str:
    """The stretch, or as many full stops."""
    told = stretch[0]
    return told if _SIGN_OF_A_BLANK.search(told) else "。" * len(told)
