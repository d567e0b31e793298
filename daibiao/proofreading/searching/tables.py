"""Short words as numbers, so that all places of a long text are looked up at once.

A key has 64 bits. Two words may share one, about once in ten million million look-ups.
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
_AT_ONCE = 20_000  # keys: so many stay in the cache of the processor


def signs_of(text: str) -> NDArray[np.uint32]:
    """The number of each character."""
    return np.frombuffer(text.encode("utf-32-le", "surrogatepass"), np.uint32)


def key(*signs: NDArray[np.uint32]) -> Keys:
    """Of words whose first characters are told first, then their second ones, and so on."""
    keys = np.zeros(len(signs[0]), np.uint64)
    for column in signs:
        keys += column
        keys *= _STIR
    return keys


def key_of_two(before: Keys, behind: Keys) -> Keys:
    """Of one word behind another."""
    return before * _STIR_AGAIN + behind


def keys_at(signs: NDArray[np.uint32], starts: Places, sizes: Places) -> Keys:
    """Of the words that stand there; none is empty."""
    keys = key(signs[starts])
    longer, done = np.flatnonzero(sizes > 1), 1
    while len(longer):
        keys[longer] = (keys[longer] + signs[starts[longer] + done]) * _STIR
        done += 1
        longer = longer[sizes[longer] > done]
    return keys


def sizes_of(words: Collection[str]) -> Places:
    return np.fromiter(map(len, words), np.intp, len(words))


def keys_of(words: Collection[str]) -> Keys:
    sizes = sizes_of(words)
    return keys_at(signs_of("".join(words)), sizes.cumsum() - sizes, sizes)


def among(signs: NDArray[np.uint32], sought: Iterable[str]) -> Marks:
    """Which of the characters are one of those."""
    return np.isin(signs, signs_of("".join(sought)))


class Table(Generic[_Value]):
    """A value for each key, and 0 for all others.

    A key lies where its first bits tell, or at the next place that was free. Most places are.
    """

    def __init__(self, keys: Keys, values: NDArray[_Value]) -> None:
        bits = (2 * len(keys)).bit_length() or 1
        self._shift, self._last = np.uint64(_BITS - bits), 2**bits - 1
        self._keys, self._values = np.zeros(2**bits, np.uint64), np.zeros(2**bits, values.dtype)
        for begin in range(0, len(keys), _AT_ONCE):
            self._put(keys[begin : begin + _AT_ONCE], values[begin : begin + _AT_ONCE])

    def _put(self, keys: Keys, values: NDArray[_Value]) -> None:
        at = self._first_places(keys)
        while len(at):
            there = self._keys[at]
            self._keys[at] = np.where(there, there, keys)
            is_placed = self._keys[at] == keys
            self._values[at[is_placed]] = values[is_placed]
            left = np.flatnonzero(~is_placed)
            keys, values, at = keys[left], values[left], at[left] + 1 & self._last

    def __getitem__(self, keys: Keys) -> NDArray[_Value]:
        at = self._first_places(keys)
        there = self._keys[at]
        taken = np.flatnonzero((there != keys) & (there != 0))
        while len(taken):
            at[taken] = further = at[taken] + 1 & self._last
            there = self._keys[further]
            taken = taken[(there != keys[taken]) & (there != 0)]
        return self._values[at]

    def _first_places(self, keys: Keys) -> Places:
        return (keys >> self._shift).view(np.intp)


def table_of(words: Collection[str]) -> Table[np.bool_]:
    """Tells whether a key is that of one of the words."""
    return Table(keys_of(words), np.ones(len(words), np.bool_))


def places_of(words: Table[np.bool_], text: str, *steps: int) -> list[int]:
    """Where the characters that stand so many steps further on make one of the words."""
    signs, room = signs_of(text), max(0, len(text) - steps[-1])
    found = words[key(*(signs[step : step + room] for step in steps))]
    return np.flatnonzero(found).tolist()
