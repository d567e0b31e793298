"""Reshape tables that list equipment in one cell, or count it by its condition."""

import itertools
import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.splitters.equipment_lists import (
    EQUIPMENT_CODE,
    parse_equipment,
)
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.choice_matching import preferred_label
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import EQUIPMENT, REMARK, SEQ, schemas_by_code
from daibiao.office.parsing.spelling import plain

_USABLE = ""
_LACKING = "缺"
_STATES = (
    ("损坏", re.compile(r"坏|故障|报废|破损|失灵|[不没]能用|用不了|[待要需在]修|停用")),
    ("已订未到", re.compile(r"[未没]有?(?:到|收|送)|在途|待到|订购|已订|采购中|正在(?:采购|购)")),
    (_LACKING, re.compile(r"缺|短少|还?差|没有|未配|待配|尚无|应配|待购|需[配购添]|丢")),
    (_USABLE, re.compile(r"现有|已有|可用|能用|在用|完好|正常|良好|配[有备置]|设施|设备|物品")),
)
MIN_ITEMS = 2
MIN_LIST_SHARE = 0.5
SAMPLE_ROWS = 200

_GOOD = frozenset({"完好", "完好数", "完好数量", "可用", "能用", "正常", "正常使用", "在用"})
MIN_PAIRS = 2


# Equipment listed by condition: 现有：桌椅11套，电脑2台 beside 损坏：打印机1台.


def spread_equipment(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Expand cells that list equipment (桌椅11套，电脑2台) into one column for each item."""
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    if not _may_list_things(body, header):
        return sheet, header
    lists = [h for h in header.headings if _lists_things(body, h.column)]
    others = [h for h in header.headings if h not in lists]
    more = [
        h for h in others if _condition_in_heading(h) is not None and _names_things(body, h.column)
    ]
    left = [h for h in others if h not in more and plain(h.text) not in SEQ | REMARK]
    if not lists or len(left) != 1 or not _names_homes(left[0]):
        return sheet, header  # `splitters/equipment_lists.py` reads a list of homes
    states = {h.column: _condition_in_heading(h) or _USABLE for h in (*lists, *more)}
    rows, good = list(sheet.rows), preferred_label("Condition", "good")
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    places: dict[tuple[int, str], int] = {}
    for at in range(start, min(end, len(rows))):
        row = [*rows[at], *[""] * (width - len(rows[at]))]
        for column, state in states.items():
            raw, row[column] = row[column], ""
            if not isinstance(raw, str) or is_nothing(raw):
                continue
            for name, number, item_state in parse_equipment(raw):
                place = places.setdefault((column, name), width + len(places))
                row += [""] * (place + 1 - len(row))
                row[place] = _format_cell(
                    number, state or ("" if item_state == good else item_state)
                )
        rows[at] = row
    new = [ColumnHeading(place, name) for (_, name), place in places.items()]
    remaining = (h for h in header.headings if h.column not in states)
    moved = (*header.moved, *((place, column) for (column, _), place in places.items()))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)


def _may_list_things(rows: Sequence[Sequence[Any]], header: TableHeader) -> bool:
    """Whether the first column besides home, serial and remark lists equipment; a quick test."""
    others = (h for h in header.headings if plain(h.text) not in SEQ | REMARK)
    first = next((h for h in others if not _names_homes(h)), None)
    if first is None:
        return True
    is_state = _condition_in_heading(first) is not None and _names_things(rows, first.column)
    return is_state or _lists_things(rows, first.column)


def _names_homes(heading: ColumnHeading) -> bool:
    home = schemas_by_code()[EQUIPMENT_CODE].field("home")
    return home is not None and not home.words.isdisjoint(heading.spellings)


def _format_cell(number: str, state: str) -> str:
    return state if state == _LACKING else f"{number}（{state}）" if state else number


def _condition_in_heading(heading: ColumnHeading) -> str | None:
    """Return the condition that a heading gives its items, or None."""
    text = remove_spaces(heading.text)
    return next((state for state, pattern in _STATES if pattern.search(text)), None)


def _texts(rows: Sequence[Sequence[Any]], column: int) -> list[str]:
    cells = (row[column] for row in rows if column < len(row) and isinstance(row[column], str))
    return [text for text in cells if text.strip() and not is_nothing(text)]


def _lists_things(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether at least half of a column's cells list several known pieces of equipment."""
    texts = _texts(rows, column)
    counted = [[plain(name) in EQUIPMENT for name, *_ in parse_equipment(text)] for text in texts]
    lists = sum(sum(known) >= MIN_ITEMS for known in counted)
    return lists >= MIN_ITEMS and lists >= MIN_LIST_SHARE * len(texts)


def _names_things(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether every filled cell of a column names equipment; True if none is filled."""
    return all(any(True for _ in parse_equipment(text)) for text in _texts(rows, column))


# Total and usable counts under each home's name: 实有 and 完好.


def keep_usable_counts(sheet: Sheet, header: TableHeader, _: int) -> tuple[Sheet, TableHeader]:
    """Keep the 完好 column of each pair, renamed after the pair's parent heading."""
    runs = [[*run] for _, run in itertools.groupby(header.headings, lambda heading: heading.parent)]
    pairs = [run for run in runs if run[0].parent and len(run) > 1]
    words = {tuple(plain(heading.text) for heading in run) for run in pairs}
    if len(pairs) < MIN_PAIRS or len(words) != 1 or len(_GOOD & {*words.pop()}) != 1:
        return sheet, header
    good = {
        h.column: ColumnHeading(h.column, h.parent)
        for r in pairs
        for h in r
        if plain(h.text) in _GOOD
    }
    others = {heading.column for run in pairs for heading in run} - good.keys()
    headings = (good.get(h.column, h) for h in header.headings if h.column not in others)
    return sheet, replace(
        header, headings=tuple(headings), apart=header.apart | others, discarded=frozenset(others)
    )
