"""How likely a stretch of characters is, read as words that follow one another, and how much
likelier it becomes with another word in it.

Every reading is weighed at once: `ahead` has the cheapest way to each word's end, `behind` what
follows each word at least.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from functools import cached_property, lru_cache

from daibiao.proofreading.language.word_pairs import (
    BEGIN,
    END,
    STRANGE,
    cost_behind,
    followers,
    rarity_of_words,
)

LONGEST = 4
Costs = dict[str, float]


@lru_cache(100_000)
def _step(before: str, word: str) -> float:
    """What a word costs behind another."""
    shift, seen = followers(before)
    cost = cost_behind(seen, word)
    return rarity_of_words().get(word, STRANGE) + shift if cost is None else cost


def _cheapest(ahead: Costs, word: str) -> float:
    """The least that it costs up to the end of `word`."""
    least = math.inf
    for before, spent in ahead.items():
        if (cost := spent + _step(before, word)) < least:
            least = cost
    return least


def _left(word: str, behind: Costs) -> float:
    """The least that follows `word`."""
    return min([more + _step(word, after) for after, more in behind.items()], default=math.inf)


class Reading:
    """`ahead` is read as far as somebody asked, `behind` where a change may be worth it."""

    def __init__(self, run: str) -> None:
        self.run = run
        self.ahead: list[Costs] = [{} for _ in range(len(run) + 1)]
        self.ahead[0][BEGIN] = 0.0
        self._starts: list[list[str]] = []

    def gain(self, start: int, end: int, right: str, least: float = -math.inf) -> float:
        """How much likelier the run becomes with `right` from `start` to `end`; where that is less
        than `least`, perhaps something between.
        """
        self._read(end)
        ends = [*self._up_to(start, end, right)]
        most = max((self._most(at, words) for at, words in ends), default=-math.inf)
        if most < least:
            return most
        behind = self._behind
        return self._cost - min(
            spent + _left(word, behind[at]) for at, words in ends for word, spent in words.items()
        )

    def _read(self, until: int) -> None:
        """All words that begin up to here."""
        run, ahead, known = self.run, self.ahead, rarity_of_words()
        for at in range(len(self._starts), min(until + 1, len(run))):
            longer = (run[at:end] for end in range(at + 2, min(at + LONGEST, len(run)) + 1))
            words = [run[at], *(word for word in longer if word in known)]
            self._starts.append(words)
            before = ahead[at]
            for word in words:
                ahead[at + len(word)][word] = _cheapest(before, word)

    def _up_to(self, start: int, end: int, right: str) -> Iterator[tuple[int, Costs]]:
        """The words that end with the change, or behind it, by where the run goes on."""
        run, known = self.run[:start] + right + self.run[end:], rarity_of_words()
        stop, shift = start + len(right), end - start - len(right)
        new: list[Costs] = [{} for _ in range(len(run) + 1)]
        if not right:  # words may meet where something was cut out
            new[start].update(self.ahead[start])
        for at in range(max(0, start - LONGEST + 1), max(stop, start)):
            ahead = self.ahead[at] if at <= start else new[at]
            if not ahead:
                continue
            for until in range(max(at, start) + 1, min(at + LONGEST, len(run)) + 1):
                word = run[at:until]
                if until == at + 1 or word in known:
                    new[until][word] = _cheapest(ahead, word)
        for at in range(stop, min(stop + LONGEST, len(run) + 1)):
            if new[at]:
                yield at + shift, new[at]

    def _most(self, at: int, words: Costs) -> float:
        """What the change brings at most, if the run goes on from here."""
        if at == len(self.run):
            return self._cost - _cheapest(words, END)
        self._read(at)
        return max(
            self.ahead[at + len(word)][word] - _cheapest(words, word) for word in self._starts[at]
        )

    @cached_property
    def _cost(self) -> float:
        self._read(len(self.run))
        return _cheapest(self.ahead[-1], END)

    @cached_property
    def _behind(self) -> Sequence[Costs]:
        self._read(len(self.run))
        behind: list[Costs] = [{} for _ in self.ahead]
        behind[-1][END] = 0.0
        for at in reversed(range(len(self.run))):
            for word in self._starts[at]:
                behind[at][word] = _left(word, behind[at + len(word)])
        return behind


@lru_cache(2_000)
def reading(run: str) -> Reading:
    return Reading(run)
