"""Which lines of a text hold what a pattern needs, so that it is searched for nowhere else.

The text is walked through once (`pairs.py`): each character, and each two that stand together,
remember their places. What a pattern needs is then looked up, however many patterns ask.
"""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property, lru_cache
from itertools import accumulate

import numpy as np

from daibiao.proofreading.searching.bits import Bits, marked, packed
from daibiao.proofreading.searching.literals import LONG, Needs, Texts
from daibiao.proofreading.searching.pairs import PAIR, Pairs
from daibiao.proofreading.searching.tables import Places

_LONG_LITERAL = 5
_FEW = 40  # places, whose lines are marked more quickly one by one


class Lines:
    def __init__(self, text: str) -> None:
        self.text = text
        self._lines = text.split("\n")
        self.begins = [0, *accumulate(len(line) + 1 for line in self._lines)]
        self.number = len(self._lines)
        self.pairs = Pairs(text)
        self.signs = self.pairs.rows
        # for each place the number of its line; a break belongs to the line before it
        self._numbers: Places = np.arange(self.number).repeat(np.diff(self.begins))
        self._with_a_pair = _Table(self.pairs, self._numbers)
        self._by_group: dict[Texts, int] = {}

    @property
    def bits(self) -> Bits:
        return _bits_of(self)

    def __getitem__(self, number: int) -> str:
        return self._lines[number]

    def number_at(self, at: int) -> int:
        """The line in which a place of the text lies."""
        return bisect(self.begins, at) - 1

    @cached_property
    def by_text(self) -> Mapping[str, int]:
        """The number of each line; of equal ones the last."""
        return dict(zip(self._lines, range(self.number), strict=True))

    def spread(self, places: Places) -> tuple[list[int], list[int]]:
        """Places in their order, each counted from its line; and the first one of each line."""
        numbers = self._numbers[places]
        firsts = numbers.searchsorted(np.arange(self.number + 1))
        return (places - self._begins[numbers]).tolist(), firsts.tolist()

    def numbers_at(self, places: Places) -> set[int]:
        """The lines in which these places lie; what begins at a break may be of the next line."""
        is_begun = np.zeros(self.number, np.bool_)
        is_begun[self._numbers[places]] = True
        is_begun[self._numbers.take(places + 1, mode="clip")] = True
        return {*is_begun.nonzero()[0].tolist()}

    @cached_property
    def _begins(self) -> Places:
        return np.array(self.begins, np.intp)

    def span(self, number: int) -> tuple[int, int]:
        """Begin and end of a line, without its break."""
        return self.begins[number], self.begins[number + 1] - 1

    def holding(self, needs: Needs) -> Sequence[int]:
        """The numbers of the lines that hold all that one part of a pattern needs; all lines where
        nothing is known of it.
        """
        if not needs:
            return range(self.number)
        bits = self.with_one_of(needs)
        return marked(bits) if bits else ()

    def with_one_of(self, needs: Needs) -> int:
        """The same as a bit for each line, where something is known."""
        bits = 0
        for part in needs:
            bits |= self._with_all(part)
        return bits

    def has_somewhere(self, needs: Needs) -> bool:
        """Whether the text holds all that one part needs, in whichever lines."""
        return any(all(map(self._has_one_of, part)) for part in needs)

    def _has_one_of(self, held: Texts) -> bool:
        return bool(self._with_all((held,))) or any("\n" in told for told in held)

    def may_have(self, words: str) -> bool:
        """Whether they may stand in one line; quicker than to look."""
        return bool(self._with_any((words,)))

    def _with_all(self, part: Iterable[Texts]) -> int:
        bits = -1
        for held in part:
            found = self._by_group.get(held)
            if found is None:
                found = self._by_group[held] = self._with_any(held)
            if not (bits := bits & found):
                break
        return bits

    def _with_any(self, held: Texts) -> int:
        bits, signs = 0, self.signs
        for literal in held:
            if len(literal) <= PAIR:
                if literal in signs and "\n" not in literal:
                    bits |= self._with_a_pair[literal]
            elif literal[-PAIR:] in signs and literal[:PAIR] in signs and "\n" not in literal:
                bits |= self._with(literal)
        return bits

    def _with(self, literal: str) -> int:
        """The lines that hold a longer one: told by its pairs, and looked at where it is long."""
        found = -1
        for at in range(len(literal) - 1):
            if not (found := found & self._with_a_pair[literal[at : at + PAIR]]):
                return 0
        if len(literal) < _LONG_LITERAL:
            return found
        return sum(1 << number for number in marked(found) if literal in self._lines[number])

    def around(self, number: int) -> tuple[int, int]:
        """A line with the break before it, and one character more than the break behind it: its
        end is not the end of the text.
        """
        return self.begins[number] - 1 if number else 0, self.begins[number + 1] + 1


class _Table(dict[str, int]):
    """For a character or a pair a bit for each line that holds it."""

    def __init__(self, pairs: Pairs, numbers: Places) -> None:
        self._pairs, self._lines = pairs, numbers[pairs.places].data

    def __missing__(self, held: str) -> int:
        row, begins = self._pairs.rows.get(held), self._pairs.begins
        if row is None:
            return 0
        lines, bits = self._lines[begins[row] : begins[row + 1]], 0
        if len(lines) > _FEW:
            bits = packed(np.bincount(lines) > 0)
        else:
            for number in lines:
                bits |= 1 << number
        self[held] = bits
        return bits


@lru_cache(2)
def _bits_of(lines: Lines) -> Bits:
    """They are large: only those of one text are kept, and of its new lines."""
    return Bits(lines.text, lines.pairs)


@lru_cache(4)
def lines_of(text: str) -> Lines:
    """All rules ask about the same text, one after the other."""
    return Lines(text)


def may_hold(text: str, needs: Needs) -> bool:
    """Whether a text holds all that one part of a pattern needs, or nothing is known of it."""
    if len(text) > LONG:
        return not needs or lines_of(text).has_somewhere(needs)
    return not needs or any(
        all(any(told in text for told in held) for held in part) for part in needs
    )
