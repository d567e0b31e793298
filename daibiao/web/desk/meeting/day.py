"""会议日: the clerk's live page, its refreshed fragments and the hall screen."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from daibiao.events.models import Event
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.meeting.asking import get_meeting, register_row_key
from daibiao.web.desk.meeting.drawing import seats_context, votes_context
from daibiao.web.desk.roll.papers import check_in_context
from daibiao.web.desk.rows.asking import get_row

PARTS: dict[str, Callable[[Desk, Event], dict[str, Any]]] = {
    "seats": seats_context,
    "votes": lambda _, event: votes_context(event),
}


@require_safe
def show_meeting_day(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    slug, row = register_row_key(event)
    context = {
        "desk": desk,
        "event": event,
        "here": "day",
        "at": timezone.now(),
        "slug": slug,
        "row": row,
        "pane": "votes" if request.GET.get("pane") == "votes" else "seats",
        **votes_context(event),
        **seats_context(desk, event),
        **check_in_context(request, get_row(desk, slug, row)),
    }
    return render(request, "desk/meeting/day.html", context)


@never_cache
@require_safe
def render_fragment(request: HttpRequest, pk: int, which: str) -> HttpResponse:
    """The seats or the votes as they stand now."""
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    if which not in PARTS:
        raise Http404
    context = {"desk": desk, "event": event, **PARTS[which](desk, event)}
    return render(request, f"desk/meeting/{which}.html", context)


@require_safe
def show_hall_screen(request: HttpRequest, pk: int) -> HttpResponse:
    """Render the self-refreshing view for the hall's screen."""
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    context = {"desk": desk, "event": event, "at": timezone.localtime(), **votes_context(event)}
    return render(request, "desk/meeting/hall.html", context)
