"""Reshape the columns that say who attended, so that they give names or one status."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain

_ALL = re.compile(
    r"(?:两[个人位]|大家|代表|人员)?(?:都|全部?|均)(?:按时)?(?:[来到]了?|到齐|参加|到[岗位站场])了?|到齐了?"
)
_ONLY = re.compile(r"(?:只有?|就)(.+?)(?:一个?人|[一两二三]位)?[来到](?:了|场|岗)?")
_WITHOUT = re.compile(
    r"(.+?)(?:没有?[来到]|未到|缺席|请了?假|有事没来)(?:[，,、]?(?:其他|别的|其余)(?:人|代表)?(?:都|全)?[来到]了?)?"
)
_THE_SAME = re.compile(r"同(?:左|前|排班)?")  # under 实到 they are those who were due
_WHO_CAME = re.compile(r"实到|到岗|到站|来的|到会")
SAMPLE_ROWS = 200
MIN_CELLS = 2


_CAME = re.compile(r"是否已?(?:签到|出席|到会|参会|到场)")
_EXCUSED = re.compile(r"是否已?请假")
_PRESENCE = "出席情况"
_PRESENCE_BY_ANSWERS = {(True, False): "出席", (False, True): "请假", (False, False): "缺席"}


# Resolves 都来了 and 只有李世忠来了 under 来的谁 against the names under 排的谁.


def resolve_attendee_names(
    sheet: Sheet, header: TableHeader, end: int
) -> tuple[Sheet, TableHeader]:
    """Replace phrases such as 都来了 or 只有李世忠来了 with names from the on-duty column."""
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    came = [h.column for h in header.headings if _refers_to_duty_list(body, h)]
    if len(came) != 1:
        return sheet, header
    before = [
        h.column for h in header.headings if h.column < came[0] and _holds_names(body, h.column)
    ]
    if not before:
        return sheet, header
    rows = list(sheet.rows)
    for at in range(start, min(end, len(rows))):
        rows[at] = _resolve_row(rows[at], came[0], before[-1])
    return replace(sheet, rows=rows), header


def _texts(body: Sequence[Sequence[Any]], column: int) -> list[str]:
    cells = (row[column] for row in body if column < len(row))
    return [remove_spaces(cell) for cell in cells if isinstance(cell, str) and cell.strip()]


def _refers_to_duty_list(body: Sequence[Sequence[Any]], heading: ColumnHeading) -> bool:
    texts = _texts(body, heading.column)
    who_came = bool(_WHO_CAME.search(heading.text))
    matches = (_ALL.fullmatch(text) or (who_came and _THE_SAME.fullmatch(text)) for text in texts)
    return sum(map(bool, matches)) >= MIN_CELLS


def _holds_names(body: Sequence[Sequence[Any]], column: int) -> bool:
    texts = _texts(body, column)
    return len(texts) >= MIN_CELLS and all(
        may_be_names([name.text for name in read_names(text)]) for text in texts
    )


def _people(text: str) -> list[str]:
    """Return the names with their distinguishing notes: 杨全德（新庄子）."""
    return [f"{name.text}（{name.note}）" if name.note else name.text for name in read_names(text)]


def _resolve_row(row: list[Any], came: int, due: int) -> list[Any]:
    who_came = cell_at(row, came)
    if not isinstance(who_came, str) or not isinstance(row[due], str):
        return row
    text, everybody = remove_spaces(who_came), _people(row[due])
    if _ALL.fullmatch(text) or _THE_SAME.fullmatch(text):
        present = everybody
    elif (only := _ONLY.fullmatch(text)) and {*_people(only[1])} <= {*everybody}:
        present = _people(only[1])
    elif (without := _WITHOUT.fullmatch(text)) and {*_people(without[1])} <= {*everybody}:
        present = [name for name in everybody if name not in _people(without[1])]
    else:
        return row
    return [*row[:came], "、".join(present), *row[came + 1 :]]


# Attendance given by two columns together: 是否签到 beside 是否请假.


def join_presence(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Merge 是否签到 and 是否请假 into one presence column.

    Unclear or conflicting cells become text that will raise a question.
    """
    came, excused = (
        next((h for h in header.headings if pattern.fullmatch(plain(h.text))), None)
        for pattern in (_CAME, _EXCUSED)
    )
    if came is None or excused is None:
        return sheet, header
    rows, width = list(sheet.rows), max(came.column, excused.column) + 1
    for at in range(header.row + header.height, min(end, len(rows))):
        row = [*rows[at], *[""] * (width - len(rows[at]))]
        if row[came.column] or row[excused.column]:
            row[came.column] = _presence(row[came.column], row[excused.column])
            row[excused.column] = ""
            rows[at] = row
    renamed = (replace(h, text=_PRESENCE) if h is came else h for h in header.headings)
    headings = tuple(h for h in renamed if h is not excused)
    return replace(sheet, rows=rows), replace(header, headings=headings)


def _presence(came: Any, excused: Any) -> str:
    first, second = (parse_yes_no(str(cell)) if cell else False for cell in (came, excused))
    if first is None or second is None:
        return f"{came}{excused}"
    return _PRESENCE_BY_ANSWERS.get((first, second), "两栏都是")
