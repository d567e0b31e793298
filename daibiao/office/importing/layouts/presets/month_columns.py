"""Reshape a work plan with one column per month into planned date, status and completion date."""

import datetime as dt
import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from daibiao.lib import dates
from daibiao.lib.date_text import format_day
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.parsers.legend import SignLegend
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.time_headings import is_month
from daibiao.office.parsing.headings import ColumnHeading

_TO_DO = re.compile(r"工作|任务|事项|内容|活动|项目|计划|要点|安排|[做干办]什么|什么事")
_NOT_YET = re.compile(r"[未没]|尚|还在|正在|推[迟后]|延期")
_INTENDED = re.compile(r"打算|计划|预计|准备|安排|拟|要[做办干]|应[做办]|待")
_DONE = re.compile(r"完成|[做办搞开干]完|办结|办好|做好|落实|开展|结束|已|了$")
_OPEN_SIGNS = frozenset("○◯〇oO△☆□◇")
_FULL_SIGNS = frozenset("●√✓✔▲★■◆")
_STATE_HEADING = re.compile(r"(?:状态|进度|进展|完成情况|落实情况|完成(?:时间|日期))$")
_DONE_HEADING = re.compile(r"(?:是否|有没有|有无).{0,2}(?:完成|落实|开展|办结)")
_NAMES = ("计划时间", "完成情况", "完成时间")
MIN_MONTHS = 3
MIN_KNOWN_SHARE = 0.7


# Monthly columns with symbols for planned and done: ○ in May, ● in June.


class _Mark(NamedTuple):
    when: str  # the month, or the day that stands there
    done: bool
    unknown: str = ""


def join_month_marks(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Replace the month columns with planned date, state and completion date."""
    months = [h for h in header.headings if is_month(h.text)]
    others = [h for h in header.headings if h not in months]
    if len(months) < MIN_MONTHS or not any(_TO_DO.search(h.text) for h in others):
        return sheet, header
    body = TableBody(sheet, header, end)
    legend = SignLegend(body)
    marks_at: dict[int, list[_Mark]] = {}
    for at, row in body.data():
        cells = [(h, row[h.column]) for h in months if h.column < len(row)]
        marks_at[at] = [
            _parse_mark(h.text.strip(), raw, legend) for h, raw in cells if raw not in ("", None)
        ]
    known = [not mark.unknown for marks in marks_at.values() for mark in marks]
    if sum(known) < max(MIN_KNOWN_SHARE * len(known), 1):
        return sheet, header  # these columns say something else
    rows = list(sheet.rows)
    columns = [heading.column for heading in months]
    # beside 是否完成 a tick only says when it was planned
    answered = any(_DONE_HEADING.search(h.text) or _STATE_HEADING.search(h.text) for h in others)
    names = _NAMES[:1] if answered else _NAMES
    for at, marks in marks_at.items():
        rows[at] = [*rows[at], *[""] * (max(columns) + 1 - len(rows[at]))]
        for column in columns:
            rows[at][column] = ""
        for column, value, _ in zip(columns, _summarize_marks(marks), names, strict=False):
            rows[at][column] = value
    new = [ColumnHeading(column, name) for column, name in zip(columns, names, strict=False)]
    headings = sorted([*others, *new], key=lambda heading: heading.column)
    return replace(sheet, rows=rows), replace(header, headings=tuple(headings))


def _parse_mark(month: str, raw: Any, legend: SignLegend) -> _Mark:
    """Parse a work plan's cell under a month as planned (○) or done (●), with its date.

    Text that is neither goes to `unknown`.
    """
    if isinstance(raw, dt.date):
        return _Mark(format_day(raw), done=True)
    text = str(legend.word_for(raw)).strip()
    if text in _OPEN_SIGNS or _NOT_YET.search(text):
        return _Mark(month, done=False)
    if _INTENDED.search(text) and "已" not in text:
        return _Mark(month, done=False)
    if text in _FULL_SIGNS or _DONE.search(text):
        day = next(iter(dates.read_text(text).days), None)
        whole = day is not None and day.month and day.day
        return _Mark(f"{day.month}月{day.day}日" if day and whole else month, done=True)
    return _Mark(month, done=False, unknown=text)


def _summarize_marks(marks: Sequence[_Mark]) -> tuple[str, str, str]:
    """Return (planned date, state, completion date).

    A task planned again after completion is not done. One done in its planned month gets no
    completion date.
    """
    if not marks:
        return "", "", ""
    planned = [mark.when for mark in marks if not mark.done] or [marks[0].when]
    if not marks[-1].done:
        return planned[-1], marks[-1].unknown or "未完成", ""
    done = marks[-1].when
    return planned[0], "已完成", "" if done == planned[0] or "季" in done else done
