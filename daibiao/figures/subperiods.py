"""Parts of a year that can filter a flow: 上半年, 第三季度, 7月, 8月15日 (`8.15`).

They carry no year, so that the same code works for last year's comparison. THIS_YEAR is the last
year of a term, counted as that year's own report counts it. `since.2021-12-20` reaches back
beyond the period, and so does YEAR_TO_DATE, from 1 January to the period's last day.
`days.2025-01-01.2025-12-31` names any days, in the period or outside it.
"""

import re
from calendar import monthrange
from collections.abc import Callable
from contextlib import suppress
from datetime import date
from functools import lru_cache, partial
from itertools import combinations

from django.db.models import Q, TextChoices

from daibiao.core.registers.columns import Column, Kind
from daibiao.figures.conditions import PeriodCondition
from daibiao.lib.periods import Period
from daibiao.text.prose.lexicon.times import format_months


class Stretch(TextChoices):
    """The value names its first and its last month."""

    FIRST_HALF = "1-6", "上半年"
    SECOND_HALF = "7-12", "下半年"
    THREE_QUARTERS = "1-9", "前三季度"
    FIRST_QUARTER = "1-3", "第一季度"
    SECOND_QUARTER = "4-6", "第二季度"
    THIRD_QUARTER = "7-9", "第三季度"
    FOURTH_QUARTER = "10-12", "第四季度"
    TO_FEBRUARY = "1-2", "1至2月"
    TO_APRIL = "1-4", "1至4月"
    TO_MAY = "1-5", "1至5月"
    TO_JULY = "1-7", "1至7月"
    TO_AUGUST = "1-8", "1至8月"
    TO_OCTOBER = "1-10", "1至10月"
    TO_NOVEMBER = "1-11", "1至11月"
    JANUARY = "1", "1月"
    FEBRUARY = "2", "2月"
    MARCH = "3", "3月"
    APRIL = "4", "4月"
    MAY = "5", "5月"
    JUNE = "6", "6月"
    JULY = "7", "7月"
    AUGUST = "8", "8月"
    SEPTEMBER = "9", "9月"
    OCTOBER = "10", "10月"
    NOVEMBER = "11", "11月"
    DECEMBER = "12", "12月"


TIME = Column(field="in", heading="时间", kind=Kind.CHOICE, choices=Stretch)
THIS_YEAR = "this_year"
YEAR_TO_DATE = "to_date"
SINCE = "since."
BETWEEN = "days."
YEARS = range(1949, 2200)
_LAST_DAY = 31
_DAY = r"(?:[1-9]|1[0-2])\.(?:[1-9]|[12][0-9]|3[01])"
_DAYS = re.compile(f"{_DAY}(?:-{_DAY})?")
PARTS_OF_A_YEAR = ("1-6", "7-12", "1-3", "4-6", "7-9", "10-12")  # the halves and the quarters
_RANGES = frozenset(f"{first}-{last}" for first, last in combinations(range(1, 13), 2))


def is_stretch(value: str) -> bool:
    """Whether the value names days that `days_of` knows."""
    is_months = value in Stretch.values or value in _RANGES
    return is_months or is_counted_apart(value) or bool(_DAYS.fullmatch(value))


def is_range_of_months(value: str) -> bool:
    """Whether the value is a `Stretch`, or another range written like one: 3-5."""
    return value in Stretch.values or value in _RANGES


def is_counted_apart(stretch: str) -> bool:
    """Whether it takes the place of the period, instead of choosing among the period's rows."""
    return stretch in {THIS_YEAR, YEAR_TO_DATE} or bool(_first_day(stretch) or _span(stretch))


def parse_iso_day(text: str) -> date | None:
    """Return the day of 2025-03-01, which is the only form that a code has."""
    with suppress(ValueError):
        day = date.fromisoformat(text)
        if day.isoformat() == text and day.year in YEARS:
            return day
    return None


def _first_day(stretch: str) -> date | None:
    return parse_iso_day(stretch.removeprefix(SINCE)) if stretch.startswith(SINCE) else None


def stretch_between(days: Period) -> str:
    """Return the stretch of exactly these days."""
    return f"{BETWEEN}{days.first}.{days.last}"


def _span(stretch: str) -> Period | None:
    if not stretch.startswith(BETWEEN):
        return None
    first, last = map(parse_iso_day, stretch.removeprefix(BETWEEN).partition(".")[::2])
    return Period(first, last) if first and last and first <= last else None


def reaches_into(stretch: str, days: Period) -> bool:
    """Whether the stretch may have some of these days; one without a year always may."""
    if span := _span(stretch):
        return span.first <= days.last and days.first <= span.last
    return (_first_day(stretch) or days.first) <= days.last


def _span_label(days: Period) -> str:
    if days == Period.year(days.first.year):
        return f"{days.first.year}年"
    ends = dict.fromkeys((days.first, days.last))
    return "至".join(f"{day.year}年{day.month}月{day.day}日" for day in ends)


def stretch_label(stretch: str) -> str:
    """Return 上半年 for 1-6, and 8月15日 for 8.15."""
    if stretch in Stretch.values:
        return str(Stretch(stretch).label)
    if day := _first_day(stretch):
        return f"{day.year}年{day.month}月{day.day}日以来"
    if days := _span(stretch):
        return _span_label(days)
    if _DAYS.fullmatch(stretch):
        return "至".join(f"{day.replace('.', '月')}日" for day in stretch.split("-"))
    return {THIS_YEAR: "今年", YEAR_TO_DATE: "本年累计"}.get(stretch) or format_months(stretch)


def last_year_of(period: Period) -> Period:
    """Return the days of a term that lie in its last reporting year; of a year, all of them."""
    first, last = period.book_years
    return period if first == last else Period.year(last).until(period.last)


def days_of(stretch: str, period: Period) -> Period:
    """In the year in which the middle of the period lies."""
    if stretch == THIS_YEAR:
        return last_year_of(period)
    if stretch == YEAR_TO_DATE:
        return Period.year(period.last.year).until(period.last)
    if day := _first_day(stretch):
        return Period(min(day, period.last), period.last)
    if days := _span(stretch):
        return days
    year = (period.first + (period.last - period.first) / 2).year
    first, _, last = stretch.partition("-")
    ends = _day_in(year, first, default=1), _day_in(year, last or first, default=_LAST_DAY)
    return Period(min(ends), max(ends))


def first_whole_year(stretch: str) -> int | None:
    """Return the year with which a stretch begins, if it has all of that year and goes on."""
    days = _span(stretch)
    first = days.first if days and days.last.year > days.first.year else _first_day(stretch)
    return first.year if first and first == Period.year(first.year).first else None


@lru_cache(2000)
def days_of_stretch(stretch: str) -> Callable[[Period], Period]:
    """Return one function for each stretch, so that its figures share a source and a query."""
    return partial(days_of, stretch)


def _day_in(year: int, month_and_day: str, *, default: int) -> date:
    month, _, day = month_and_day.partition(".")
    return date(year, int(month), min(int(day or default), monthrange(year, int(month))[1]))


def within(path: str, stretch: str) -> PeriodCondition:
    """Dated in that part of the year; what the period leaves out stays out."""

    def condition(period: Period) -> Q:
        days = days_of(stretch, period)
        return Q(**{f"{path}__range": (days.first, days.last)})

    return PeriodCondition(condition)
