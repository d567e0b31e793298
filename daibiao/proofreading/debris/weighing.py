"""What speaks for a fault, and how much: weights that `bench/lost.py` learns from right sentences.

A clue is a short word: a letter for its kind, then what was seen. One without a weight says
nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache
from itertools import repeat
from math import floor
from pathlib import Path

from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import END, as_numbers
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import by_first

ALWAYS = "="
TENTHS = 10
_PAUSE = when_used(r"[\s，。；、：！？（）,;:()｜|]")
_LONGEST, _STEP, _LOWEST, _HIGHEST = 3, 1.5, -15, 6


@cache
def _weights(name: str | Path) -> Mapping[str, int]:
    return {clue: int(weight) for clue, weight in by_first(name).items()}


def weight(name: str | Path, clues: Iterable[str]) -> float:
    """The logarithm of the odds, by `words/<name>.txt` or by the file at a path."""
    return sum(map(_weights(name).get, clues, repeat(0))) / TENTHS


def clause_before(text: str, at: int, reach: int) -> str:
    """So many signs back to the last pause, filled up with `END`; every number is one 0."""
    clause = _PAUSE.split(as_numbers(text[max(0, at - 2 * reach) : at]))[-1]
    return clause[-reach:].rjust(reach, END)


def clause_behind(text: str, at: int, reach: int) -> str:
    """The same up to the next pause."""
    return _PAUSE.split(as_numbers(text[at : at + 2 * reach]))[0][:reach].ljust(reach, END)


def longer_words(text: str, start: int, end: int) -> tuple[int, int]:
    """By how many signs before it, and behind it, the stretch is part of a word."""
    words, steps = rarity(), range(_LONGEST, 0, -1)
    before = (n for n in steps if n <= start and text[start - n : end] in words)
    behind = (n for n in steps if end + n <= len(text) and text[start : end + n] in words)
    return next(before, 0), next(behind, 0)


def in_steps(logarithm: float) -> int:
    return floor(max(_LOWEST, min(_HIGHEST, logarithm)) / _STEP)
