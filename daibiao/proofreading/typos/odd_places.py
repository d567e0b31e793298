"""Where characters follow one another strangely: where nobody has seen three of them together.

All stretches of a text are looked at in one pass, laid end to end; few have anything odd.
"""

from __future__ import annotations

from bisect import bisect
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import accumulate, pairwise, repeat
from operator import add, contains, eq
from typing import AnyStr, NamedTuple

from daibiao.proofreading.language.neighbours import A_NUMBER, BEGIN, side_by_side, times_seen
from daibiao.proofreading.language.word_pairs import STRANGE, rarity_of_words
from daibiao.proofreading.typos.alike import without_one
from daibiao.proofreading.words import set_phrases

COMMON, SELDOM = 12.0, 3
USUAL = 8  # of the powers of two that `times_seen` tells: a pair that nobody wonders at
_NEITHER, _ONE = b"\0\0", b"\1"
UNITS = f"{A_NUMBER}公"


class Odd(NamedTuple):
    """`places` are characters that fit nowhere near, `twice` those that stand twice; between those
    of `gaps` and the ones before something may have fallen out. `joints` are all characters that
    nobody has heard behind the two before them, nor the one before between both. Three characters
    that begin at one of `rests` may be what is left of a phrase.
    """

    places: Sequence[int] = ()
    twice: Sequence[int] = ()
    gaps: Sequence[int] = ()
    joints: Sequence[int] = ()
    rests: Sequence[int] = ()


@lru_cache(2_000)
def odd_places(whole: str) -> Odd:
    """Those of one stretch, from its `^` to its `$`."""
    return next((odd for _, odd in all_odd_places([whole])), Odd())


def all_odd_places(wholes: Iterable[str]) -> Iterator[tuple[str, Odd]]:
    """The stretches that have any, each with its own."""
    wholes = [*wholes]
    if not wholes:
        return
    text = "".join(wholes)
    pairs = [*map(add, text, text[1:])]
    rows = map(side_by_side().get, pairs, repeat(""))
    heard = b"\0%b\0" % bytes(map(contains, rows, text[2:]))
    twice = {*_all(bytes(map(eq, text, text[1:])), _ONE, 0), *_all(text, UNITS, 1)}
    threes = [*map(add, pairs, text[2:])]
    left = (bytes(map(known.__contains__, threes)) for known in (without_one(), set_phrases()))
    rests = {at for found in left for at in _all(found, _ONE, 0)}
    begins = [0, *accumulate(map(len, wholes))]
    joints = [at for at in _all(heard, _NEITHER, 1) if text[at] != BEGIN]
    found = [_by_whole(begins, places) for places in (joints, twice, rests)]
    for number in sorted({*found[0], *found[1], *found[2]}):
        yield wholes[number], odd_of(wholes[number], *(here.get(number, []) for here in found))


def _by_whole(begins: Sequence[int], places: Iterable[int]) -> Mapping[int, list[int]]:
    """The places by the number of their stretch, each counted from its beginning."""
    told: dict[int, list[int]] = {}
    for at in places:
        number = bisect(begins, at) - 1
        told.setdefault(number, []).append(at - begins[number])
    return told


def _all(text: AnyStr, sought: AnyStr, ahead: int) -> Iterator[int]:
    at = text.find(sought)
    while at >= 0:
        yield at + ahead
        at = text.find(sought, at + 1)


def odd_of(whole: str, joints: Sequence[int], twice: Sequence[int], rests: Sequence[int]) -> Odd:
    last = len(whole) - 1
    gaps = [at for at in joints if at == last or times_seen(whole[at - 1], whole[at]) < USUAL]
    doubled = {at for place in twice for at in (place, place + 1) if 0 < at < last}
    places = [
        at
        for at, following in pairwise(joints)
        if following == at + 1 and (at in gaps or following in gaps) and at not in doubled
    ]
    return Odd(places, [*doubled], gaps, joints, rests)


def is_odd(whole: str, at: int) -> bool:
    """Whether it is hardly ever seen beside one of its neighbours."""
    told = whole[at]
    return times_seen(whole[at - 1], told) <= SELDOM or times_seen(told, whole[at + 1]) <= SELDOM


def is_of_a_word(whole: str, at: int) -> bool:
    """Whether it belongs to a common word."""
    two, three = max(0, at - 2), max(0, at - 3)
    return any(
        map(
            is_common,
            (
                whole[at : at + 2],
                whole[at - 1 : at + 1],
                whole[at : at + 3],
                whole[at - 1 : at + 2],
                whole[two : at + 1],
                whole[at : at + 4],
                whole[at - 1 : at + 3],
                whole[two : at + 2],
                whole[three : at + 1],
            ),
        )
    )


def is_common(word: str) -> bool:
    """Of two characters and more."""
    return rarity_of_words().get(word, STRANGE) < COMMON
