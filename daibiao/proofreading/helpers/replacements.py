"""Build and compare replacements that change only part of a quote."""

from __future__ import annotations

_NUMBER_CHARACTERS = frozenset("0123456789.")


def replace_part(text: str, quote: tuple[int, int], part: tuple[int, int], words: str) -> str:
    """Return the `quote` span of the text with its `part` span replaced by `words`."""
    return text[quote[0] : part[0]] + words + text[part[1] : quote[1]]


def difference(typed: str, right: str) -> tuple[int, str, int]:
    """Return (common prefix length, new middle, common suffix length).

    A number is never split.
    """
    head, tail, shortest = 0, 0, min(len(typed), len(right))
    while head < shortest and typed[head] == right[head]:
        head += 1
    while tail < shortest - head and typed[-1 - tail] == right[-1 - tail]:
        tail += 1
    while head and typed[head - 1] in _NUMBER_CHARACTERS:
        head -= 1
    while tail and typed[-tail] in _NUMBER_CHARACTERS:
        tail -= 1
    return head, right[head : len(right) - tail], tail
