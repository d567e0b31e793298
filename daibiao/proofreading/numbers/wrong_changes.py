"""What is told of a change that does not follow from its two numbers; two rules share it."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from functools import lru_cache

from daibiao.proofreading.checks.by_line import page_of
from daibiao.proofreading.numbers.changes import A_CHANGE, Change, ill_told
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit

_BIG = {"万": 10_000, "亿": 100_000_000}
_OF_A_SHARE = ("%", "％", "百分", "倍", "成")
_LINES = 5_000


@lru_cache(_LINES)
def wrong_changes(line: str) -> tuple[tuple[Hit, bool], ...]:
    """Each with whether it is a difference of counts, not of shares."""
    return tuple(_wrong(page_of(line))) if A_CHANGE.search(line) else ()


def _wrong(page: Page) -> Iterator[tuple[Hit, bool]]:
    for sentence in page.sentences:
        for change in ill_told(page, sentence):
            right = None if change.right is None else _as_told(change.right, change)
            why = f"按前后两个数算，应为“{right}”" if right else "前后两个数说的是相反的方向"
            says = {"quote": change.told, "why": why}
            words = None if change.is_also_wrong_way else right
            hit = Hit(change.start, change.end, says, suggestion=right, replacement=words)
            yield hit, not any(word in change.unit for word in _OF_A_SHARE)


def _as_told(right: Decimal, change: Change) -> str:
    """400万元 where the text counts in 万元."""
    big = next((sign for sign in _BIG if sign in change.told), "")
    return f"{plain(right / _BIG.get(big, 1))}{big}{change.unit}"
