"""Pure functions that choose reception days, assign deputies and describe the schedule."""

from calendar import monthrange
from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from datetime import date
from itertools import groupby

from daibiao.lib.date_ranges import format_days
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.lib.periods import Period

ORDINALS = "一二三四五"
DAYS_OF_A_WEEK = 7
MIN_PATTERN_DAYS = 3  # a pattern must also cover three quarters of all days
MAX_LISTED_DAYS = 4


def days_of_month(period: Period, number: int) -> list[date]:
    """That day of each month; in a short month the last one."""
    days = [date(y, m, min(number, monthrange(y, m)[1])) for y, m in _months(period)]
    return [day for day in days if period.first <= day <= period.last]


def weekdays_of_month(period: Period, ordinal: int, weekday: int) -> list[date]:
    """The first, second … fourth Monday (0) … Sunday (6) of each month."""
    days = []
    for year, month in _months(period):
        first = (weekday - date(year, month, 1).weekday()) % DAYS_OF_A_WEEK
        day = date(year, month, 1 + first + DAYS_OF_A_WEEK * (ordinal - 1))
        days.append(day)
    return [day for day in days if period.first <= day <= period.last]


def _months(period: Period) -> Iterable[tuple[int, int]]:
    first = period.first.year * 12 + period.first.month - 1
    last = period.last.year * 12 + period.last.month - 1
    return [(month // 12, month % 12 + 1) for month in range(first, last + 1)]


def assign_duties[T: Hashable](
    days: Sequence[date], deputies: Sequence[T], served: Mapping[T, int], each: int
) -> list[tuple[date, list[T]]]:
    """Assign `each` deputies to every day, preferring those with the fewest duties so far."""
    return fill_places([(day, deputies, each) for day in days], served)


def fill_places[T: Hashable](
    days: Sequence[tuple[date, Sequence[T], int]], served: Mapping[T, int]
) -> list[tuple[date, list[T]]]:
    """The same for days given as (day, who may be chosen, number of places)."""
    duty_count = Counter(served)
    last_turn: dict[T, int] = {}
    rota = []
    for turn, (day, deputies, places) in enumerate(days):
        order = sorted(deputies, key=lambda deputy: (duty_count[deputy], last_turn.get(deputy, -1)))
        chosen = order[:places]
        for person in chosen:
            duty_count[person] += 1
            last_turn[person] = turn
        rota.append((day, chosen))
    return rota


def describe_pattern(days: Iterable[date]) -> str:
    """Return the pattern of most days (每月15日, 每月第三个星期五, 每个星期五), or "" if none."""
    dates = sorted(set(days))
    if len(dates) < MIN_PATTERN_DAYS:
        return ""
    weekday, matching = Counter(day.weekday() for day in dates).most_common(1)[0]
    if (
        _is_pattern(matching, dates)
        and len(dates) > len({(day.year, day.month) for day in dates}) * 2
    ):
        return f"每个星期{WEEKDAYS[weekday]}"
    number, matching = Counter(day.day for day in dates).most_common(1)[0]
    if _is_pattern(matching, dates):
        return f"每月{number}日"
    (nth, weekday), matching = Counter(_week_and_weekday(day) for day in dates).most_common(1)[0]
    if _is_pattern(matching, dates) and nth < len(ORDINALS):
        return f"每月第{ORDINALS[nth]}个星期{WEEKDAYS[weekday]}"
    return ""


def _is_pattern(matching: int, days: Sequence[date]) -> bool:
    return matching >= MIN_PATTERN_DAYS and matching * 4 >= len(days) * 3


def _week_and_weekday(day: date) -> tuple[int, int]:
    return (day.day - 1) // DAYS_OF_A_WEEK, day.weekday()


def describe_days(days: Iterable[date], year: int | None = None) -> str:
    """List the days (3月15日、7月20日), or summarise them if there are many.

    `year` is the reader's; days of another year are given theirs.
    """
    dates = sorted(set(days))
    if len(dates) > MAX_LISTED_DAYS:
        listed = _list_days(dates[:MAX_LISTED_DAYS], year)
        return describe_pattern(dates) or f"{listed}等{len(dates)}天"
    return _list_days(dates, year)


def _list_days(dates: Sequence[date], year: int | None) -> str:
    return "、".join(
        format_days(days) if year in (None, own) else f"{own}年{format_days(days)}"
        for own, days in groupby(dates, key=lambda day: day.year)
    )
