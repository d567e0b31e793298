"""The one period of a county's request, and the period that an answer was counted for."""

from collections.abc import Iterable
from datetime import timedelta

from django.utils import timezone

from daibiao.county.sheet_headings import times_above
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.sheets import Workbook
from daibiao.lib.sheets.model import Sheet
from daibiao.papers.reports.periods import quarter, quarter_of
from daibiao.text.prose.periods import NamedPeriod, read_period


def describe_period(period: Period) -> str:
    return f"{format_day(period.first)}至{format_day(period.last)}"


def name_period(period: Period) -> str:
    """Return 第三季度, 4月至9月 or 11月 for whole months of one year, and else the days."""
    first, last = period.first, period.last
    if first.year != last.year or first.day != 1 or (last + timedelta(days=1)).day != 1:
        return describe_period(period)
    if period == Period.year(first.year):
        return "全年"
    if period == quarter(first.year, (first.month - 1) // 3):
        return quarter_of(period)
    return "至".join(f"{month}月" for month in sorted({first.month, last.month}))


def name_with_year(period: Period) -> str:
    """Return 2026年第三季度; a period that is named by its days has its year already."""
    name, year = name_period(period), f"{period.first.year}年"
    return name if name.startswith(year) else year + name


def period_in_title(title: str, year: int) -> Period | None:
    """Return the days that a notice's title names, if it clearly does. `year` is the likeliest."""
    today = timezone.localdate()
    named = read_period(title, today)
    return _days_of(named, today.year if named.years_back is not None else year)


def period_of_answer(answer: Workbook, form: Workbook, asked: Period | None) -> Period | None:
    """Return the period that was asked for, unless the town wrote another above its table."""
    year = asked.last.year if asked else timezone.localdate().year
    theirs, ours = (_periods_above(book, year) for book in (answer, form))
    return next((days for days in reversed(theirs) if days not in ours), asked)


def period_above(sheet: Sheet, year: int) -> Period | None:
    """Return the period that the lines above a table name last. `year` is the likeliest."""
    return next(reversed(_periods_above([sheet], year)), None)


def _periods_above(sheets: Iterable[Sheet], year: int) -> list[Period]:
    named = (one for sheet in sheets if not sheet.hidden for one in times_above(sheet))
    return [*filter(None, (_days_of(one, year) for one in named))]


def _days_of(named: NamedPeriod, this_year: int) -> Period | None:
    if named.is_unclear or not named.words:
        return None
    year = named.year_from(this_year)
    return named.part_of(year) or Period.year(year)
