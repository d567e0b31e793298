"""Real words that a program put in the place of others: 听取群众主见, 旅游业健康开展.

Whoever copies from a library gets texts in which words were exchanged for others of their
dictionary entry. Such a word is told where the text becomes far likelier with the usual one.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache

from daibiao.proofreading.checks.by_line import LineHit
from daibiao.proofreading.language.in_bulk import costs
from daibiao.proofreading.language.neighbours import BEGIN, END, as_numbers
from daibiao.proofreading.language.readings import reading
from daibiao.proofreading.language.stretches import gain
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit
from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.searching.when_used import lines_with, when_used
from daibiao.proofreading.typos.laid_out import ROUNDING
from daibiao.proofreading.words import column, rows

_BEFORE = re.compile("[\u4e00-\u9fff\\d.]*$")
_BEHIND = re.compile("[\u4e00-\u9fff\\d.]*")
_REACH = 30
_AS_WORDS = 1.0  # the least that must come from the words, whatever the characters say


@cache
def pattern() -> re.Pattern[str]:
    return when_used("|".join(told for told, *_ in rows("swapped")))


@cache
def _meant() -> dict[str, tuple[tuple[str, ...], float]]:
    return {told: (tuple(meant.split()), float(least)) for told, meant, least in rows("swapped")}


def swapped(page: Page) -> Iterator[Hit]:
    for match, head, tail in _places(page.text):
        meant, least = _meant()[match[0]]
        score, right = max((_likelier(head, match[0], tail, word), word) for word in meant)
        if score >= least:
            reason = f"“{right}”被换成“{match[0]}”"
            says = {"quote": match[0], "right": right, "reason": reason}
            yield Hit.replacing(*match.span(), says, right)


def is_also_said(text: str, hit: Hit) -> bool:
    """Whether right texts say the same: 用心做好, 群众反响强烈."""
    around = text[max(0, hit.start - _REACH) : hit.end + _REACH]
    start = min(hit.start, _REACH)
    end = start + hit.end - hit.start
    return any(said.start() < end and start < said.end() for said in _also_said().finditer(around))


@cache
def _also_said() -> re.Pattern[str]:
    return when_used("|".join(column("also_said")))


def read_swapped(lines: Lines) -> Iterator[LineHit]:
    """The same in many lines: in a long text all such words are weighed at once first."""
    numbers = lines_with(lines, pattern())
    if len(lines.text) > LONG:
        numbers = sorted({*_doubted(lines, numbers)})
    return ((number, hit) for number in numbers for hit in swapped(Page(lines[number])))


def _doubted(lines: Lines, numbers: Sequence[int]) -> Iterator[int]:
    """The lines in which `swapped` may find something."""
    tried = [
        (number, head, match[0], tail, right)
        for number in numbers
        for match, head, tail in _places(lines[number])
        for right in _meant()[match[0]][0]
    ]
    now = costs([f"{BEGIN}{head}{told}{tail}{END}" for _, head, told, tail, _ in tried])
    then = costs([f"{BEGIN}{head}{right}{tail}{END}" for _, head, _, tail, right in tried])
    for (number, *change), as_words in zip(tried, (now - then + ROUNDING).tolist(), strict=True):
        head, told, tail, right = change
        if _score(head, told, tail, right, as_words) >= _meant()[told][1]:
            yield number


def _places(text: str) -> Iterator[tuple[re.Match[str], str, str]]:
    """Such words that do not stand alone, each with what stands before it and behind it."""
    for match in pattern().finditer(text):
        before = _BEFORE.search(text[max(0, match.start() - _REACH) : match.start()])
        behind = _BEHIND.match(text[match.end() : match.end() + _REACH])
        head, tail = (as_numbers(told[0]) if told else "" for told in (before, behind))
        if head or tail:
            yield match, head, tail


def _likelier(head: str, told: str, tail: str, right: str) -> float:
    as_words = reading(head + told + tail).gain(len(head), len(head + told), right)
    return _score(head, told, tail, right, as_words)


def _score(head: str, told: str, tail: str, right: str, as_words: float) -> float:
    run, start, end = head + told + tail, len(head), len(head) + len(told)
    return as_words + gain(run, start, end, right) / 2 if as_words >= _AS_WORDS else 0.0
