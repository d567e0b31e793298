"""Checks that look at nothing but a line: lines that were read before are known.

A draft is read again after every change, and most of its lines stayed as they were. Where a check
tells what it needs, only the new lines that hold it are read at all.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache
from itertools import filterfalse

from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Check, Hit
from daibiao.proofreading.searching.holding import Lines, lines_of
from daibiao.proofreading.searching.when_used import needs_of_all

_LINES = 5_000
# the number of a line, and what is wrong in it, counted from its beginning
LineHit = tuple[int, Hit]


@dataclass(frozen=True)
class Searching:
    """A check that has a quicker way through many lines than to be asked about each."""

    check: Check
    read: Callable[[Lines], Iterator[LineHit]]

    def __call__(self, page: Page) -> Iterator[Hit]:
        return self.check(page)


Sought = re.Pattern[str] | Callable[[], Iterable[re.Pattern[str]]]


def by_line(check: Check, *patterns: Sought) -> Check:
    """The same check, asked once for each different line.

    Where `patterns` are told, a line in which none of them can match has nothing for the check.
    """
    read = reader(check, *patterns)
    # the lines that were read, and what is wrong in the few that have anything
    known: tuple[set[str], dict[str, list[Hit]]] = set(), {}

    def checked(page: Page) -> Iterator[Hit]:
        nonlocal known
        if len(known[0]) > _LINES:
            known = set(), {}
        (seen, wrong), lines = known, _split(page.text)
        if not seen.issuperset(lines):
            new = lines_of("\n".join(dict.fromkeys(filterfalse(seen.__contains__, lines))))
            wrong.update(_found(read, new))
            seen.update(lines)
        if wrong.keys().isdisjoint(lines):
            return
        begin = 0
        for line in lines:
            for hit in wrong.get(line, ()):
                yield hit.moved(begin)
            begin += len(line) + 1

    return checked


def reader(check: Check, *patterns: Sought) -> Callable[[Lines], Iterator[LineHit]]:
    """What finds the same as the check in many lines."""
    if isinstance(check, Searching):
        return check.read

    def read(lines: Lines) -> Iterator[LineHit]:
        sought = [p for told in patterns for p in (told() if callable(told) else (told,))]
        for number in lines.holding(needs_of_all(*sought)):
            for hit in check(_page(lines[number])):
                yield number, hit

    return read


def _found(read: Callable[[Lines], Iterator[LineHit]], new: Lines) -> dict[str, list[Hit]]:
    hits: dict[str, list[Hit]] = defaultdict(list)
    for number, hit in read(new):
        hits[new[number]].append(hit)
    return hits


@lru_cache(4)
def _split(text: str) -> tuple[str, ...]:
    """All checks ask about the same text, one after the other."""
    return tuple(text.split("\n"))


@lru_cache(_LINES)
def _page(line: str) -> Page:
    """Its quantities and marks are read once for all checks."""
    return Page(line)
