"""Public holidays: the State Council's notices since 2004, and the statutory days of any year."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from functools import cache

from chinese_calendar.constants import Holiday, holidays, workdays

SOURCE = "国务院办公厅放假通知"
NAMES = {holiday.value: holiday.chinese for holiday in Holiday}
FIXED_HOLIDAYS = ((1, 1), (5, 1), (5, 2), (10, 1), (10, 2), (10, 3))  # month, day


def known_days() -> Iterator[tuple[date, str, bool]]:
    """Day, name of the holiday it belongs to, whether it is off."""
    for day, name in holidays.items():
        yield day, NAMES[name], True
    for day, name in workdays.items():
        yield day, NAMES[name], False


def last_known_year() -> int:
    return max(day.year for day, _, _ in known_days() if (day.month, day.day) == (10, 1))


@cache
def statutory_days(year: int) -> frozenset[date]:
    """Return a year's holidays under 全国年节及纪念日放假办法, article 2, as amended in 2024.

    Days in lieu of a holiday on a weekend are left out: only the yearly notice fixes their dates.
    """
    # Imported late, because only a year without a notice needs it. The library's public `China`
    # will not do: it mixes the moved days of the notices that it knows into the statutory ones.
    from holidays.calendars.chinese import _ChineseLunisolar  # noqa: PLC0415

    days = {date(year, month, day) for month, day in FIXED_HOLIDAYS}
    lunar = _ChineseLunisolar()
    new_year, _ = lunar.lunar_new_year_date(year)
    if new_year:  # None in a mistyped year beyond the library's tables
        days.update(new_year + timedelta(days=offset) for offset in range(-1, 3))  # 除夕 to 初三
        festivals = (lunar.qingming_date, lunar.dragon_boat_date, lunar.mid_autumn_date)
        days.update(day for date_in in festivals if (day := date_in(year)[0]))
    return frozenset(days)
