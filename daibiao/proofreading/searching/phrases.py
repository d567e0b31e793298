"""Where one of many phrases stands with exactly one character changed, for all places at once."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from daibiao.proofreading.searching.tables import (
    Keys,
    Places,
    Table,
    each_item,
    key,
    longer_key,
    signs_of,
    sizes_of,
)

_FOUR = 4
# three of the four characters at its beginning or at its end are right: ABC, AB·D or A·CD
_SHAPES = ((0, 1, 2), (0, 1, 3), (0, 2, 3))


class Phrases:
    """Each has four characters or more."""

    def __init__(self, phrases: Sequence[str]) -> None:
        self._phrases, self._sizes = phrases, sizes_of(phrases)
        self._signs, self._begins = signs_of("".join(phrases)), self._sizes.cumsum() - self._sizes
        first, last = np.zeros_like(self._sizes), self._sizes - _FOUR
        told = ((0, first), (0, last + 1), (1, first), (2, last))
        keys = np.concatenate([_three(self._signs, self._begins + at, n) for n, at in told])
        order = keys.argsort(kind="stable")
        # those that share their three characters stand together; 0 is the row of all others
        self._numbers = order % len(phrases)
        self._ahead = np.concatenate([at for _, at in told])[order]
        threes, firsts, many = np.unique(keys[order], return_index=True, return_counts=True)
        self._first, self._many = np.append(0, firsts), np.append(0, many)
        self._rows = Table(threes, np.arange(1, len(threes) + 1, dtype=np.int32))

    def but_for_one(self, text: str) -> Iterator[tuple[int, str]]:
        """Where each begins; some come twice."""
        signs, size = signs_of(text + "\0" * _FOUR), len(text)
        everywhere = np.arange(size)
        rows = self._rows[
            np.concatenate([_three(signs, everywhere, n) for n in range(len(_SHAPES))])
        ]
        met = (rows > 0).nonzero()[0]
        owners, steps = each_item(self._many[rows[met]])
        which = self._first[rows[met]][owners] + steps
        starts, numbers = met[owners] % size - self._ahead[which], self._numbers[which]
        fits = (starts >= 0) & (starts + self._sizes[numbers] <= size)
        starts, numbers = starts[fits], numbers[fits]
        owners, steps = each_item(self._sizes[numbers])
        differs = (
            signs[starts[owners] + steps] != self._signs[self._begins[numbers][owners] + steps]
        )
        is_near = np.bincount(owners[differs], minlength=len(starts)) == 1
        phrases = map(self._phrases.__getitem__, numbers[is_near].tolist())
        return zip(starts[is_near].tolist(), phrases, strict=True)


def _three(signs: NDArray[np.uint32], starts: Places, shape: int) -> Keys:
    """The same three in another shape have another key."""
    keys = key(*(signs.take(starts + step) for step in _SHAPES[shape]))
    return longer_key(keys, np.array([shape], np.uint32))
