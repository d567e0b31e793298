"""Extracts a row's only date from a meeting's name: 第2次主席团会议（3月14日）."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.fitting import is_date
from daibiao.exchange.tables.headers import Header
from daibiao.exchange.tables.sections import split_day
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import is_ditto
from daibiao.reading.headings import Heading

_HEADING = "日期"
_DATE_HEADING = re.compile(r"(?:时间|日期|日子|哪天|何时|什么时候)")
_LATER = re.compile(r"期限|时限|截止|计划|答复|反馈|办结|落实|整改|交办|转交|完成|解决|回复|报告")
_A_MEETING = re.compile(r"会议?(?:上|期间)?$|大会|例会|会议|活动$|培训班?$|视察$|调研$|评议$")
MIN_DATES = 2
MIN_DATED_SHARE = 0.8
SAMPLE_ROWS = 200


def extract_meeting_date(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Add a date column on the right, if no other column has the row's date."""
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    if any(_is_own_day(body, heading) for heading in header.headings):
        return sheet, header
    candidates = [heading for heading in header.headings if _holds_dated_meetings(body, heading)]
    if len(candidates) != 1:
        return sheet, header
    column, rows = candidates[0].column, list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        if day := _day_in(rows[at], column):
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), day]
        elif column < len(rows[at]) and is_ditto(str(rows[at][column])):
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), rows[at][column]]
    headings = (*header.headings, Heading(width, _HEADING))
    moved = (*header.moved, (width, column))
    return replace(sheet, rows=rows), replace(header, headings=headings, moved=moved)


def _is_own_day(body: Sequence[Sequence[Any]], heading: Heading) -> bool:
    """Whether the column may be the row's own date, not that of a later step."""
    if _LATER.search(heading.text):
        return False
    cells = [row[heading.column] for row in body if heading.column < len(row)]
    return bool(_DATE_HEADING.search(heading.text)) or any(map(is_date, cells))


def _holds_dated_meetings(body: Sequence[Sequence[Any]], heading: Heading) -> bool:
    cells = [row[heading.column] for row in body if heading.column < len(row)]
    filled = [cell for cell in cells if cell not in ("", None) and not is_ditto(str(cell))]
    days = sum(bool(_day_in([cell], 0)) for cell in filled)
    return days >= max(MIN_DATES, MIN_DATED_SHARE * len(filled)) and not _LATER.search(heading.text)


def _day_in(row: Sequence[Any], column: int) -> str:
    """Return the date beside a meeting's name in the cell, or ""."""
    text = row[column] if column < len(row) else ""
    if not isinstance(text, str):
        return ""
    words, days = split_day(text)
    if not days or not words or not _A_MEETING.search(words) or not (days[0].month and days[0].day):
        return ""
    year = f"{days[0].year}年" if days[0].year else ""
    return f"{year}{days[0].month}月{days[0].day}日"
