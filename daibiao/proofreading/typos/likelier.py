"""Which small change would make a stretch of text far likelier: 视差 is 视察, 师教 is 教师.

`suspects.py` tells what may have been meant. The characters around it are asked first, which is
quick; then every reading of the stretch as words (`readings.py`), with the weights that slips of
other hands and clean texts have taught.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from math import log1p

from daibiao.proofreading.language.homophones import of_reports, sound_the_same
from daibiao.proofreading.language.lexicon import is_often_mixed_up, mixed_up, printed_likeness
from daibiao.proofreading.language.readings import reading
from daibiao.proofreading.language.stretches import all_likely, gain, gain_inside, likely
from daibiao.proofreading.language.word_pairs import STRANGE, rarity_of_words
from daibiao.proofreading.typos.alike import fixed
from daibiao.proofreading.typos.odd_places import Odd
from daibiao.proofreading.typos.often_right import (
    is_a_childs_word,
    is_misheard_measure,
    is_never_doubled,
    is_synonym,
    lacks_nothing,
    may_be_right,
)
from daibiao.proofreading.typos.other_words import other_words
from daibiao.proofreading.typos.set_phrases import lost
from daibiao.proofreading.typos.suspects import candidates
from daibiao.proofreading.typos.weights import WEIGHTS, Kind

SURELY, LONGEST_WORD = 3.0, 4
# what it must bring to the characters before the words are asked
LEAST_GAIN = {
    Kind.ANOTHER: 3.5,
    Kind.EXCHANGED: 6.0,
    Kind.WORD: 5.0,
    Kind.TWICE: -9.0,
    Kind.FALLEN_OUT: 1.0,
}
LEAST_AS_WORDS = 2.0
SURELY_LACKING = 8.0
SURE = 1.6  # what it must bring where such a place is often right
# what it must bring anywhere: below that clean texts have as many of them as spoilt ones
LEAST_SCORE = {
    Kind.ANOTHER: 2.3,
    Kind.EXCHANGED: 5.8,
    Kind.WORD: 2.5,
    Kind.TWICE: 1.4,
    Kind.FALLEN_OUT: 2.7,
}
LEAST_BY_SOUND, LEAST_ALONE, HALF_ALIKE = 4.8, 9.0, 0.5
# what a change brings as words, and as characters
Gains = tuple[float, float]


@dataclass(frozen=True, order=True)
class Change:
    """`run[start:end]` was most likely meant to be `right`."""

    score: float
    start: int
    end: int
    right: str


def changes(whole: str, odd: Odd) -> list[Change]:
    """The likeliest first; `whole` is a stretch from `^` to `$`, with every number as 0."""
    found = []
    for kind, start, end, right in suspected(whole, odd):
        if score := sure_score(whole, kind, (start, end, right)):
            found.append(Change(score, start - 1, end - 1, right))
    if odd.joints:
        others, missing = other_words(whole[1:-1], odd.joints), lost(whole, odd.rests)
        found += [
            Change(score, at, at + 2, right)
            for score, at, right in others
            if score > LEAST_SCORE[Kind.WORD]
        ]
        found += [
            Change(score, at - 1, at - 1, right)
            for score, at, right in missing
            if score > LEAST_SCORE[Kind.FALLEN_OUT]
        ]
    return sorted(found, reverse=True)


def sure_score(
    whole: str, kind: Kind, change: tuple[int, int, str], gains: Gains | None = None
) -> float:
    """How sure a change is; 0 where that is not enough. `gains` are told where they are known."""
    start, _, right = change
    if kind == Kind.TWICE and is_a_childs_word(whole, start):
        return 0.0
    if kind == Kind.FALLEN_OUT and lacks_nothing(whole, start):
        return 0.0
    score = _score(whole, kind, change, gains)
    if score <= 0:
        return 0.0
    least = _least(whole[start], right) if kind == Kind.ANOTHER else LEAST_SCORE[kind]
    return score if score > max(least, SURE if may_be_right(whole, kind, start) else 0) else 0.0


def _least(told: str, right: str) -> float:
    """What one character for another must bring: most slips have something to tell them by."""
    sounds, looks, is_usual = _likeness(told, right)
    if is_usual or looks > HALF_ALIKE:
        return LEAST_SCORE[Kind.ANOTHER]
    return LEAST_BY_SOUND if sounds else LEAST_ALONE


def suspected(whole: str, odd: Odd) -> Iterator[tuple[Kind, int, int, str]]:
    """The changes that the characters around them speak for."""
    now: dict[tuple[int, int], float] = {}
    for kind, start, end, right in candidates(whole, odd):
        if (start, end) not in now:
            first = max(0, start - 2)
            now[start, end] = -all_likely(whole[first : end + 2], start - first)
        if _gains(whole, (start, end, right), now[start, end] - LEAST_GAIN[kind]):
            yield kind, start, end, right


def _score(whole: str, kind: Kind, change: tuple[int, int, str], gains: Gains | None) -> float:
    start, end, right = change
    if kind == Kind.TWICE and is_never_doubled(whole, start):
        return SURE + 1
    if kind == Kind.ANOTHER:
        if is_misheard_measure(whole, start, right):
            return SURE + 1
        if is_synonym(whole, start, right):
            return 0.0
    if len(right) == end - start and _is_fixed(whole, start):
        return 0.0  # 明厨亮灶 is right as it stands
    features = weighed(whole, start, end, right, gains)
    if features is None:
        return 0.0
    *weights, least = WEIGHTS[kind]
    score = sum(map(float.__mul__, weights, features)) - least
    is_lacking = kind == Kind.FALLEN_OUT and features[0] > SURELY_LACKING
    return max(score, SURE) + 1 if is_lacking else score


def weighed(
    whole: str, start: int, end: int, right: str, gains: Gains | None = None
) -> tuple[float, ...] | None:
    """What speaks for a change, in the order of the weights; None where no word asks for it."""
    as_words = (
        gains[0] if gains else reading(whole[1:-1]).gain(start - 1, end - 1, right, LEAST_AS_WORDS)
    )
    if as_words < LEAST_AS_WORDS:
        return None
    meant = whole[:start] + right + whole[end:]
    is_another = len(right) == end - start == 1
    is_usual = is_another and right in mixed_up().get(whole[start], "")
    likelier = gains[1] if gains else gain_inside(whole, start, end, right)
    return (
        as_words,
        as_words**0.5,
        min(as_words, likelier),
        likelier,
        float(is_usual or (start == end and _is_fixed(meant, start))),
        *(_likeness(whole[start], right) if is_another else ()),
        *((_alone(whole, start, right),) if start == end else ()),
    )


def _alone(whole: str, at: int, right: str) -> float:
    """How often reports use the character by itself that lacks the other half: 乡 for 乡镇."""
    known, before, behind = rarity_of_words(), whole[at - 1], whole[at]
    ends, begins = (known.get(word, STRANGE) for word in (before + right, right + behind))
    return log1p(of_reports().get(before if ends < begins else behind, 0))


def _likeness(told: str, right: str) -> tuple[float, float, float]:
    """Of two characters: to the ear, to the eye, and for the hand that mixes them up."""
    return (
        float(sound_the_same(told, right)),
        printed_likeness(told, right),
        float(is_often_mixed_up(told, right)),
    )


def is_likelier(text: str, start: int, end: int, right: str) -> bool:
    """Whether what stands around it speaks for `right`, too."""
    return gain(text, start, end, right) > SURELY


def _is_fixed(meant: str, at: int) -> bool:
    """Whether the character belongs to a fixed phrase."""
    begins = range(max(1, at - LONGEST_WORD + 1), at + 1)
    return any(meant[begin : begin + LONGEST_WORD] in fixed() for begin in begins)


def _gains(whole: str, change: tuple[int, int, str], left: float) -> bool:
    """Whether the characters from there on are less unlikely than that with the change."""
    start, end, right = change
    first = max(0, start - 2)
    text = whole[first:start] + right + whole[end : end + 2]
    for at in range(start - first, len(text)):
        left += likely(text[at - 2 : at + 1] if at > 1 else text[: at + 1])
        if left <= 0:  # what follows makes it less likely still
            return False
    return True
