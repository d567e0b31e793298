"""Assigns the columns left after all other passes, by their cells alone.

A column is assigned only if it is the sole fit for exactly one free field.
"""

import re
from collections.abc import Collection, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.numbered_items import numbered
from daibiao.office.importing.detect.scoring.misplaced_columns import Cells
from daibiao.office.importing.detect.scoring.text_columns import shares_character
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import sample_column
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.time_slots import parse_slot
from daibiao.office.parsing.village_names import normalize_village_name
from daibiao.records.catalogue import BY_CODE

Rows = Sequence[Sequence[Any]]
_BODY = "body"
_EVENT = "event__title"
_AN_EVENT = re.compile(r"..(?:会议|人代会|大会|培训班?)$|^(?:视察|调研|检查)..")
_HANDLING = re.compile("(?:办理|答复|办理答复)情况")
MIN_REPLY_LENGTH = 6
MIN_CELLS = 3
MIN_MATCHING_SHARE = 0.9


def assign_remaining(match: RegisterMatch, cells: Cells) -> None:
    """Map leftover columns to fields by a heading's unit, or by cells of hours, lists or events."""
    for field in match.open:
        if field.kind is Kind.NUMBER:
            _assign_by_unit(match, cells, field)
    _assign_reply(match, cells)
    _assign_slots(match, cells)
    for field in [f for f in match.open if f.kind is Kind.TEXT and f.name == _BODY]:
        # 会议性质 lost the kind to a column that tells more, and still says which meeting it was
        _assign_if_unique(match, [field], [h for h in match.rest if h.spellings[-1] in field.words])
    listed = [field for field in match.open if field.kind is Kind.ITEMS]
    lists = [h for h in match.unknown_headings if _are_lists(cells[h.column].cells)]
    if len(listed) == len(lists) == 1 and shares_character(lists[0], listed[0]):
        match.find(listed[0], lists[0])
    if BY_CODE[match.kind.code].is_roll:
        events = [h for h in match.unknown_headings if _names_events(cells[h.column].cells)]
        _assign_if_unique(match, [field for field in match.open if field.name == _EVENT], events)


def _assign_slots(match: RegisterMatch, cells: Cells) -> None:
    """Map the only leftover column of time ranges (上午8:30-11:00) to the hours field."""
    free = [f for f in match.kind.fields if f.name == "hours" and f.name not in match.columns]
    if not free or free[0].kind is not Kind.TEXT:
        return
    slots = []
    for heading in match.rest:
        sample = cells[heading.column].cells
        if sample and all(parse_slot(str(cell)) for cell in sample):
            slots.append(heading)
    _assign_if_unique(match, free, slots)


def _are_lists(cells: Sequence[Any]) -> bool:
    """Whether at least half of the cells hold several numbered items."""
    lists = sum(len(numbered(str(cell))) > 1 for cell in cells)
    return len(cells) > MIN_CELLS and lists * 2 >= len(cells)


def _names_events(cells: Sequence[Any]) -> bool:
    named = sum(bool(_AN_EVENT.search(str(cell))) for cell in cells)
    return named >= max(MIN_CELLS, MIN_MATCHING_SHARE * len(cells))


def assign_villages(match: RegisterMatch, rows: Rows, villages: Collection[str]) -> None:
    """Map the column that holds the town's village names to the village field.

    Names without 村 count too: 上滩 under 村屯.
    """
    known = {name for full in villages for name in (full, _short(full))}

    def holds_villages(heading: ColumnHeading) -> bool:
        sample = sample_column(rows, heading.column, heading.text.strip()).cells
        named = sum(normalize_village_name(str(cell)) in known for cell in sample)
        return named >= max(MIN_CELLS, MIN_MATCHING_SHARE * len(sample))

    places = [field for field in match.kind.fields if field.kind is Kind.VILLAGE]
    if not places or not known or match.matrix:
        return
    for field in places:  # 村小组 beside 村委会 is a part of the village
        current = match.headings.get(field.name)
        rivals = [h for h in match.rest if h.spellings[-1] in field.words and holds_villages(h)]
        if current and len(rivals) == 1 and not holds_villages(current):
            match.free(field.name)
            match.find(field, rivals[0])
    if wanted := [field for field in places if field in match.open]:
        _assign_if_unique(match, wanted, [*filter(holds_villages, match.unknown_headings)])


def _short(name: str) -> str:
    return name.removesuffix("村").removesuffix("社区")


def _assign_if_unique(
    match: RegisterMatch, fields: Sequence[ImportField], headings: Sequence[ColumnHeading]
) -> None:
    if len(fields) == len(headings) == 1:
        match.find(fields[0], headings[0])


def _assign_by_unit(match: RegisterMatch, cells: Cells, field: ImportField) -> None:
    """Map an unknown column to `field` if its heading has a unit that only this field uses."""
    columns = BY_CODE[match.kind.code].columns
    unit = BY_CODE[match.kind.code].column(field.name).unit
    if field.of_people or not unit or sum(column.unit == unit for column in columns) > 1:
        return
    counted = [h for h in match.unknown_headings if h.unit == unit and cells[h.column].cells]
    _assign_if_unique(
        match, [field], [h for h in counted if cells[h.column].fit(field) >= MIN_MATCHING_SHARE]
    )


def _assign_reply(match: RegisterMatch, cells: Cells) -> None:
    """Map a column of sentences on a matter's handling to the reply text.

    Applies only if the reply's date and result class have their own columns.
    """
    if not {"replied_on", "result_class"} <= match.columns.keys():
        return
    worded = []
    for heading in match.rest:
        if _HANDLING.fullmatch(heading.spellings[-1]):
            texts = cells[heading.column].texts.cells
            if texts and sum(map(len, texts)) >= MIN_REPLY_LENGTH * len(texts):
                worded.append(heading)
    free = [f for f in match.kind.fields if f.name == "reply" and f.name not in match.columns]
    _assign_if_unique(match, free, worded)
