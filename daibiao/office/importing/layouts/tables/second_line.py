"""Tests for the second row of a header: subheadings or dates."""

import datetime as dt
from collections.abc import Sequence
from typing import Any

from daibiao.lib.date_text import format_day
from daibiao.lib.rows import cell_at

Row = Sequence[Any]


def collapse_repeats(top: Row, low: Row) -> Row:
    """Return a header's top row with headings repeated over their subheadings kept only once."""

    def is_repeat(i: int) -> bool:
        both = isinstance(low[i], str) and isinstance(low[i - 1], str) and low[i] and low[i - 1]
        return bool(both) and top[i] != "" and top[i] == top[i - 1]

    return ["" if 0 < i < len(low) and is_repeat(i) else value for i, value in enumerate(top)]


def splits_days(top: Row, low: Row) -> bool:
    """Whether the lower header row splits one date heading into the columns 月 and 日."""
    words = [text_of(value) for value in low]
    at = next((i for i, word in enumerate(words[:-1]) if (word, words[i + 1]) == ("月", "日")), -1)
    return at >= 0 and at < len(top) and cell_at(top, at + 1) in ("", None)


def are_subheadings(top: Row, low: Row, filled: list[int]) -> bool:
    """Whether the `filled` cells of `low` are subheadings of wider headings in `top`.

    They are short texts under a gap, or under a heading with a gap to its right.
    """

    def empty(row: Row, i: int) -> bool:
        return cell_at(row, i) in ("", None)

    def opens(i: int) -> bool:
        return empty(top, i + 1) and not empty(low, i + 1)

    words = all(isinstance(low[i], str) and len(low[i]) < 25 for i in filled)
    groups = sum(not empty(top, i) for i in filled)
    gaps = len(filled) - groups
    return words and 0 < groups <= gaps and all(empty(top, i) or opens(i) for i in filled)


def same_cell(top: Row, low: Row, i: int) -> bool:
    return text_of(top[i]) == text_of(low[i])


def are_days(values: list[Any]) -> bool:
    """Whether there are at least two values and all look like dates."""
    days = [v for v in values if isinstance(v, dt.date) or (isinstance(v, str) and _short_day(v))]
    return len(days) >= 2 and len(days) == len(values)


def _short_day(text: str) -> bool:
    return (
        len(text) < 14
        and any(c.isdigit() or c in "月日" for c in text)
        and any(sign in text for sign in "月.-/．－／、")
    )


def text_of(value: Any) -> str:
    if isinstance(value, dt.date):
        return format_day(value)
    return str(value).strip() if value not in ("", None) else ""
