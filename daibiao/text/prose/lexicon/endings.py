"""Expand a list whose items share the last one's suffix: 果品、蔬菜、养蜂三个产业代表小组."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

from daibiao.lib.lazy_regex import lazy_re

IsKnown = Callable[[str], bool]
_LIST = lazy_re(
    r"([\u4e00-\u9fff]{1,10}(?:、[\u4e00-\u9fff]{1,10})*)(?:、|和|及|与|以及)([\u4e00-\u9fff]{2,24})"
)
_HOW_MANY = lazy_re("(?:[两二三四五六七八九十]个?)?")
_VILLAGE = "村"
MAX_ITEM_LENGTH = 8
MAX_ENDING_LENGTH = 10
Item = tuple[int, int, str]  # start, end, full form


def expand_shared_endings(text: str, start: int, end: int, is_known: IsKnown) -> Iterator[Item]:
    """Yield each item in full, then the ending's own span with an empty word."""
    for match in _LIST.finditer(text, start, end):
        yield from _items(match, is_known)


def _items(match: re.Match[str], is_known: IsKnown) -> list[Item]:
    tail, at = match[2], match.start(2)
    for size in range(min(MAX_ITEM_LENGTH, len(tail)), 1, -1):  # 柏岔、桑坪的群众: two villages
        if is_known(tail[:size] + _VILLAGE) and (
            before := _expand_earlier_items(match, _VILLAGE, is_known)
        ):
            return [*before, (at, at + size, tail[:size] + _VILLAGE)]
    for size in range(1, min(MAX_ITEM_LENGTH, len(tail) - 1) + 1):
        counted = _HOW_MANY.match(tail, size)
        begins = counted.end() if counted else size
        for longest in range(min(len(tail), begins + MAX_ENDING_LENGTH), begins, -1):
            ending = tail[begins:longest]
            if is_known(tail[:size] + ending):
                before = _expand_earlier_items(match, ending, is_known)
                if before:
                    last = (at, at + size, tail[:size] + ending)
                    return [*before, last, (at + size, at + longest, "")]
    return []


def _expand_earlier_items(match: re.Match[str], ending: str, is_known: IsKnown) -> list[Item]:
    """Return the earlier items, or [] if any is unknown; other words may precede the first."""
    items: list[Item] = []
    at = match.start(1)
    for number, item in enumerate(match[1].split("、")):
        starts = range(len(item)) if number == 0 else range(1)
        first = next((n for n in starts if is_known(item[n:] + ending)), None)
        if first is None:
            return []
        items.append((at + first, at + len(item), item[first:] + ending))
        at += len(item) + 1
    return items
