"""The display in the town hall: the figures of the year reported on, and upcoming events.

It is reached by a home's QR token, so that no account stays logged in on a public machine.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from daibiao.core.places.models import Township, Village
from daibiao.core.places.queries import period_of, report_years, year_so_far
from daibiao.core.registers.due import describe_days_left
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import FigureResult
from daibiao.figures.measure import Number, normalize_number
from daibiao.figures.series import MonthValue, by_months, by_part
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.records.events.models import Event
from daibiao.records.matters.models.opinions import REGISTER as OPINIONS
from daibiao.records.matters.selectors import published_suggestions, suggestions_awaiting_reply
from daibiao.records.plans.calendar_events import DatedEvent, list_events
from daibiao.web import chart_geometry
from daibiao.web.public.qr_codes import resolve_code

REFRESH_SECONDS = 300
SHOWN_FIGURES = (
    ("opinions.received", "收集群众意见"),
    ("opinions.concluded", "已办结"),
    ("suggestions.assigned", "交办代表建议"),
    ("disputes.settled", "化解矛盾纠纷"),
    ("visits.household_visits", "走访联系户"),
    ("training.sessions", "培训"),
)
VILLAGE = OPINIONS.column("village")
RECEIVED = "opinions.received"
CONCLUDED = "opinions.concluded"
MAX_VILLAGES = 12
MAX_LIST_ITEMS = 3
UPCOMING_PERIOD = timedelta(days=60)
# The monthly chart, in SVG units. The margins hold the month names and the highest value.
WIDTH = 640
HEIGHT = 226
BOTTOM_MARGIN = 46
TOP_MARGIN = 30
BAR_WIDTH = 32


@dataclass(frozen=True)
class Total:
    """A figure with last year's value; `before` is None if last year has no records."""

    name: str
    now: FigureResult
    before: FigureResult | None


@dataclass(frozen=True)
class VillageBar:
    """A village's opinions; `width` and `done` are percentages of the longest bar."""

    name: str
    concluded: Number
    others: Number
    width: float
    done: float

    @property
    def total(self) -> Number:
        return self.concluded + self.others


@dataclass(frozen=True)
class MonthColumn:
    """One bar of the monthly chart; `x` is its centre and `y` its top."""

    name: str
    value: Number
    x: int
    y: int

    @property
    def left(self) -> int:
        return self.x - BAR_WIDTH // 2

    @property
    def height(self) -> int:
        return HEIGHT - BOTTOM_MARGIN - self.y

    @property
    def above(self) -> int:
        return self.y - 8


@cache_control(public=True, max_age=REFRESH_SECONDS)
@require_safe
def show_screen(request: HttpRequest, token: str) -> HttpResponse:
    """Render the display; `?year=` keeps it on one year. Raises Http404 for an unknown token."""
    town = resolve_code(token).town
    now = timezone.localtime()
    today = now.date()
    period = _shown_period(town, request.GET.get("year", ""), today)
    towns = Township.objects.filter(pk=town.pk)
    months = by_months([BY_CODE[RECEIVED]], towns, [period, period.a_year_earlier])
    context = {
        "town": town,
        "period": period,
        "now": datetime.combine(today, now.time()),
        "today": today,
        "gate": PublicGate(town),
        "fresh": REFRESH_SECONDS,
        "totals": _build_totals(town, period),
        "villages": _build_village_bars(towns, period),
        "columns": _build_month_bars(months[0][RECEIVED], months[1][RECEIVED]),
        "line": _build_last_year_line(months[0][RECEIVED], months[1][RECEIVED]),
        "papers": [
            (paper, describe_days_left(paper.due_on or today, today))
            for paper in suggestions_awaiting_reply(town)[:MAX_LIST_ITEMS]
        ],
        "next": _find_upcoming_events(town, today),
        "done": published_suggestions(town, today)[:MAX_LIST_ITEMS],
    }
    return render(request, "public/screen.html", context)


