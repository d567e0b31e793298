"""日历: meetings, activities, reception days, plans and deadlines of one month."""

from __future__ import annotations

from datetime import date, timedelta

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.dossier.books import OWN_ROWS
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.places.limits import limits_of
from daibiao.places.models import Holiday
from daibiao.plans.agenda import list_events, open_items
from daibiao.plans.models import CalendarLink
from daibiao.registers.due import Due
from daibiao.reminders.queries import dues_of
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.calendar.month import build_weeks, marks_by_day, month_period


@require_safe
def show_calendar(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    today = timezone.localdate()
    month = month_period(_requested_month(request, today))
    marks = marks_by_day(
        list_events(desk.town, month, *OWN_ROWS), list_deadlines(desk, today), month
    )
    rests = Holiday.objects.filter(day__range=(month.first, month.last))
    grid = build_weeks(month, today, marks, {r.day: "休" if r.is_off else "班" for r in rests})
    context = {
        "desk": desk,
        "month": month.first,
        "before": month.first - timedelta(days=1),
        "after": months_after(month.first, 1),
        "today": today,
        "weeks": grid,
        "days": [day for week in grid for day in week if day.is_inside and day.marks],
        "items": open_items(desk.town, month, today),
        "link": CalendarLink.objects.filter(
            township=desk.town, user=desk.user, revoked_on=None
        ).first(),
    }
    return render(request, "desk/calendar/month.html", context)


def _requested_month(request: HttpRequest, today: date) -> date:
    """Parse `?month=2025-11`; fall back to today."""
    try:
        return date.fromisoformat(f"{request.GET.get('month', '')}-01")
    except ValueError:
        return today


def list_deadlines(desk: Desk, today: date) -> list[Due]:
    """Return legal and promised deadlines; plan items and announced days are shown already."""
    limits = limits_of(desk.town, today)
    period = Period(desk.period.first, max(desk.period.last, today))
    dues = dues_of(desk.town, today, (), period, limits)
    return [due for due in dues if not due.kind.startswith("announced.")]
