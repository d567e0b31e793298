"""The periods that reports cover: year, half, quarter, term, between sessions, or custom."""

from calendar import monthrange
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import pairwise

from daibiao.lib.date_text import format_day, format_month, format_month_day
from daibiao.lib.numerals import in_chinese
from daibiao.lib.periods import Period

QUARTERS = ("第一季度", "第二季度", "第三季度", "第四季度")


@dataclass(frozen=True, kw_only=True)
class ReportSpan:
    """A period that a report can cover; `name` is for menus, and `title` for a report's title."""

    key: str
    name: str
    period: Period
    title: str

    @property
    def is_term(self) -> bool:
        return self.key.startswith("term")

    def cut(self, day: date) -> ReportSpan:
        """Return the span ending on `day` at the latest. Raises ValueError before its start."""
        return replace(self, period=Period(self.period.first, min(day, self.period.last)))


def spans_of(year: int, office: Period, sessions: Sequence[date]) -> Iterator[ReportSpan]:
    """Yield the periods that a year's report can cover; `sessions` are sessions' last days."""
    title = f"{year}年"
    yield ReportSpan(key="office", name=f"{title}统计期间", period=office, title=title)
    if Period.year(year) != office:
        yield ReportSpan(key="year", name=f"{title}全年", period=Period.year(year), title=title)
    yield from _between_sessions(year, sessions)
    yield ReportSpan(key="h1", name="上半年", period=first_half(year), title=f"{title}上半年")
    second_half = Period(date(year, 7, 1), date(year, 12, 31))
    yield ReportSpan(key="h2", name="下半年", period=second_half, title=f"{title}下半年")
    for number, name in enumerate(QUARTERS):
        full_title = f"{title}{name}"
        yield ReportSpan(
            key=f"q{number + 1}",
            name=name,
            period=quarter(year, number),
            title=full_title,
        )


def month_spans(year: int) -> Iterator[ReportSpan]:
    """Yield the twelve months of a year as report periods."""
    for month in range(1, 13):
        days = Period(date(year, month, 1), date(year, month, monthrange(year, month)[1]))
        yield ReportSpan(
            key=f"m{month}", name=f"{month}月", period=days, title=f"{year}年{month}月"
        )


def last_year_span(year: int, office: Period) -> ReportSpan:
    """Return the office's reporting period of `year` as the "last year" choice of the next year."""
    return ReportSpan(key="last-year", name=f"{year}年度", period=office, title=f"{year}年")


def first_half(year: int) -> Period:
    return Period(date(year, 1, 1), date(year, 6, 30))


def quarter(year: int, number: int) -> Period:
    """Return a quarter of the year, with `number` from 0 to 3."""
    ends = [date(year, month, 1) for month in (4, 7, 10)] + [date(year + 1, 1, 1)]
    return Period(date(year, 3 * number + 1, 1), ends[number] - timedelta(days=1))


def quarter_of(period: Period) -> str:
    """Return the quarter's name if the period begins with one and ends within it; else ""."""
    number = (period.first.month - 1) // 3
    whole = quarter(period.first.year, number)
    return QUARTERS[number] if period.first == whole.first and period.last in whole else ""


def describe_period(period: Period) -> str:
    """Return a period's short name (2026年, 2026年第三季度), or else its first and last day."""
    year = period.first.year
    named = (span for span in spans_of(year, Period.year(year), ()) if span.period == period)
    if span := next(named, None):
        return span.title
    last = format_month_day(period.last) if period.last.year == year else format_day(period.last)
    return f"{format_day(period.first)}—{last}"


def custom_span(first: date, last: date) -> ReportSpan:
    return ReportSpan(
        key="own",
        name="自己定",
        period=Period(first, last),
        title=f"{last.year}年",
    )


def term_span(number: int, period: Period) -> ReportSpan:
    """Return the period of the congress's term of office with this number, named 第N届."""
    name = f"第{in_chinese(number)}届"
    return ReportSpan(key=f"term{number}", name=f"{name}任期", period=period, title=name)


def _between_sessions(year: int, sessions: Sequence[date]) -> Iterator[ReportSpan]:
    """Yield the periods between sessions that touch the year; the last ends on 31 December."""
    ends = [*sorted(sessions), date(year, 12, 31) + timedelta(days=1)]
    for number, (closed, following) in enumerate(pairwise(ends)):
        first, last = closed + timedelta(days=1), following - timedelta(days=1)
        if first <= last and year in {first.year, last.year}:
            yield ReportSpan(
                key=f"session{number}",
                name=f"{format_month(closed)}人代会到下一次"
                if following in sessions
                else f"{format_month(closed)}人代会以来",
                period=Period(first, last),
                title=f"{year}年",
            )