def _shown_period(town: Township, asked: str, today: date) -> Period:
    years = {str(row.year): row.year for row in report_years(town, today) if row.year <= today.year}
    year = years.get(asked) or year_reported_on(town.pk, today)
    return year_so_far(town, today) if year == today.year else period_of(town, year).until(today)


def _build_totals(town: Township, period: Period) -> list[Total]:
    """Leave out a figure that is unknown or 0 in both years."""
    figures = [BY_CODE[code] for code, _ in SHOWN_FIGURES]
    now, before = (totals_of(town, days, figures) for days in (period, period.a_year_earlier))
    return [
        Total(name, now[code], before[code] if before[code].value else None)
        for code, name in SHOWN_FIGURES
        if now[code].value is not None and (now[code].value or before[code].value)
    ]


def _build_village_bars(towns: QuerySet[Township], period: Period) -> list[VillageBar]:
    """Return bars in the villages' own order, never ranked, for those that have opinions."""
    received, concluded = (
        {part.key: part.value for part in by_part(BY_CODE[code], towns, period, VILLAGE)}
        for code in (RECEIVED, CONCLUDED)
    )
    villages = Village.objects.filter(township__in=towns)
    places = [(village.name, [village.pk]) for village in villages if village.pk in received]
    if len(places) > MAX_VILLAGES:
        rest = [key for _, keys in places[MAX_VILLAGES - 1 :] for key in keys]
        places = [*places[: MAX_VILLAGES - 1], (f"其余{len(rest)}个村", rest)]
    counted = [(name, _sum(concluded, keys), _sum(received, keys)) for name, keys in places]
    largest = float(max((total for _, _, total in counted), default=0))
    return [
        VillageBar(
            name=name,
            concluded=done,
            others=total - done,
            width=chart_geometry.percent_of(float(total), largest),
            done=chart_geometry.percent_of(float(done), largest),
        )
        for name, done, total in counted
    ]


def _sum(numbers: Mapping[object, Number], keys: Sequence[int]) -> Number:
    return normalize_number(sum(numbers.get(key, 0) for key in keys))


def _max_value(*points: Sequence[MonthValue]) -> float:
    return float(max((point.value for series in points for point in series), default=0) or 1)


def _build_month_bars(
    now: Sequence[MonthValue], last_year: Sequence[MonthValue]
) -> list[MonthColumn]:
    return [
        MonthColumn(
            f"{point.month.month}月",
            point.value,
            *_to_coordinates(index, point.value, now, last_year),
        )
        for index, point in enumerate(now)
    ]


def _to_coordinates(
    index: int, value: Number, now: Sequence[MonthValue], last_year: Sequence[MonthValue]
) -> tuple[int, int]:
    """Return the (x, y) of a month's value in the chart."""
    across, up = (
        WIDTH / len(now),
        (HEIGHT - BOTTOM_MARGIN - TOP_MARGIN) / _max_value(now, last_year),
    )
    return round((index + 0.5) * across), round(HEIGHT - BOTTOM_MARGIN - float(value) * up)


def _build_last_year_line(now: Sequence[MonthValue], last_year: Sequence[MonthValue]) -> str:
    """Return the SVG points of last year's line, or "" if all its values are zero."""
    if not any(point.value for point in last_year):
        return ""
    places = (
        _to_coordinates(index, point.value, now, last_year)
        for index, point in enumerate(last_year[: len(now)])
    )
    return " ".join(f"{x},{y}" for x, y in places)


def _is_noted_by_deputy(event: Event) -> bool:
    return hasattr(event, "activity") and event.activity.noted_by_id is not None


def _find_upcoming_events(town: Township, today: date) -> list[DatedEvent]:
    """A deputy's note is planned only until the office has confirmed it, and is over already."""
    ahead = list_events(town, Period(today, today + UPCOMING_PERIOD), "activity")
    return sorted(
        (one for one in ahead if one.is_planned and not _is_noted_by_deputy(one.event)),
        key=lambda event: event.first,
    )[:MAX_LIST_ITEMS]
