"""Give the words for a paper's area and period, which fill `{$place}`, `{$since}` and so on."""

from datetime import date, timedelta

from django.utils import timezone

from daibiao.lib.date_text import format_day
from daibiao.lib.numerals import in_chinese
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.periods import quarter_of

DAYS_IN_A_YEAR = 365
JUNE = 6
DECEMBER = 12


def scope_words(scope: ReportScope) -> dict[str, str]:
    """Return the words for a paper's area and period, by placeholder name (`place`, `since`).

    An empty word makes a pattern omit its clause.
    """
    period = scope.period
    county = scope.town.county if scope.town else scope.place
    above = county.name[-1] if county and county.name[-1] in "区市旗" else "县"
    title, since, whole, ahead = _time(scope)
    return {
        "place": scope.place_word if scope.town else above,
        "county": above,
        "streets": "（街道）" * scope.includes_streets,
        "committees": "（街道工委）" * scope.includes_streets,
        "title": title,
        "since": since,
        "whole": whole,
        "ahead": ahead,
        "stretch": f"{format_day(period.first)}至{format_day(period.last)}",
        "as_of": _as_of(
            scope.cut_off, with_year=scope.is_several_years or scope.cut_off.year != scope.year
        ),
        "day": format_day(max(period.first, scope.cut_off)),
        "today": format_day(timezone.localdate()),
        # conditions for `{?$…}` and `{!$…}`; never printed
        "congress": "" if scope.town and scope.town.is_street else "是",
        "term": "是" if scope.is_several_years else "",
        "ended": "是" if scope.is_year or scope.is_several_years else "",
    }


def _as_of(day: date, *, with_year: bool) -> str:
    is_months_end = (day + timedelta(days=1)).day == 1
    year = f"{day.year}年" * with_year
    return f"截至{year}{day.month}月" + ("底" if is_months_end else f"{day.day}日")


def years_in_words(period: Period) -> str:
    """Return a period's length in whole years, in Chinese words: 四年."""
    years = max(1, round((period.last - period.first).days / DAYS_IN_A_YEAR))
    return f"{in_chinese(years)}年" if years != 2 else "两年"  # noqa: PLR2004


def _time(scope: ReportScope) -> tuple[str, str, str, str]:
    """Return four phrases for the period: for a title, an opening, a total and the outlook.

    For a whole year: 2026年, 一年来, 全年 and 2027年.
    """
    period, year = scope.period, f"{scope.year}年"
    if scope.is_several_years:
        since = f"{years_in_words(period)}来"
        return f"{period.first.year}—{year}", since, "任期内", "今后"
    if scope.is_year:
        is_whole = (
            period.last.month == DECEMBER or period.first.month > 1 or period.last.year > scope.year
        )
        return (
            year,
            "一年来" if is_whole else "今年以来",
            "全年" if is_whole else "今年",
            f"{scope.year + 1}年",
        )
    if scope.is_half_year and period.last.month <= JUNE:
        return f"{year}上半年", "上半年", "上半年", "下半年"
    if quarter := quarter_of(period):
        return year + quarter, year + quarter, "", "下一步"
    is_from_january = (period.first.month, period.first.day) == (1, 1)
    return year, "今年以来" if is_from_january else f"{format_day(period.first)}以来", "", "下一步"
