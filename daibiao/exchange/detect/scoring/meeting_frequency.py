"""Whose meetings a list without a title tells of: a congress meets a few times a year."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable

from daibiao.exchange.tables.fitting import Samples
from daibiao.lib import amounts, dates

_NUMBERED_MEETING = re.compile(r"第?([\d一二三四五六七八九十百]{1,4})次(?:会议?|例会)?")
# no township congress meets more often
MAX_SESSIONS_PER_YEAR = 4
MAX_SESSIONS_PER_TERM = 15


def meets_often(cells: Iterable[Samples]) -> bool:
    """Whether meetings are numbered, and there are too many of them for a congress."""
    columns = [[str(cell).strip() for cell in column.cells] for column in cells]
    for column in columns:
        numbers = [
            amounts.read_text(m[1]).value or 0
            for m in map(_NUMBERED_MEETING.fullmatch, column)
            if m
        ]
        if len(numbers) * 2 > len(column):
            return max(numbers) > MAX_SESSIONS_PER_TERM or any(
                _max_dates_per_year(other) > MAX_SESSIONS_PER_YEAR for other in columns
            )
    return False


def _max_dates_per_year(column: Iterable[str]) -> int:
    days = {day for text in column for day in dates.read_text(text).days[:1]}
    return max(Counter(day.year for day in days).values(), default=0)
