"""Parse when a plan item is due from free text: 11月下旬, 一季度, 3—4月."""

from __future__ import annotations

import re
from datetime import date

from daibiao.lib.date_ranges import Month
from daibiao.lib.dates import PartialDate, read_text
from daibiao.lib.periods import Period

QUARTERS = {"一": 1, "二": 2, "三": 3, "四": 4, "1": 1, "2": 2, "3": 3, "4": 4}
_QUARTER = re.compile(r"第?([一二三四1-4])\s*季度")
SPANS = {"上半年": (1, 6), "下半年": (7, 12), "全年": (1, 12), "年底": (12, 12), "年内": (1, 12)}


def parse_time_window(text: str, year: int) -> Period | None:
    """Return the period that the text describes, or None if it names no time in `year`."""
    quarter = _QUARTER.search(text)
    if quarter:
        last = QUARTERS[quarter[1]] * 3
        return _months(year, last - 2, last)
    for name, (first, last) in SPANS.items():
        if name in text:
            return _months(year, first, last)
    return _parse_dates(text, year)


def _parse_dates(text: str, year: int) -> Period | None:
    written = read_text(text)
    if not written.days or written.impossible:
        return None
    periods = [_to_period(day, year) for day in written.days]
    first, last = min(p.first for p in periods), max(p.last for p in periods)
    return Period(first, last) if first.year == last.year == year else None


def _to_period(day: PartialDate, year: int) -> Period:
    actual_year = day.year or year
    if day.month is None:
        return Period.year(actual_year)
    if day.day is not None:
        return Period(date(actual_year, day.month, day.day), date(actual_year, day.month, day.day))
    month = Month(actual_year, day.month, day.part)
    span = month.as_span()
    return Period(span.first, span.last) if span else Period(month.first, month.last)


def _months(year: int, first: int, last: int) -> Period:
    return Period(Month(year, first).first, Month(year, last).last)
