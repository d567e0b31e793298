"""What `stretches.py` and `readings.py` tell of one stretch, for thousands at once.

The numbers are the same but for rounding. Making the tables takes as long as weighing some twenty
pages one by one, so they serve long texts only.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from itertools import pairwise
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from daibiao.proofreading.language import neighbours, word_pairs
from daibiao.proofreading.language.readings import LONGEST
from daibiao.proofreading.language.stretches import PAIR
from daibiao.proofreading.searching.tables import (
    Keys,
    Marks,
    Numbers,
    Places,
    Table,
    each_item,
    key,
    key_of_two,
    keys_at,
    keys_of,
    longer_key,
    signs_of,
    sizes_of,
)

Signs = NDArray[np.uint32]
_ASCII = 128
_AT_ONCE = 5_000  # rows: all together would take a hundred megabytes on the way


def _by_letter(values: Mapping[str, float]) -> Numbers:
    """The values by the number of their letter; 0 for all else."""
    return np.array([values.get(chr(number), 0) for number in range(_ASCII)], np.float64)


_TIMES, _TOTAL = _by_letter(neighbours.TIMES), _by_letter(neighbours.TOTAL)
_COST = _by_letter(word_pairs.LETTERS)
_POWER = _by_letter({letter: at for at, letter in enumerate(neighbours.POWERS, 1)})
_IS_LETTER = _by_letter(dict.fromkeys(word_pairs.LETTERS, 1)) > 0


class Together(NamedTuple):
    """Of three characters: `times_seen` is of the last two, `is_heard` of all."""

    likely: Numbers
    times_seen: Numbers
    is_heard: Marks


class _Rows:
    """A list whose rows begin with letters of their own; then come words, each with its letter."""

    def __init__(self, rows: Mapping[str, str]) -> None:
        heads, told = keys_of(rows), [*rows.values()]
        # the numbers of the rows count from 1 on: 0 is the row of what has none
        self.number = Table(heads, np.arange(1, len(rows) + 1, dtype=np.int32))
        parts = (
            _read(heads[begin : begin + _AT_ONCE], told[begin : begin + _AT_ONCE])
            for begin in range(0, len(told), _AT_ONCE)
        )
        sizes, first, second, pairs, letters = map(np.concatenate, zip(*parts, strict=True))
        self.size, self.first, self.second = (
            np.insert(own, 0, 0) for own in (sizes, first, second)
        )
        self._letters: Table[np.uint8] = Table(pairs, letters)

    def letter(self, head: Keys, word: Keys) -> NDArray[np.uint8]:
        """That of the word in the row of `head`; 0 where it does not stand there."""
        return self._letters[key_of_two(head, word)]


def _read(heads: Keys, rows: Sequence[str]) -> tuple[Places, Signs, Signs, Keys, NDArray[np.uint8]]:
    """Of each row its size and its first two signs; of each word in them its key and its letter."""
    signs, sizes = signs_of("".join(rows)), sizes_of(rows)
    begins = sizes.cumsum() - sizes
    letters = np.flatnonzero(_IS_LETTER.take(signs, mode="clip"))
    between = np.diff(letters) - 1
    ends, between = letters[1:][between > 0], between[between > 0]
    owners = heads.repeat(np.diff(ends.searchsorted(begins), append=len(ends)))
    pairs = key_of_two(owners, keys_at(signs, ends - between, between))
    second = signs.take(begins + 1, mode="clip")
    return sizes, signs[begins], second, pairs, signs[ends].astype(np.uint8)


@cache
def _characters() -> _Rows:
    return _Rows(neighbours.side_by_side())


@cache
def _words() -> _Rows:
    return _Rows(word_pairs.seen_beside())


def times_seen(before: Signs, signs: Signs) -> Numbers:
    """As `neighbours.times_seen`."""
    return _POWER[_characters().letter(key(before), key(signs))]


def rarity(*signs: Signs) -> Numbers:
    """As `word_pairs.rarity_of_words`; `STRANGE` for what is no word."""
    return _rarity(_words().number[key(*signs)])


def _rarity(numbers: NDArray[np.int32]) -> Numbers:
    return _rarities().take(numbers)


@cache
def _rarities() -> Numbers:
    """By the number of the row."""
    return np.append(word_pairs.STRANGE, _COST[_words().first[1:]])


def likely(first: Signs, second: Signs, third: Signs) -> Numbers:
    """As `stretches.likely`."""
    return seen_together(first, second, third).likely


def seen_together(first: Signs, second: Signs, third: Signs) -> Together:
    rows, sign = _characters(), key(third)
    share, letters = _alone().take(third, mode="clip"), []
    kinds_of, all_of = _kinds_and_all()
    one, two = key(second), key(first, second)
    for before, number in (
        (one, _rows_of_one().take(second, mode="clip")),
        (two, rows.number[two]),
    ):
        letters.append(rows.letter(before, sign))
        share = (_TIMES.take(letters[-1]) + kinds_of.take(number) * share) / all_of.take(number)
    return Together(np.log(share), _POWER.take(letters[0]), letters[1] > 0)


@cache
def _rows_of_one() -> NDArray[np.int32]:
    """The number of the row of each character; the last stands for all beyond."""
    last = max(sign for sign in neighbours.side_by_side() if len(sign) == 1)
    return _characters().number[key(np.arange(ord(last) + 2, dtype=np.uint32))]


@cache
def _kinds_and_all() -> tuple[Numbers, Numbers]:
    """Of each row how many characters it has, and that with how often they were seen; where there
    is no row both are 1, which leaves a share as it is.
    """
    rows = _characters()
    kinds = np.append(1.0, rows.size[1:] >> 1)
    return kinds, _TOTAL[rows.first] + kinds


@cache
def _alone() -> Numbers:
    """How common each character is; the last stands for all beyond."""
    alone = neighbours.alone()
    signs = signs_of("".join(alone))
    shares = np.full(int(signs.max()) + 2, neighbours.never_seen())
    shares[signs] = [*alone.values()]
    return shares


def all_likely(texts: Sequence[str]) -> Numbers:
    """As `stretches.all_likely`, of each from its third character on."""
    signs, (numbers, steps) = signs_of("".join(texts)), each_item(sizes_of(texts))
    at = np.flatnonzero(steps >= PAIR)
    each = likely(signs[at - 2], signs[at - 1], signs[at])
    return np.bincount(numbers[at], each, len(texts)).astype(np.float64)


def costs(wholes: Sequence[str]) -> Numbers:
    """What the likeliest reading as words costs, of each stretch from its `^` to its `$`."""
    rows, (_, steps) = _words(), each_item(sizes_of(wholes))
    starts, sizes, keys, numbers = _all_words(signs_of("".join(wholes)))
    # each word with each that begins where it ends
    begun = np.full((len(steps) + 1, LONGEST), -1)
    begun[starts, sizes - 1] = np.arange(len(starts))
    begun[:-1][steps == 0] = -1
    in_turn = steps[starts].astype(np.uint16).argsort(kind="stable")
    following = begun.take((starts + sizes)[in_turn], axis=0)
    pairs = (following.ravel() >= 0).nonzero()[0]
    before, behind = in_turn[pairs // LONGEST], following.take(pairs)
    shift = np.where(numbers > 0, _COST.take(rows.second[numbers]) + word_pairs.LEAST_SHIFT, 0)
    letters = rows.letter(keys[before], keys[behind])
    cost = np.where(letters > 0, _COST[letters], _rarity(numbers)[behind] + shift[before])
    # all stretches advance together, character by character
    spent: Numbers = np.where(steps[starts] == 0, 0, np.inf)
    turns = steps[starts[before]].searchsorted(np.arange(steps.max(initial=0) + 1))
    for begin, end in pairwise(turns):
        np.minimum.at(spent, behind[begin:end], spent[before[begin:end]] + cost[begin:end])
    ends: Places = sizes_of(wholes).cumsum() - 1
    return spent[ends]


def _all_words(signs: Signs) -> tuple[Places, Places, Keys, NDArray[np.int32]]:
    """Start, size, key and row: first of every character, then of the longer words."""
    found, keys = [], key(signs)
    for size in range(1, LONGEST + 1):
        if size > 1:
            keys = longer_key(keys[:-1], signs[size - 1 :])
        numbers = _words().number[keys]
        starts = (numbers > 0).nonzero()[0] if size > 1 else np.arange(len(signs))
        found.append((starts, np.full(len(starts), size), keys[starts], numbers[starts]))
    starts, sizes, keys, numbers = map(np.concatenate, zip(*found, strict=True))
    return starts, sizes, keys, numbers
