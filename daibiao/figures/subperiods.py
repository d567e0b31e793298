"""Parts of a year that can filter a flow: 上半年, 第三季度, 7月.

They carry no year, so that the same code works for last year's comparison. THIS_YEAR is the last
year of a term, counted as that year's own report counts it.
"""

from __future__ import annotations

from calendar import monthrange
from datetime import date
from itertools import combinations

from django.db.models import Q, TextChoices

from daibiao.core.registers.columns import Column, Kind
from daibiao.figures.conditions import PeriodCondition
from daibiao.lib.periods import Period
from daibiao.text.prose.claims.scope import THIS_YEAR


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
PARTS_OF_A_YEAR = ("1-6", "7-12", "1-3", "4-6", "7-9", "10-12")  # the halves and the quarters
_RANGES = frozenset(f"{first}-{last}" for first, last in combinations(range(1, 13), 2))


def is_range_of_months(value: str) -> bool:
    """Whether the value is a `Stretch`, or another range written like one: 3-5."""
    return value in Stretch.values or value in _RANGES


def last_year_of(period: Period) -> Period:
    """Return the days of a term that lie in its last reporting year; of a year, all of them."""
    first, last = period.book_years
    return period if first == last else Period.year(last).until(period.last)


def days_of(stretch: str, period: Period) -> Period:
    """In the year in which the middle of the period lies."""
    if stretch == THIS_YEAR:
        return last_year_of(period)
    year = (period.first + (period.last - period.first) / 2).year
    first, _, last = stretch.partition("-")
    ends = int(last or first)
    return Period(date(year, int(first), 1), date(year, ends, monthrange(year, ends)[1]))


def within(path: str, stretch: str) -> PeriodCondition:
    """Dated in that part of the year; what the period leaves out stays out."""

    def condition(period: Period) -> Q:
        days = days_of(stretch, period)
        return Q(**{f"{path}__range": (days.first, days.last)})

    return PeriodCondition(condition)
