"""Which lines of a text hold what a pattern needs, so that it is searched for nowhere else.

The text is walked through once: each character, and each two that stand together, remember their
lines. What a pattern needs is then looked up, however many patterns ask.
"""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property, lru_cache
from itertools import accumulate

import numpy as np

from daibiao.proofreading.searching.bits import BYTE, Bits, marked
from daibiao.proofreading.searching.literals import LONG, Needs, Texts
from daibiao.proofreading.searching.tables import Places, signs_of

_PAIR, _LONG_LITERAL = 2, 5
_SPARSE = 20  # lines for each place: from there on it is quicker to ask the places than the lines


class Lines:
    def __init__(self, text: str) -> None:
        self.text = text
        self._lines = text.split("\n")
        self.begins = [0, *accumulate(len(line) + 1 for line in self._lines)]
        self.number = len(self._lines)
        # each character and each two that stand together, with their row in the table
        self._width = self.number // BYTE + 1
        self.signs, self._table = _by_what_they_hold(text, self._width)
        self._by_group: dict[Texts, int] = {}
        self._by_row: dict[int, int] = {}

    @property
    def bits(self) -> Bits:
        return _bits_of(self)

    def __getitem__(self, number: int) -> str:
        return self._lines[number]

    def number_at(self, at: int) -> int:
        """The line in which a place of the text lies."""
        return bisect(self.begins, at) - 1

    def numbers_at(self, bits: int) -> set[int]:
        """The lines in which these places lie; a break belongs to the line before it."""
        if bits.bit_count() < self.number // _SPARSE:
            return {*map(self.number_at, self.bits.places(bits))}
        return {*self.bits.stretches_with(bits, self._begins)}

    @cached_property
    def _begins(self) -> Places:
        return np.array(self.begins[:-1], np.intp)

    def span(self, number: int) -> tuple[int, int]:
        """Begin and end of a line, without its break."""
        return self.begins[number], self.begins[number + 1] - 1

    def holding(self, needs: Needs) -> Sequence[int]:
        """The numbers of the lines that hold all that one part of a pattern needs; all lines where
        nothing is known of it.
        """
        if not needs:
            return range(self.number)
        bits = 0
        for part in needs:
            bits |= self._with_all(part)
        return marked(bits)

    def _with_all(self, part: Iterable[Texts]) -> int:
        bits = -1
        for held in sorted(part, key=len):
            found = self._by_group.get(held)
            if found is None:
                found = self._by_group[held] = self._with_any(held)
            if not (bits := bits & found):
                break
        return bits

    def _with_any(self, held: Texts) -> int:
        bits, signs = 0, self.signs
        for literal in held:
            if literal[:_PAIR] in signs and literal[-_PAIR:] in signs and "\n" not in literal:
                bits |= self._with(literal)
        return bits

    def _with(self, literal: str) -> int:
        """The lines that hold it, if the text has its ends; told by its pairs, and looked at where
        it is long.
        """
        signs, row = self.signs, self._row
        found = row(signs[literal[:_PAIR]]) & row(signs[literal[-_PAIR:]])
        for at in range(1, len(literal) - _PAIR):
            if not found or (pair := literal[at : at + _PAIR]) not in signs:
                return 0
            found &= row(signs[pair])
        if not found or len(literal) < _LONG_LITERAL:
            return found
        return sum(1 << number for number in marked(found) if literal in self._lines[number])

    def _row(self, row: int) -> int:
        bits = self._by_row.get(row)
        if bits is None:
            told = self._table[row * self._width : (row + 1) * self._width]
            bits = self._by_row[row] = int.from_bytes(told, "little")
        return bits

    def around(self, number: int) -> tuple[int, int]:
        """A line with the break before it, and one character more than the break behind it: its
        end is not the end of the text.
        """
        return self.begins[number] - 1 if number else 0, self.begins[number + 1] + 1


def _by_what_they_hold(text: str, width: int) -> tuple[Mapping[str, int], bytearray]:
    """The row of each character and of each pair; a row has `width` bytes, a bit for each line."""
    signs = signs_of(text)
    numbers = (signs == ord("\n")).cumsum()
    # numbers of two bytes are sorted many times more quickly
    signs = signs.astype(np.min_scalar_type(signs.max(initial=0)))
    held: list[str] = []
    places = []
    for columns in (signs[None], np.stack((signs[:-1], signs[1:]))):
        order, size = np.lexsort(columns), len(columns)
        is_first = np.ones(len(order), np.bool_)
        is_first[1:] = np.diff(columns[:, order]).any(axis=0)
        places.append((is_first.cumsum() + len(held) - 1) * width * BYTE + numbers[order])
        held += [text[at : at + size] for at in order[is_first].tolist()]
    table, bits = bytearray(len(held) * width), np.concatenate(places)
    np.bitwise_or.at(np.frombuffer(table, np.uint8), bits // BYTE, (1 << bits % BYTE).astype("u1"))
    return dict(zip(held, range(len(held)), strict=True)), table


@lru_cache(2)
def _bits_of(lines: Lines) -> Bits:
    """They are large: only those of one text are kept, and of its new lines."""
    return Bits(lines.text, lines.signs)


@lru_cache(4)
def lines_of(text: str) -> Lines:
    """All rules ask about the same text, one after the other."""
    return Lines(text)


def may_hold(text: str, needs: Needs) -> bool:
    """Whether a text holds all that one part of a pattern needs, or nothing is known of it."""
    if len(text) > LONG:
        return bool(lines_of(text).holding(needs))
    return not needs or any(
        all(any(told in text for told in held) for held in part) for part in needs
    )
