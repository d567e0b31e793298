"""Which lines of a text hold what a pattern needs, so that it is searched for nowhere else.

The text is walked through once: each character, and each two that stand together, remember their
lines. What a pattern needs is then looked up, however many patterns ask.
"""

from __future__ import annotations

from bisect import bisect
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache, reduce
from operator import add, and_

from daibiao.proofreading.searching.literals import LONG, Needs

_PAIR, _LONG_LITERAL = 2, 5


class Lines:
    def __init__(self, text: str) -> None:
        self.text = text
        self.begins: list[int] = []
        # the lines by what they hold: a bit for each
        signs: dict[str, int] = defaultdict(int)
        begin, bit = 0, 1
        self._lines = text.split("\n")
        for line in self._lines:
            self.begins.append(begin)
            begin += len(line) + 1
            for told in {*line, *map(add, line, line[1:])}:
                signs[told] |= bit
            bit <<= 1
        self.begins.append(begin)
        self.number = len(self.begins) - 1
        self.signs: Mapping[str, int] = dict(signs)

    def __getitem__(self, number: int) -> str:
        return self._lines[number]

    def number_at(self, at: int) -> int:
        """The line in which a place of the text lies."""
        return bisect(self.begins, at) - 1

    def span(self, number: int) -> tuple[int, int]:
        """Begin and end of a line, without its break."""
        return self.begins[number], self.begins[number + 1] - 1

    def holding(self, needs: Needs) -> Iterator[int]:
        """The numbers of the lines that hold all that one part of a pattern needs; all lines where
        nothing is known of it.
        """
        if not needs:
            yield from range(self.number)
            return
        bits = 0
        for part in needs:
            bits |= reduce(and_, map(self._any, part))
        if bits:
            yield from _numbers(bits)

    def _any(self, held: Iterable[str]) -> int:
        bits, signs = 0, self.signs
        for literal in held:
            if len(literal) <= _PAIR:
                bits |= signs.get(literal, 0)
            elif literal[:_PAIR] in signs:
                bits |= self._with(literal)
        return bits

    def _with(self, literal: str) -> int:
        """The lines that hold it; told by its pairs, and looked at where it is long."""
        signs = self.signs
        found = signs.get(literal[:_PAIR], 0)
        for at in range(1, len(literal) - 1):
            if not found:
                return 0
            found &= signs.get(literal[at : at + _PAIR], 0)
        if len(literal) < _LONG_LITERAL:
            return found
        return sum(1 << number for number in _numbers(found) if literal in self[number])

    def around(self, number: int) -> tuple[int, int]:
        """A line with the break before it, and one character more than the break behind it: its
        end is not the end of the text.
        """
        return self.begins[number] - 1 if number else 0, self.begins[number + 1] + 1


def _numbers(bits: int) -> Iterator[int]:
    told = f"{bits:b}"[::-1]
    at = told.find("1")
    while at >= 0:
        yield at
        at = told.find("1", at + 1)


@lru_cache(4)
def lines_of(text: str) -> Lines:
    """All rules ask about the same text, one after the other."""
    return Lines(text)


def may_hold(text: str, needs: Needs) -> bool:
    """Whether a text holds all that one part of a pattern needs, or nothing is known of it."""
    if len(text) > LONG:
        return next(lines_of(text).holding(needs), None) is not None
    return not needs or any(
        all(any(told in text for told in held) for held in part) for part in needs
    )
