"""A quote in which one part is exchanged, and all else stays."""

from __future__ import annotations

_OF_A_NUMBER = frozenset("0123456789.")


def exchanged(text: str, quote: tuple[int, int], part: tuple[int, int], words: str) -> str:
    """The `quote` of the text with `words` in the place of its `part`."""
    return text[quote[0] : part[0]] + words + text[part[1] : quote[1]]


def difference(told: str, right: str) -> tuple[int, str, int]:
    """How many signs stay at the beginning, what is new behind them, how many stay at the end.

    A number changes as a whole.
    """
    head, tail, most = 0, 0, min(len(told), len(right))
    while head < most and told[head] == right[head]:
        head += 1
    while tail < most - head and told[-1 - tail] == right[-1 - tail]:
        tail += 1
    while head and told[head - 1] in _OF_A_NUMBER:
        head -= 1
    while tail and told[-tail] in _OF_A_NUMBER:
        tail -= 1
    return head, right[head : len(right) - tail], tail
