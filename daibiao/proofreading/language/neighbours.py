"""How well characters stand side by side, from what people, newspapers and reports write.

`words/side_by_side.txt` says behind each character, or two, how often they were seen, then which
others follow, each with the logarithm of how often; `^` and `$` are the ends of a stretch, 0 is
any number.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import cache, lru_cache
from math import log
from string import ascii_letters, ascii_lowercase

from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import by_first

BEGIN, END = "^", "$"
A_NUMBER = "0"
ALL = "_"
POWERS, TOTALS = ascii_lowercase, ascii_letters
_NUMBER = when_used(r"\d[\d.,]*")
_RARELY, _MIDDLE = 0.6, 1.4
_UNSEEN = 0.1
OFTEN = 6
_WITH_MANY = re.compile(f"(.)[{POWERS[OFTEN - 1]}-z]")
_NEVER = ord(POWERS[0]) - 1
TIMES = {sign: _MIDDLE * 2**power if power else _RARELY for power, sign in enumerate(POWERS)}
TOTAL = {sign: 2 ** (half / 2) for half, sign in enumerate(TOTALS)}


@cache
def side_by_side() -> Mapping[str, str]:
    return by_first("side_by_side")


@cache
def _next_to_one() -> Mapping[str, str]:
    """What stands behind single characters: they are asked about most, and few."""
    return {before: row for before, row in side_by_side().items() if len(before) == 1}


def as_numbers(text: str) -> str:
    """Every number as one 0: 12份 stands where 3份 does."""
    return _NUMBER.sub(A_NUMBER, text)


def times_seen(before: str, character: str) -> int:
    """The logarithm of how often, from 1 on; 0 where never."""
    told = _next_to_one().get(before, "")
    at = told.find(character, 1)
    return ord(told[at + 1]) - _NEVER if at > 0 else 0


@cache
def often_behind(before: str) -> frozenset[str]:
    """The characters of which `times_seen` says `OFTEN` and more."""
    return frozenset(_WITH_MANY.findall(side_by_side().get(before, ""), 1))


@cache
def often_before() -> Mapping[str, frozenset[str]]:
    """For each character those that it is `often_behind`."""
    told: dict[str, list[str]] = defaultdict(list)
    for before, row in _next_to_one().items():
        for character in _WITH_MANY.findall(row, 1):
            told[character].append(before)
    return {character: frozenset(others) for character, others in told.items()}


def share(before: str, character: str) -> float:
    """How likely the character is behind `before`, from nearer and farther contexts together."""
    table = side_by_side()
    told = table.get(before) if len(before) > 1 else None
    if told is None:
        return _next_to(before[-1:], character)
    at = told.find(character, 1)
    seen = TIMES[told[at + 1]] if at > 0 else 0.0
    kinds = len(told) >> 1
    return (seen + kinds * _next_to(before[-1], character)) / (TOTAL[told[0]] + kinds)


# what stands around numbers is much the same everywhere
_known_share = lru_cache(20_000)(share)


@lru_cache(200_000)
def _next_to(before: str, character: str) -> float:
    """From the character before alone, or from how common it is."""
    common = alone().get(character, never_seen())
    told = _next_to_one().get(before)
    if told is None:
        return common
    at = told.find(character, 1)
    seen = TIMES[told[at + 1]] if at > 0 else 0.0
    kinds = len(told) >> 1
    return (seen + kinds * common) / (TOTAL[told[0]] + kinds)


@cache
def alone() -> Mapping[str, float]:
    """How common each character is."""
    every = side_by_side()[ALL]
    total = TOTAL[every[0]]
    return {
        sign: (TIMES[power] + _UNSEEN) / total
        for sign, power in zip(every[1::2], every[2::2], strict=True)
    }


@cache
def never_seen() -> float:
    return _UNSEEN / TOTAL[side_by_side()[ALL][0]]


def likelier_with(text: str, start: int, end: int, others: Iterable[str], reach: int = 2) -> float:
    """How much likelier one of `others` is at `start:end` than nothing, as a logarithm.

    It is told by the two signs before, and so many behind as `reach` says.
    """
    pause, head = _signs(text[max(0, start - 2) : start], BEGIN).rpartition(BEGIN)[1:]
    head = pause + head or BEGIN
    tail = "".join(_signs(text[end : end + reach], END).partition(END)[:2]) or END
    return log(sum(_likelihood(head, other + tail) for other in others) / _likelihood(head, tail))


def _signs(words: str, pause: str) -> str:
    if words.isalpha():
        return words
    return "".join([sign if sign.isalnum() else pause for sign in as_numbers(words)])


def _likelihood(head: str, rest: str) -> float:
    before, likelihood = head[-2:], 1.0
    for character in rest:
        likelihood *= _known_share(before, character)
        before = before[-1] + character
    return likelihood
