"""Checks that only look for a pattern, and helpers for those that look a little further."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from daibiao.proofreading.checks.by_line import LineHit, Searching
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Check, Hit
from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.searching.when_used import lines_matching, when_used

CJK = "\u4e00-\u9fff"
MONEY = frozenset("元")


def every(pattern: str, flags: int = 0) -> Searching:
    """A check that reports every match of `pattern` (its group `at`, where it has one)."""
    sought = when_used(pattern, flags)

    def check(page: Page) -> Iterator[Hit]:
        for match in sought.finditer(page.text):
            group = "at" if "at" in match.re.groupindex else 0
            if match[group]:
                yield Hit(match.start(group), match.end(group), {"quote": match[group]})

    def read(lines: Lines) -> Iterator[LineHit]:
        for number in lines_matching(sought, lines):
            for hit in check(Page(lines[number])):
                yield number, hit

    return Searching(check, read)


def places(find: Callable[[str], Iterator[tuple[int, int]]]) -> Searching:
    """A check of what `find` gives; new lines are handed to it all at once."""

    def check(page: Page) -> Iterator[Hit]:
        for start, end in find(page.text):
            yield Hit(start, end, {"quote": page.text[start:end]})

    return at_once(check)


def at_once(check: Check) -> Searching:
    """The same check, which is handed all new lines together; what leaves its line is none."""

    def read(lines: Lines) -> Iterator[LineHit]:
        for hit in check(Page(lines.text)):
            number = lines.number_at(hit.start)
            begin, stop = lines.span(number)
            if hit.end <= stop:
                yield number, hit.moved(-begin)

    return Searching(check, read)
