"""Short words as numbers, so that all places of a long text are looked up at once.

A key has 64 bits. One word is taken for another about once in ten million million look-ups.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Generic, TypeVar

import numpy as np
from numpy.typing import NDArray

Keys = NDArray[np.uint64]
Places = NDArray[np.intp]
Marks = NDArray[np.bool_]
Numbers = NDArray[np.float64]
_Value = TypeVar("_Value", bound=np.generic)
# odd, and with bits that look like chance
_STIR, _STIR_AGAIN = np.uint64(0x9E3779B97F4A7C15), np.uint64(0xC2B2AE3D27D4EB4F)
_BITS = 64
# a place holds the last 44 bits of a key, one bit for whether others came too late, and the value
_BEHIND_A_KEY = 20
_OF_A_KEY, _HAS_MORE = 1 << _BEHIND_A_KEY, 1 << _BEHIND_A_KEY - 1


def signs_of(text: str) -> NDArray[np.uint32]:
    """The number of each character."""
    return np.frombuffer(text.encode("utf-32-le", "surrogatepass"), np.uint32)


def key(*signs: NDArray[np.uint32]) -> Keys:
    """Of words whose first characters are told first, then their second ones, and so on."""
    keys = signs[0].astype(np.uint64)
    keys *= _STIR
    for column in signs[1:]:
        keys += column
        keys *= _STIR
    return keys


def longer_key(keys: Keys, signs: NDArray[np.uint32]) -> Keys:
    """Of the same words with one more character."""
    return (keys + signs) * _STIR


def key_of_two(before: Keys, behind: Keys) -> Keys:
    """Of one word behind another."""
    return before * _STIR_AGAIN + behind


def keys_at(signs: NDArray[np.uint32], starts: Places, sizes: Places) -> Keys:
    """Of the words that stand there; none is empty."""
    keys = key(signs[starts])
    longer, done = np.flatnonzero(sizes > 1), 1
    while len(longer):
        keys[longer] = longer_key(keys[longer], signs[starts[longer] + done])
        done += 1
        longer = longer[sizes[longer] > done]
    return keys


def sizes_of(words: Collection[str]) -> Places:
    return np.fromiter(map(len, words), np.intp, len(words))


def each_item(sizes: Places) -> tuple[Places, Places]:
    """For each item of rows of these sizes: the number of its row, and its place there."""
    numbers = np.arange(len(sizes)).repeat(sizes)
    return numbers, np.arange(len(numbers)) - (sizes.cumsum() - sizes)[numbers]


def keys_of(words: Collection[str]) -> Keys:
    sizes = sizes_of(words)
    return keys_at(signs_of("".join(words)), sizes.cumsum() - sizes, sizes)


def among(signs: NDArray[np.uint32], sought: Iterable[str]) -> Marks:
    """Which of the characters are one of those."""
    told = signs_of("".join(sought))
    is_sought = np.zeros(int(told.max(initial=0)) + 2, np.bool_)
    is_sought[told] = True
    return is_sought.take(signs, mode="clip")


class Table(Generic[_Value]):
    """A value below 2**19 for each key, and 0 for all others.

    A key lies where its first bits tell, in one number with its value: a look-up reads memory once.
    Those that found their place taken lie in a smaller table, and the place says so.
    """

    def __init__(self, keys: Keys, values: NDArray[_Value]) -> None:
        if int(values.max(initial=0)) >= _HAS_MORE:
            raise OverflowError(values.max())
        bits = (2 * len(keys)).bit_length() or 1
        self._shift, self._kind = np.uint64(_BITS - bits), values.dtype
        self._told = np.zeros(2**bits, np.uint64)
        at, told = self._places(keys), keys << _BEHIND_A_KEY | values.astype(np.uint64)
        self._told[at] = told
        left = np.flatnonzero(self._told.take(at) ^ told >= _OF_A_KEY)
        self._told[at[left]] |= _HAS_MORE
        self._more = Table(_stirred(keys[left]), values[left]) if len(left) else None

    def __getitem__(self, keys: Keys) -> NDArray[_Value]:
        there = self._told.take(self._places(keys))
        there ^= keys << _BEHIND_A_KEY
        is_there, told = there < _OF_A_KEY, there.astype(np.int32) & _OF_A_KEY - 1
        has_more = told >= _HAS_MORE
        found: NDArray[_Value] = ((told & _HAS_MORE - 1) * is_there).astype(self._kind, copy=False)
        left = (has_more > is_there).nonzero()[0]
        if self._more and len(left):
            found[left] = self._more[_stirred(keys[left])]
        return found

    def _places(self, keys: Keys) -> Places:
        return (keys >> self._shift).view(np.intp)


def _stirred(keys: Keys) -> Keys:
    """Others, whose first bits differ where they were the same."""
    return keys * _STIR_AGAIN


def table_of(words: Collection[str]) -> Table[np.bool_]:
    """Tells whether a key is that of one of the words."""
    return Table(keys_of(words), np.ones(len(words), np.bool_))


def places_of(words: Table[np.bool_], text: str, *steps: int) -> list[int]:
    """Where the characters that stand so many steps further on make one of the words."""
    signs, room = signs_of(text), max(0, len(text) - steps[-1])
    found = words[key(*(signs[step : step + room] for step in steps))]
    return np.flatnonzero(found).tolist()
