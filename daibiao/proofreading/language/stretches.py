"""How likely characters follow one another."""

from __future__ import annotations

import math
from functools import lru_cache

from daibiao.proofreading.language.neighbours import BEGIN, END, as_numbers, share
from daibiao.proofreading.searching.when_used import when_used

PAIR = 2
_NO_SIGN = when_used("[^\u4e00-\u9fff0]")


def all_likely(text: str, begin: int) -> float:
    told = 0.0
    for at in range(begin, len(text)):
        told += likely(text[at - 2 : at + 1] if at > 1 else text[: at + 1])
    return told


def gain(text: str, start: int, end: int, right: str) -> float:
    """How much likelier a text becomes around the place if `right` stands there."""
    before, behind = (as_numbers(t) for t in (text[max(0, start - 6) : start], text[end : end + 6]))
    head = _NO_SIGN.split(f"{BEGIN}{before}")[-1][-2:] or BEGIN
    tail = _NO_SIGN.split(f"{behind}{END}")[0][:2] or END
    told, meant = (
        all_likely(f"{head}{words}{tail}", len(head)) for words in (text[start:end], right)
    )
    return meant - told


def gain_inside(whole: str, start: int, end: int, right: str) -> float:
    """The same in a stretch from its `^` to its `$`, with every number as 0."""
    first = max(0, start - PAIR)
    head, tail, ahead = whole[first:start], whole[end : end + PAIR], start - first
    return all_likely(head + right + tail, ahead) - all_likely(
        head + whole[start:end] + tail, ahead
    )


@lru_cache(200_000)
def likely(three: str) -> float:
    return math.log(share(three[:-1], three[-1]))


def standing(whole: str, at: int) -> float:
    """How likely the character here is behind the two before it, and the next one behind it."""
    following = likely(whole[at - 1 : at + 2] if at else whole[:2]) if at + 1 < len(whole) else 0.0
    return likely(whole[at - 2 : at + 1] if at > 1 else whole[: at + 1]) + following
