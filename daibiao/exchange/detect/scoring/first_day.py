"""Finds the column of the date on which a matter arose: leftmost and earliest."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.layouts.columns.match import Match
from daibiao.exchange.layouts.tables.column_fit import is_date
from daibiao.lib import dates
from daibiao.lib.rows import cell_at
from daibiao.reading.date_cells import is_historic_field
from daibiao.reading.headings import Heading, is_auxiliary_heading
from daibiao.reading.similarity import is_due
from daibiao.registers.columns import Kind

Row = Sequence[Any]
Day = tuple[int, int, int]
_NON_STEP_DATE = re.compile(r"录入|创建|更新|修改|导出|打印|出生|生日|任职|当选|计划|预计|拟")
MIN_DATES = 4
MIN_DATED_SHARE = 0.8
MIN_EARLIEST_SHARE = 0.85


def assign_first_date(match: Match, rows: Sequence[Row]) -> None:
    """Use the leftmost, earliest date column as the row's date if no heading names one."""
    day_field = match.kind.day or next(
        iter(BY_CODE[match.kind.code].import_hints.ordered_dates), ""
    )
    day = next((f for f in match.open if f.name == day_field), None)
    if day is None or day.kind is not Kind.DATE or is_historic_field(day.name):
        return
    unknown = [
        h
        for h in match.unknown_headings
        if is_step_heading(h) and _is_dated_in_most_rows(h.column, rows)
    ]
    if not unknown:
        return
    first = min(unknown, key=lambda heading: heading.column)
    others = [h.column for h in match.rest if h is not first and is_step_heading(h)]
    others += [match.columns[f.name] for f in match.kind.fields if _is_assigned_step_date(match, f)]
    later = [column for column in others if _holds_dates(column, rows)]
    if all(comes_first(first.column, column, rows) for column in later):
        match.find(day, first)


def is_step_heading(heading: Heading) -> bool:
    """Whether dates under the heading may be those of a step in handling the matter."""
    word = heading.spellings[-1]
    return not (is_due(word) or is_auxiliary_heading(word) or _NON_STEP_DATE.search(word))


def _is_assigned_step_date(match: Match, field: Any) -> bool:
    held = field.name in match.columns and field.kind is Kind.DATE
    return held and not is_due(match.headings[field.name].spellings[-1])


def _column_cells(column: int, rows: Sequence[Row]) -> list[Any]:
    return [cell_at(row, column) for row in rows]


def _is_dated_in_most_rows(column: int, rows: Sequence[Row]) -> bool:
    lines = sum(sum(cell not in ("", None) for cell in row) > 2 for row in rows)
    filled = [cell for cell in _column_cells(column, rows) if cell not in ("", None)]
    date_count = sum(map(is_date, filled))
    return date_count >= max(MIN_DATES, MIN_DATED_SHARE * lines, MIN_DATED_SHARE * len(filled))


def _holds_dates(column: int, rows: Sequence[Row]) -> bool:
    filled = [cell for cell in _column_cells(column, rows) if cell not in ("", None)]
    return len(filled) > 1 and sum(map(is_date, filled)) >= MIN_DATED_SHARE * len(filled)


def comes_first(column: int, other: int, rows: Sequence[Row]) -> bool:
    """Whether the dates of `column` mostly precede those of `other`."""
    pairs = [
        (first, then)
        for one, two in zip(_column_cells(column, rows), _column_cells(other, rows), strict=True)
        if (first := _date_key(one)) and (then := _date_key(two))
    ]
    before = sum(_is_before(first, then) for first, then in pairs)
    return before >= MIN_EARLIEST_SHARE * len(pairs)


def _is_before(first: Day, then: Day) -> bool:
    """Whether the one day is no later; without its year January may be that of the next."""
    if first[0] and then[0]:
        return first <= then
    return first[1:] <= then[1:] or then[1] == 1 < first[1]


def _date_key(cell: Any) -> Day | None:
    """Return (year, month, day) with 0 for a missing part, or None without a month."""
    if cell in ("", None) or not is_date(cell):
        return None
    day = dates.read(cell).days[0]
    return (day.year or 0, day.month, day.day or 0) if day.month else None
