"""How likely one word follows another, as people write on the web and in reports.

`words/word_pairs.txt` says behind each word how rare it is, how much rarer a word is behind it that
was never seen there, and those that were, each with its letter: the logarithm of its share.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache, lru_cache
from operator import itemgetter
from string import ascii_letters

from daibiao.proofreading.words import by_first

BEGIN, END = "^", "$"
STEP = 0.4  # from one letter to the next
STRANGE = 19.0  # a character that is no word
LETTERS = {letter: number * STEP for number, letter in enumerate(ascii_letters)}
_PAIR, _TOO_RARE = 2, 12.5
# a word may make those behind it likelier, too
LEAST_SHIFT = -ascii_letters.index("N") * STEP / 2


@cache
def seen_beside() -> Mapping[str, str]:
    """Behind each word two letters of its own, then those that were seen there."""
    return by_first("word_pairs")


@cache
def rarity_of_words() -> Mapping[str, float]:
    """-ln of the share of each word."""
    told = seen_beside()
    return dict(zip(told, map(LETTERS.__getitem__, map(itemgetter(0), told.values())), strict=True))


@cache
def pairs() -> Sequence[tuple[str, float]]:
    """The words of two characters that are not too rare, each with how rare it is."""
    known = rarity_of_words().items()
    return [(word, rare) for word, rare in known if rare < _TOO_RARE and len(word) == _PAIR]


@lru_cache(50_000)
def followers(word: str) -> tuple[float, str]:
    """What a word costs more that was never seen behind it, and the row of those seen."""
    told = seen_beside().get(word, "")
    return (LETTERS[told[1]] + LEAST_SHIFT if told else 0.0), told


def cost_behind(row: str, word: str) -> float | None:
    """What a word costs that stands in the row of another, as a whole, between two letters."""
    at = row.find(word, 2)
    while at > 0:
        cost = LETTERS.get(row[at + len(word)])
        if cost is not None and row[at - 1] in LETTERS:
            return cost
        at = row.find(word, at + 1)
    return None
