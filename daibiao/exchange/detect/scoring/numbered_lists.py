"""Assigns columns of numbered items, （1）修房（2）送化肥."""

from __future__ import annotations

import re
from collections.abc import Iterable

from daibiao.exchange.detect.scoring.misplaced_columns import Cells
from daibiao.exchange.layouts.columns.match import Match
from daibiao.registers.columns import Kind

_LIST_START = re.compile(r"\s*(?:[（(][1１一][)）]|[1１][.．、](?!\d)|①)")
_FIRST = re.compile(r"\s*[（(]?[1１①一][)）.．、]?")
_SECOND = re.compile(r"[（(]?[2２②二][)）.．、]|②")
MIN_LIST_SHARE = 0.5
MIN_CELLS = 4


def assign_numbered_lists(match: Match, cells: Cells) -> None:
    """Give the items field the column of lists, swapping with a guessed column if needed."""
    lists = [
        name
        for name, heading in match.headings.items()
        if (assigned := match.kind.field(name)) and assigned.kind is Kind.TEXT
        if are_lists(cells, heading.column)
    ]
    items = [
        name
        for name in match.guessed
        if (assigned := match.kind.field(name))
        and assigned.kind is Kind.ITEMS
        and name in match.columns
        if not are_lists(cells, match.columns[name])
    ]
    wanted = [field for field in match.open if field.kind is Kind.ITEMS]
    if len(lists) == len(wanted) == 1 and not items and not _must_keep_column(match, lists[0]):
        match.find(wanted[0], match.free(lists[0]))
    if len(lists) != 1 or len(items) != 1:
        return
    text, listed = match.kind.field(lists[0]), match.kind.field(items[0])
    if text and listed:
        list_heading, other = match.free(lists[0]), match.free(items[0])
        match.find(listed, list_heading)
        match.find(text, other)


def _must_keep_column(match: Match, name: str) -> bool:
    """Whether the heading is the field's name, or the field is required or a remark."""
    field = match.kind.field(name)
    is_exact = field is not None and match.headings[name].spellings[-1] in field.called
    return is_exact or name.endswith("remark") or (field is not None and field.required)


def holds_items(cells: Iterable[object]) -> bool:
    """Whether any cell starts a numbered list: (1)镇长李小明."""
    return any(_LIST_START.match(str(cell)) for cell in cells)


def are_lists(cells: Cells, column: int) -> bool:
    """Whether at least half of the cells have numbered items 1 and 2."""
    texts = [str(cell) for cell in cells[column].cells]
    lists = sum(bool(_FIRST.match(text) and _SECOND.search(text)) for text in texts)
    return len(texts) >= MIN_CELLS and lists >= MIN_LIST_SHARE * len(texts)
