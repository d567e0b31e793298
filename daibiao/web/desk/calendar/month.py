"""The month grid, with each day's events and deadlines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from django.urls import reverse

from daibiao.dossier.books import find_register_row
from daibiao.events.models import EventKind
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.plans.agenda import DatedEvent
from daibiao.registers.due import ActionPage, Due
from daibiao.web.desk.leading import row_url

DAY = timedelta(days=1)
WEEK = 7
CSS_BY_KIND = {
    EventKind.SESSION: "meet",
    EventKind.PRESIDIUM: "meet",
    EventKind.RECEPTION: "duty",
}
SHORT_LABELS = {
    EventKind.RECEPTION: "接待",
    EventKind.PRESIDIUM: "主席团",
    EventKind.ACTIVITY: "活动",
}


@dataclass(frozen=True)
class DayMark:
    """A calendar entry; `look` is its CSS class and `kind` its label."""

    look: str
    kind: str
    title: str
    href: str
    is_planned: bool = False


@dataclass(frozen=True)
class MonthDay:
    day: date
    is_inside: bool
    is_today: bool
    rest: str
    marks: Sequence[DayMark]


def month_period(day: date) -> Period:
    first = day.replace(day=1)
    return Period(first, months_after(first, 1) - DAY)


def build_weeks(
    month: Period, today: date, marks: dict[date, list[DayMark]], rests: dict[date, str]
) -> list[list[MonthDay]]:
    """Whole weeks from Monday, as many as touch the month."""
    first = month.first - DAY * month.first.weekday()
    length = (month.last - first).days // WEEK + 1
    days = [first + DAY * number for number in range(length * WEEK)]
    shown = [
        MonthDay(day, day in month, day == today, rests.get(day, ""), marks.get(day, ()))
        for day in days
    ]
    return [shown[start : start + WEEK] for start in range(0, len(shown), WEEK)]


def marks_by_day(
    dated: Iterable[DatedEvent], dues: Iterable[Due], month: Period
) -> dict[date, list[DayMark]]:
    """Return the entries by day; an event of several days appears on each."""
    marks: defaultdict[date, list[DayMark]] = defaultdict(list)
    for event in dated:
        for day in _days(event, month):
            marks[day].append(_event_mark(event))
    for due in dues:
        if due.ends and due.ends in month:
            row = "" if due.row is None else str(due.row)
            href = row_url(ActionPage.ROW if row else due.address_of, due.register, row)
            title = f"（暂定）{due.title}" if due.is_provisional else due.title
            marks[due.ends].append(DayMark("late", "到期", title, href))
    return marks


def _days(dated: DatedEvent, month: Period) -> Iterator[date]:
    day = max(dated.first, month.first)
    while day <= min(dated.last, month.last):
        yield day
        day += DAY


def _event_mark(dated: DatedEvent) -> DayMark:
    kind = EventKind(dated.event.kind)
    row_args = find_register_row(dated.event)
    return DayMark(
        look=CSS_BY_KIND.get(kind, "done"),
        kind=SHORT_LABELS.get(kind, kind.label),
        title=str(dated.event.home or dated.event.title)
        if kind == EventKind.RECEPTION
        else dated.event.title,
        href=reverse("row", args=row_args) if row_args else "",
        is_planned=dated.is_planned,
    )
