"""What `suspects.py` and `fallen_out.py` suspect, for many stretches at once.

Each function gives all of theirs that may bring enough, and a little more where that is simpler.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cache

import numpy as np

from daibiao.proofreading.language import in_bulk
from daibiao.proofreading.language.homophones import KNOWN, homophones
from daibiao.proofreading.language.lexicon import mixed_up
from daibiao.proofreading.language.neighbours import A_NUMBER, BEGIN, END, often_before
from daibiao.proofreading.language.stretches import PAIR
from daibiao.proofreading.language.word_pairs import STRANGE as STRANGE_WORD
from daibiao.proofreading.searching.tables import (
    Marks,
    Numbers,
    Places,
    Table,
    among,
    each_item,
    key,
    keys_of,
    signs_of,
    sizes_of,
    table_of,
)
from daibiao.proofreading.typos import fallen_out, odd_places, suspects
from daibiao.proofreading.typos.alike import without_one
from daibiao.proofreading.typos.laid_out import LaidOut, Trial
from daibiao.proofreading.typos.likelier import LEAST_GAIN
from daibiao.proofreading.typos.odd_places import Odd
from daibiao.proofreading.typos.often_right import LEFT_ALONE, OFTEN_SEEN
from daibiao.proofreading.typos.weights import Kind
from daibiao.proofreading.words import set_phrases

_INSIDE, _ITS_LAST = 1, 2


def instead(laid: LaidOut) -> tuple[list[Trial], list[Trial]]:
    """Other characters, and other words, where a character fits nowhere near."""
    is_place = laid.joints & np.roll(laid.joints, -1) & (laid.gaps | np.roll(laid.gaps, -1))
    at = np.flatnonzero(is_place & _is_strange(laid))
    is_known = _is_of_a_word(laid, at)
    is_odd = np.minimum(laid.times_seen[at], laid.times_seen[at + 1]) <= odd_places.SELDOM
    words = [
        (start, start + PAIR, right)
        for start in at[(~is_known | is_odd) & (laid.rarity[at] < KNOWN)].tolist()
        for right in homophones(laid.text[start : start + PAIR])
    ]
    return _others(laid, at[~is_known | (laid.signs[at - 1] == ord(A_NUMBER))]), words


def _is_strange(laid: LaidOut) -> Marks:
    return (laid.standing < -suspects.STRANGE) & ~among(laid.signs, suspects.KEPT)


def _is_of_a_word(laid: LaidOut, at: Places) -> Marks:
    around = {step: laid.signs.take(at + step, mode="clip") for step in range(-3, 4)}
    rarities = [
        in_bulk.rarity(*(around[step] for step in range(-ahead, size - ahead)))
        for size in (2, 3, 4)
        for ahead in range(size)
    ]
    least: Numbers = np.min(rarities, axis=0)
    return least < odd_places.COMMON


def _others(laid: LaidOut, places: Places) -> list[Trial]:
    signs, rows = laid.signs, [_may_be_meant(laid.text[at]) for at in places.tolist()]
    sizes, right = sizes_of(rows), signs_of("".join(rows))
    is_often = _often()[key(signs[places - 1].repeat(sizes), right)]
    is_often |= _often()[key(right, signs[places + 1].repeat(sizes))]
    often = is_often.nonzero()[0]
    at, right = places.repeat(sizes)[often], right[often]
    before, behind = signs[at - 1], signs[at + 1]
    now = np.minimum(laid.rarity[at - 1], laid.rarity[at])
    then = np.minimum(in_bulk.rarity(before, right), in_bulk.rarity(right, behind))
    is_better = (then < np.minimum(now, suspects.NOT_TOO_RARE)) | _mixed_up()[key(signs[at], right)]
    for three in ((signs[at - 2], before, right), (right, behind, signs[at + 2])):
        is_better |= (now == STRANGE_WORD) & (in_bulk.rarity(*three) != STRANGE_WORD)
    is_first = among(before, suspects.COUNTED) | ((before == ord(BEGIN)) & (now == STRANGE_WORD))
    is_better |= is_first & (in_bulk.times_seen(before, right) >= OFTEN_SEEN)
    return laid.worth_trying(at[is_better], LEAST_GAIN[Kind.ANOTHER], right[is_better])


@cache
def _may_be_meant(told: str) -> str:
    return "".join(suspects.may_be_meant(told))


@cache
def _often() -> Table[np.bool_]:
    return table_of([before + sign for sign, all_of in often_before().items() for before in all_of])


@cache
def _mixed_up() -> Table[np.bool_]:
    return table_of({told + right for told, usual in mixed_up().items() for right in usual})


def exchanged(laid: LaidOut) -> list[Trial]:
    """Two characters the other way round, whether or not they make a word."""
    is_free = np.roll(laid.joints & ~among(laid.signs, LEFT_ALONE), -1)
    at = np.flatnonzero(is_free & _is_strange(laid))
    return laid.worth_trying(at, LEAST_GAIN[Kind.EXCHANGED], laid.signs[at + 1], laid.signs[at])


def halves(laid: LaidOut) -> Iterator[Trial]:
    """The other half of a word, behind a character or before one."""
    is_rare, before = laid.rarity > fallen_out.A_RARE_WORD, laid.moved(-1)
    is_open = laid.gaps & np.roll(is_rare, 1) & (before != laid.signs)
    is_open &= ~among(before, fallen_out.SHORT_FORMS)
    is_strange = laid.standing < -fallen_out.STRANGE
    # `back` leads from the gap to the character that may be half a word
    for back, known in enumerate(fallen_out.other_halves()):
        gaps = np.flatnonzero(is_open & np.roll(is_rare, PAIR * back))
        for at, which in _fitting(laid, gaps, back):
            half = known[laid.text[at - back]][which]
            if fallen_out.is_lacking(laid.text, at - back, half, is_strange=is_strange[at - back]):
                yield at, at, half[0]


def _fitting(laid: LaidOut, gaps: Places, back: int) -> Iterator[tuple[int, int]]:
    """The gaps, each with the numbers of the halves that are often seen beside both its sides."""
    known = _other_halves(back)
    gaps = gaps[among(laid.signs[gaps - back], known)]
    rows = [known[laid.text[at - back]] for at in gaps.tolist()]
    (numbers, which), right = each_item(sizes_of(rows)), signs_of("".join(rows))
    at = gaps[numbers]
    seen = in_bulk.times_seen(laid.signs[at - 1], right)
    kept = np.flatnonzero(seen >= fallen_out.SELDOM)
    at, which, seen = at[kept], which[kept], seen[kept]
    then = in_bulk.times_seen(right[kept], laid.signs[at])
    fits = (then >= fallen_out.SELDOM) & (seen + then >= fallen_out.OFTEN)
    return zip(at[fits].tolist(), which[fits].tolist(), strict=True)


@cache
def _other_halves(back: int) -> Mapping[str, str]:
    known = fallen_out.other_halves()[back]
    return {sign: "".join(half[0] for half in others) for sign, others in known.items()}


def twice_and_rests(laid: LaidOut) -> Iterator[tuple[str, int, Odd]]:
    """The stretches that have such places, each with where it begins; they are few."""
    signs, following = laid.signs, laid.moved(1)
    number, unit = map(ord, odd_places.UNITS)
    is_twice = (signs == following) | ((signs == unit) & (laid.moved(-1) == number))
    twice = _by_stretch(laid, np.flatnonzero(is_twice).tolist())
    lacks = _rests()[key(signs, following, laid.moved(2))]
    is_rest = (lacks == _INSIDE) | ((lacks == _ITS_LAST) & among(laid.moved(3), END + A_NUMBER))
    rests = _by_stretch(laid, np.flatnonzero(is_rest).tolist())
    for stretch in twice.keys() | rests.keys():
        yield *stretch, odd_places.odd_of(stretch[0], (), twice[stretch], rests[stretch])


def _by_stretch(laid: LaidOut, places: Sequence[int]) -> dict[tuple[str, int], list[int]]:
    found: dict[tuple[str, int], list[int]] = defaultdict(list)
    for at in places:
        stretch = laid.stretch_at(at)
        found[stretch].append(at - stretch[1])
    return found


@cache
def _rests() -> Table[np.uint8]:
    """What a phrase may lack; its last character is missed only where the words end."""
    lacks = {
        told: _ITS_LAST if all(ahead == len(told) for ahead, _ in missing) else _INSIDE
        for told, missing in without_one().items()
    } | dict.fromkeys(set_phrases(), _INSIDE)
    return Table(keys_of(lacks), np.fromiter(lacks.values(), np.uint8))
