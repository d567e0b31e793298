"""A remark that corrects the year of its line: 年份有误，更正为2025年."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable

from daibiao.lib.dates import Day
from daibiao.reading.lines import Line
from daibiao.reading.remarks import Remark
from daibiao.reading.years import to_calendar_date


def check_year_correction(
    line: Line, name: str, heading_of: Callable[[str], str], remark: Remark
) -> None:
    """Ask about an otherwise valid date whose year the remark corrects: 年份有误，更正为2025年."""
    year, day = remark.year, line.values.get(name)
    has_problem = any(problem.field == name for problem in line.problems)
    if year is None or has_problem or not isinstance(day, dt.date) or day.year == year:
        return
    line.doubt(
        "year_typo",
        f"“{heading_of(name)}”写的是{day.year}年，备注更正为{year}年",
        field=name,
        suggestion=to_calendar_date(Day(year, day.month, day.day), year),
        evidence=f"备注：{remark.text}",
    )
