"""Where each character of a text stands, and each two that stand together."""

from __future__ import annotations

from collections.abc import Iterable
from operator import add

import numpy as np
from numpy.typing import NDArray

from daibiao.proofreading.searching.tables import Places, signs_of

PAIR = 2


class Pairs:
    """`rows` numbers the characters and the pairs; `places` has those of one row after the other,
    and `begins` where the places of each begin there.
    """

    def __init__(self, text: str) -> None:
        signs = signs_of(text)
        # numbers of two bytes are sorted many times more quickly
        small = signs.astype(np.min_scalar_type(signs.max(initial=0)))
        by_sign = small.argsort(kind="stable")
        ahead = by_sign[by_sign > 0] - 1
        by_pair = ahead[small[ahead].argsort(kind="stable")]
        ones = _where_it_changes(small[by_sign])
        twos = _where_it_changes(small[by_pair], small[by_pair + 1])
        self.places: Places = np.concatenate((by_sign, by_pair))
        self.begins = np.concatenate((ones, twos + len(text), [len(self.places)])).data
        first, second = (_text(signs[by_pair[twos] + step]) for step in range(PAIR))
        self.alphabet = _text(signs[by_sign[ones]])
        held = [*self.alphabet, *map(add, first, second)]
        self.rows = dict(zip(held, range(len(held)), strict=True))

    def places_with(self, told: str) -> list[int]:
        """Of a character or a pair, in their order."""
        return sorted(self.places_of((told,)).tolist()) if told in self.rows else []

    def places_of(self, held: Iterable[str]) -> Places:
        """Of some that the text holds, in no order."""
        rows, begins = map(self.rows.__getitem__, held), self.begins
        return np.concatenate([self.places[begins[row] : begins[row + 1]] for row in rows])


def _where_it_changes(*columns: NDArray[np.uint32]) -> Places:
    is_first = np.zeros(len(columns[0]), np.bool_)
    is_first[:1] = True
    for column in columns:
        is_first[1:] |= column[1:] != column[:-1]
    return is_first.nonzero()[0]


def _text(signs: NDArray[np.uint32]) -> str:
    return signs.tobytes().decode("utf-32-le", "surrogatepass")
