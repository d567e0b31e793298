"""Checks over a word list: wrong form (a pattern), right form, reason, and now and then a level.

The right form is what people read, and it takes the place of all that is wrong. Where it is advice,
one of several words or only a part, the list says behind ` ⇒ ` what one press does instead:

    表决、票决 ⇒ 诀>决    these signs of the quote are exchanged for those; a space parts such pairs
    渠 ⇒ \\g<at>渠         other words take its place
    删去 ⇒ -              it goes
    请核对 ⇒ ?            people must think
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import chain, compress
from operator import add

from daibiao.proofreading.checks.by_line import LineHit, Searching, reader
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Check, Hit, Level
from daibiao.proofreading.searching.holding import Lines, may_hold
from daibiao.proofreading.searching.literals import LONG, Needs, Texts, best_of, needs_of
from daibiao.proofreading.searching.when_used import lines_begun, when_used
from daibiao.proofreading.words import rows

_PRESS, _GOES, _UNKNOWN = " ⇒ ", "-", "?"


@dataclass(frozen=True)
class Entry:
    """`wrong` is compiled only for a text that may hold it."""

    wrong: re.Pattern[str]
    right: str
    press: str
    reason: str
    level: Level | None
    needs: Needs

    @staticmethod
    def group(match: re.Match[str]) -> str | int:
        """What of the match is wrong: its group `at` or `too`, where it has one."""
        told = match.groupdict()
        return next((name for name in ("at", "too") if told.get(name)), 0)

    def replacement(self, match: re.Match[str]) -> str | None:
        if self.press in {_GOES, _UNKNOWN}:
            return "" if self.press == _GOES else None
        if ">" not in self.press or "\\g<" in self.press:
            return match.expand(self.press)
        whole = quote = match[self.group(match)]
        for pair in self.press.split():
            wrong, right = pair.split(">")
            whole = whole.replace(wrong, right, 1)
        return None if whole == quote else whole


@cache
def entries(name: str) -> tuple[Entry, ...]:
    """One pattern an entry: a literal beginning is found many times faster than an alternation."""
    return tuple(
        Entry(
            when_used(wrong),
            right.partition(_PRESS)[0],
            right.rpartition(_PRESS)[2],
            reason,
            Level(level[0]) if level else None,
            needs_of(wrong),
        )
        for wrong, right, reason, *level in rows(name)
    )


@cache
def _by_begin(name: str) -> Mapping[str, list[int]]:
    """The numbers of the entries by how what they hold begins; any text may meet those of ""."""
    begins: dict[str, list[int]] = defaultdict(list)
    for number, entry in enumerate(entries(name)):
        for begin in {held[:2] for held in best_of(entry.needs) or ("",)}:
            begins[begin].append(number)
    return dict(begins)


def _met(name: str, text: str) -> list[Entry]:
    """The entries that `text` may hold, in their order."""
    met: Sequence[Entry] = entries(name)
    if len(text) <= LONG:
        begins = _by_begin(name)
        held = filter(begins.__contains__, chain(("",), text, map(add, text, text[1:])))
        met = [met[number] for number in sorted({n for begin in held for n in begins[begin]})]
    return [entry for entry in met if may_hold(text, entry.needs)]


def _met_in(name: str, lines: Lines) -> list[Entry]:
    """The same of many lines, and some more: most entries have a pair that stands in none."""
    numbers, pairs, everything = _pairs(name)
    held = {*filter(lines.signs.__contains__, everything)}
    return [entries(name)[n] for n in dict.fromkeys(compress(numbers, map(held.issuperset, pairs)))]


@cache
def _pairs(name: str) -> tuple[list[int], list[Texts], set[str]]:
    """For each text that an entry may hold, its number and the pairs; and all pairs together."""
    numbers, pairs = [], []
    for number, entry in enumerate(entries(name)):
        for held in best_of(entry.needs) or ("",):
            numbers.append(number)
            pairs.append(tuple(map(add, held, held[1:])) or tuple(held))
    return numbers, pairs, set(chain.from_iterable(pairs))


def listed(name: str) -> Searching:
    """A check that reports every wrong form of `words/<name>.tsv`, each stretch once."""

    def check(page: Page) -> Iterator[Hit]:
        return _hits(page.text, _met(name, page.text))

    def read(lines: Lines) -> Iterator[LineHit]:
        met: dict[int, list[Entry]] = defaultdict(list)
        for entry in _met_in(name, lines):
            for number in lines_begun(entry.wrong, lines):
                met[number].append(entry)
        for number, found in met.items():
            for hit in _hits(lines[number], found):
                yield number, hit

    return Searching(check, read)


def _hits(text: str, met: Iterable[Entry]) -> Iterator[Hit]:
    taken: set[int] = set()
    for entry in met:
        for match in entry.wrong.finditer(text):
            group = entry.group(match)
            span = match.span(group)
            if taken.isdisjoint(range(*span)):
                taken.update(range(*span))
                quote = match[group]
                right = match.expand(entry.right)
                says = {"quote": quote, "right": right, "reason": entry.reason}
                yield Hit(*span, says, right, entry.level, entry.replacement(match))


def both(*checks: Check) -> Searching:
    """What any of `checks` finds."""
    readers = [reader(check) for check in checks]
    return Searching(
        lambda page: (hit for check in checks for hit in check(page)),
        lambda lines: (hit for read in readers for hit in read(lines)),
    )
