"""Dates that are not a single day: years, months, spans and lists of days.

A day is a plain ``datetime.date``; what a clerk leaves open stays open here.
"""

import datetime as dt
import itertools
from calendar import monthrange
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from typing import Any, TypeGuard


class YearOnly(dt.date):
    """A day of which only the year is known. It sorts and is stored as 1 January."""

    __slots__ = ()

    @classmethod
    def of(cls, year: int) -> YearOnly:
        return cls(year, 1, 1)


def is_year_only(value: object) -> bool:
    # Arithmetic on a date keeps its class, so the class alone does not tell.
    return type(value) is YearOnly and (value.month, value.day) == (1, 1)


class MonthOnly(dt.date):
    """The first day of a month, standing for the month, so that it is written without a day."""

    __slots__ = ()


def is_month_only(value: object) -> bool:
    return type(value) is MonthOnly and value.day == 1


def with_part_of_month(day: dt.date | None, *, month_only: bool) -> dt.date | None:
    """Return a stored day as MonthOnly if its row knows no more, keeping the 21 that means 下旬."""
    if day is None or not month_only or is_year_only(day):
        return day
    return MonthOnly(day.year, day.month, day.day)


def day_as_known(day: dt.date | None, *, month_only: bool) -> dt.date | None:
    """Return a stored day for display: as MonthOnly if its row knows only the month."""
    if day is None or not month_only or is_year_only(day):
        return day
    return MonthOnly(day.year, day.month, 1)


def known_day(day: dt.date | None) -> dt.date | None:
    """Return the day, or None if only its year is known: no deadline counts from that."""
    return None if is_year_only(day) else day


def is_before(day: dt.date, other: dt.date) -> bool:
    """Whether `day` is surely the earlier one, though only its year may be known."""
    return day.year < other.year if is_year_only(day) else day < other


def is_coarser(day: object, other: object) -> bool:
    """Whether `day` is only the year or the month in which the more exact `other` lies."""
    if not (isinstance(day, dt.date) and isinstance(other, dt.date)) or is_year_only(other):
        return False
    if is_year_only(day):
        return day.year == other.year
    is_month_of_day = type(day) is MonthOnly and type(other) is not MonthOnly
    return is_month_of_day and (day.year, day.month) == (other.year, other.month)


def unknown_days(values: Mapping[str, Any]) -> dict[str, YearOnly]:
    """Return those values of a row marked `year_only` that stand for a year."""
    days = {name: value for name, value in values.items() if type(value) is dt.date}
    return {name: YearOnly.of(d.year) for name, d in days.items() if (d.month, d.day) == (1, 1)}


def unknown_days_of_months(values: Mapping[str, Any], names: Iterable[str]) -> dict[str, MonthOnly]:
    """Return those of the named values that stand for a month: a later day has replaced others."""
    days = {name: day for name in names if isinstance(day := values.get(name), dt.date)}
    return {name: MonthOnly(day.year, day.month, 1) for name, day in days.items() if day.day == 1}


@dataclass(frozen=True, slots=True, order=True)
class Month:
    """A month without a day, e.g. 2023年5月; ``part`` is 上旬, 中旬, 下旬, 月底 or nothing."""

    year: int
    month: int
    part: str = ""

    def __str__(self) -> str:
        return f"{self.year:04d}-{self.month:02d}"

    @property
    def first(self) -> dt.date:
        return dt.date(self.year, self.month, 1)

    def as_span(self) -> Span | None:
        """The ten days of 上旬, 中旬 or 下旬; None where no third is named."""
        days = _THIRDS.get(self.part)
        if days is None:
            return None
        start, end = days
        last = dt.date(self.year, self.month, end) if end else self.last
        return Span(dt.date(self.year, self.month, start), last)

    @property
    def last(self) -> dt.date:
        return dt.date(self.year, self.month, monthrange(self.year, self.month)[1])


@dataclass(frozen=True, slots=True, order=True)
class Span:
    """Several days in a row that are one happening, e.g. 1月10日至11日."""

    first: dt.date
    last: dt.date

    def __str__(self) -> str:
        return f"{self.first}/{self.last}"


_THIRDS = {"上旬": (1, 10), "中旬": (11, 20), "下旬": (21, 0)}
DateValue = dt.date | Month | Span


def first_day(when: DateValue) -> dt.date:
    return when if isinstance(when, dt.date) else when.first


def is_consecutive(days: Any) -> TypeGuard[tuple[dt.date, ...]]:
    """Whether the value is several days, each the day after the one before."""
    if not isinstance(days, tuple) or not all(isinstance(day, dt.date) for day in days):
        return False
    return all(b - a == dt.timedelta(days=1) for a, b in itertools.pairwise(days))


def format_days(days: Iterable[date]) -> str:
    """The days in words: 3月15日、7月20日; of one month 3月15日、20日."""
    months = groupby(sorted(set(days)), key=lambda day: (day.year, day.month))
    return "、".join(_of_month(month, list(dates)) for (_, month), dates in months)


def _of_month(month: int, days: list[date]) -> str:
    return f"{month}月" + "、".join(f"{day.day}日" for day in days)
