"""Places of a text as the bits of one number, so that one operation moves or compares them all.

The lowest bit is the end of the text, and each higher one lies a character further ahead. A
character stands at the place before it.
"""

from __future__ import annotations

import re
from collections.abc import Container
from functools import cached_property

import numpy as np

from daibiao.proofreading.searching.tables import Marks, Places, among, signs_of

# a character, all from one to another, or a kind like \d
Member = str | tuple[str, str]
BYTE = 8
_FEW = 10  # bits, which are found more quickly one by one


class Bits:
    """`held` are the characters of the text, and each two that stand together."""

    def __init__(self, text: str, held: Container[str]) -> None:
        self._held, self._size = held, len(text)
        self._signs = signs_of(text[::-1])
        # two sets of places tell any character, and few hundred tell them all
        self._halves = (self._signs >> BYTE).astype(np.uint16), self._signs.astype(np.uint8)
        self._by_half: tuple[dict[int, int], dict[int, int]] = {}, {}
        self._by_sign: dict[str, int] = {}
        self._sets: dict[tuple[Member, ...], int] = {}
        self.everywhere = (2 << len(text)) - 1
        self.characters = self.everywhere ^ 1
        breaks = self._sign("\n")
        self.line_begins, self.line_ends = breaks >> 1 | 1 << len(text), breaks | 1

    def places(self, bits: int) -> list[int]:
        """As offsets into the text, in their order."""
        return [self._size - bit for bit in reversed(marked(bits))]

    def stretches_with(self, bits: int, begins: Places) -> list[int]:
        """The numbers of those that have one of the places; each reaches up to the next."""
        marks = _unpacked(bits, self._size + 1)[::-1]
        return np.flatnonzero(np.logical_or.reduceat(marks, begins)).tolist()

    def words(self, words: tuple[str, ...], ends: int) -> int:
        """Where one of them begins that ends at one of the places."""
        found, last, held = 0, ends << 1, self._held
        for word in words:
            if word[-2:] in held and word[:2] in held:
                bits = last & self._sign(word[-1])
                for sign in word[-2::-1]:
                    bits = bits and bits << 1 & self._sign(sign)
                if bits:
                    found |= bits
        return found

    def one_of(self, members: tuple[Member, ...]) -> int:
        """Where a character of such a set stands."""
        found = self._sets.get(members)
        if found is None:
            found = self._sets[members] = self._any(members)
        return found

    def _any(self, members: tuple[Member, ...]) -> int:
        found = 0
        for member in members:
            if isinstance(member, str) and len(member) == 1:
                found |= self._sign(member)
            else:
                found |= self.one_of((member,)) if members[1:] else self._of_a_member(member)
        return found

    def _of_a_member(self, member: Member) -> int:
        if isinstance(member, tuple):
            return _packed((self._signs >= ord(member[0])) & (self._signs <= ord(member[1])))
        return _packed(among(self._signs, re.findall(member, self._alphabet)))

    @cached_property
    def _alphabet(self) -> str:
        return "".join(map(chr, np.flatnonzero(np.bincount(self._signs)).tolist()))

    def _sign(self, sign: str) -> int:
        bits = self._by_sign.get(sign)
        if bits is None:
            high, low = divmod(ord(sign), 1 << BYTE)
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
        return np.flatnonzero(_unpacked(bits, bits.bit_length())).tolist()
    found = []
    while bits:
        found.append(bits.bit_length() - 1)
        bits ^= 1 << found[-1]
    return found[::-1]


def _unpacked(bits: int, size: int) -> Marks:
    packed = np.frombuffer(bits.to_bytes(size // BYTE + 1, "little"), np.uint8)
    return np.unpackbits(packed, count=size, bitorder="little").view(np.bool_)


def _packed(marks: Marks) -> int:
    return int.from_bytes(np.packbits(marks, bitorder="little").tobytes(), "little") << 1
