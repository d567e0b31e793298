"""Format a list of dates in Chinese, grouped by month."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from itertools import groupby


def format_days(days: Iterable[date]) -> str:
    """The days in words: 3月15日、7月20日; of one month 3月15日、20日."""
    months = groupby(sorted(set(days)), key=lambda day: (day.year, day.month))
    return "、".join(_of_month(month, list(dates)) for (_, month), dates in months)


def _of_month(month: int, days: list[date]) -> str:
    return f"{month}月" + "、".join(f"{day.day}日" for day in days)
