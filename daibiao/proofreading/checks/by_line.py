"""Checks that look at nothing but a line: lines that were read before are known.

A draft is read again after every change, and most of its lines stayed as they were. Where a check
tells what it needs, only the new lines that hold it are read at all.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import filterfalse

from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Check, Hit
from daibiao.proofreading.searching.holding import Lines, lines_of
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.searching.starts import reading
from daibiao.proofreading.searching.when_used import lines_with

_LINES, _NEARLY_ALL = 5_000, 0.9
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
    known: tuple[frozenset[str], dict[str, list[Hit]]] = frozenset(), {}

    def checked(page: Page) -> Iterator[Hit]:
        nonlocal known
        seen, wrong = known if len(known[0]) <= _LINES else (frozenset(), {})
        new, seen = _new_lines(page.text, seen)
        if new is not None:
            wrong = wrong | _found(read, new)
        known, begins = (seen, wrong), _begins(page.text)
        here = [(begin, line) for line in wrong.keys() & begins.keys() for begin in begins[line]]
        for begin, line in sorted(here):
            for hit in wrong[line]:
                yield hit.moved(begin)

    return checked


def only_with(check: Check, *patterns: Sought) -> Searching:
    """The same check, which is asked only about lines in which one of the patterns may match.

    It must search whole lines for them: their `^` and `$` are taken at their word.
    """

    def read(lines: Lines) -> Iterator[LineHit]:
        return _asked(check, lines, lines_with(lines, *_all(patterns), of_whole_lines=True))

    return Searching(check, read)


def where_found(check: Check, *parts: Callable[[Lines], Iterator[LineHit]]) -> Searching:
    """The same check, which is asked only about lines in which one of its parts finds something."""

    def read(lines: Lines) -> Iterator[LineHit]:
        return _asked(check, lines, sorted({number for part in parts for number, _ in part(lines)}))

    return Searching(check, read)


def reader(check: Check, *patterns: Sought) -> Callable[[Lines], Iterator[LineHit]]:
    """What finds the same as the check in many lines."""
    if isinstance(check, Searching):
        return check.read

    return lambda lines: _asked(check, lines, lines_with(lines, *_all(patterns)))


def _asked(check: Check, lines: Lines, numbers: Iterable[int]) -> Iterator[LineHit]:
    for number in numbers:
        for hit in check(page_of(lines[number])):
            yield number, hit


def _all(patterns: Iterable[Sought]) -> list[re.Pattern[str]]:
    return [sought for told in patterns for sought in (told() if callable(told) else (told,))]


def _found(read: Callable[[Lines], Iterator[LineHit]], new: Lines) -> dict[str, list[Hit]]:
    hits: dict[str, list[Hit]] = defaultdict(list)
    with reading(new):
        for number, hit in read(new):
            if new.by_text[new[number]] == number:
                hits[new[number]].append(hit)
    return hits


@lru_cache(4)
def _new_lines(text: str, seen: frozenset[str]) -> tuple[Lines | None, frozenset[str]]:
    """Those that were not seen, and all together; most checks have seen the same, and share it.

    A long text that is nearly all new is read as it is: other rules have looked through it anyway.
    """
    new = [*filterfalse(seen.__contains__, _begins(text))]
    if not new:
        return None, seen
    told = "\n".join(new)
    is_nearly_all = len(told) > max(LONG, _NEARLY_ALL * len(text))
    return lines_of(text if is_nearly_all else told), seen.union(new)


@lru_cache(4)
def _begins(text: str) -> Mapping[str, list[int]]:
    """Where each different line begins; all checks ask about the same text, one after the other."""
    begins: dict[str, list[int]] = {}
    begin = 0
    for line in text.split("\n"):
        begins.setdefault(line, []).append(begin)
        begin += len(line) + 1
    return begins


@lru_cache(_LINES)
def page_of(line: str) -> Page:
    """Its quantities and marks are read once for all checks."""
    return Page(line)
