"""Places of a text as the bits of one number, so that one operation moves or compares them all.

The lowest bit is the end of the text, and each higher one lies a character further ahead. A
character stands at the place before it.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

import numpy as np

from daibiao.proofreading.searching.pairs import PAIR, Pairs
from daibiao.proofreading.searching.tables import Marks, Places, among, signs_of

# a character, all from one to another, or a kind like \d
Member = str | tuple[str, str]
_BYTE = 8
_FEW = 10  # bits, which are found more quickly one by one
_MANY = 8  # words or characters, which are looked up more quickly all at once


class Bits:
    def __init__(self, text: str, pairs: Pairs) -> None:
        self._pairs, self._held, self._size = pairs, pairs.rows, len(text)
        self._signs = signs_of(text[::-1])
        # two sets of places tell any character, and few hundred tell them all
        self._halves = (self._signs >> _BYTE).astype(np.uint16), self._signs.astype(np.uint8)
        self._by_half: tuple[dict[int, int], dict[int, int]] = {}, {}
        self._by_sign: dict[str, int] = {}
        self._sets: dict[tuple[Member, ...], int] = {}
        self._of_many: dict[tuple[str, ...], int] = {}
        self.everywhere = (2 << len(text)) - 1
        self.characters = self.everywhere ^ 1
        breaks = self._sign("\n")
        self.in_lines = self.characters ^ breaks
        self.line_begins, self.line_ends = breaks >> 1 | 1 << len(text), breaks | 1

    def places(self, bits: int) -> Places:
        """As offsets into the text, in their order."""
        return self._size - _unpacked(bits).nonzero()[0][::-1]

    def words(self, words: tuple[str, ...], ends: int) -> int:
        """Where one of them may begin that ends at one of the places; they are of one length."""
        if words in self._of_many:
            return self._of_many[words] & ends << len(words[0])
        held, size = self._held, len(words[0])
        there = [word for word in words if word[:PAIR] in held and word[-PAIR:] in held]
        if len(there) <= _MANY:
            return self._one_by_one(there, ends << 1) if there else 0
        found = self._any_held([word[:PAIR] for word in there])
        if size > PAIR:  # the beginning of one and the end of another pass, too
            found &= self._any_held([word[-PAIR:] for word in there]) << size - PAIR
        self._of_many[words] = found
        return found & ends << size

    def _one_by_one(self, words: Sequence[str], last: int) -> int:
        found = 0
        for word in words:
            bits = last & self._sign(word[-1])
            for sign in word[-2::-1]:
                bits = bits and bits << 1 & self._sign(sign)
            if bits:
                found = found | bits if found else bits
        return found

    def _any_held(self, told: Sequence[str]) -> int:
        """Where one of the characters stands, or one of the pairs begins."""
        marks = np.zeros(self._size, np.bool_)
        marks[self._size - 1 - self._pairs.places_of(told)] = True
        return _packed(marks)

    def as_before(self, steps: int) -> int:
        """Where the same character stands as so many steps before."""
        return _packed(self._signs[:-steps] == self._signs[steps:])

    def one_of(self, members: tuple[Member, ...]) -> int:
        """Where a character of such a set stands."""
        found = self._sets.get(members)
        if found is None:
            found = self._sets[members] = self._any(members)
        return found

    def _any(self, members: tuple[Member, ...]) -> int:
        found, signs = 0, []
        for member in members:
            if isinstance(member, str) and len(member) == 1:
                signs.append(member)
            else:
                found |= self.one_of((member,)) if members[1:] else self._of_a_member(member)
        return found | self.words(tuple(signs), self.everywhere) if signs else found

    def _of_a_member(self, member: Member) -> int:
        if isinstance(member, tuple):
            return _packed((self._signs >= ord(member[0])) & (self._signs <= ord(member[1])))
        return _packed(among(self._signs, re.findall(member, self._pairs.alphabet)))

    def _sign(self, sign: str) -> int:
        bits = self._by_sign.get(sign)
        if bits is None:
            high, low = divmod(ord(sign), 1 << _BYTE)
            bits = self._half(0, high) & self._half(1, low) if sign in self._held else 0
            self._by_sign[sign] = bits
        return bits

    def _half(self, which: int, value: int) -> int:
        known = self._by_half[which]
        if value not in known:
            known[value] = _packed(self._halves[which] == value)
        return known[value]


def marked(bits: int) -> list[int]:
    """Which bits are set, from the lowest on."""
    if bits.bit_count() > _FEW:
        return _unpacked(bits).nonzero()[0].tolist()
    found = []
    while bits:
        found.append(bits.bit_length() - 1)
        bits ^= 1 << found[-1]
    return found[::-1]


def _unpacked(bits: int) -> Marks:
    packed = np.frombuffer(bits.to_bytes(bits.bit_length() // _BYTE + 1, "little"), np.uint8)
    return np.unpackbits(packed, bitorder="little").view(np.bool_)


def packed(marks: Marks) -> int:
    """The first is the lowest bit."""
    return int.from_bytes(np.packbits(marks, bitorder="little").tobytes(), "little")


def _packed(characters: Marks) -> int:
    return packed(characters) << 1
