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
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.meeting.asking import in_book, meeting_of
from daibiao.web.desk.meeting.drawing import seats_of, votes_of
from daibiao.web.desk.roll.papers import code_card
from daibiao.web.desk.rows.asking import row_of

PARTS: dict[str, Callable[[Desk, Event], dict[str, Any]]] = {
    "seats": seats_of,
    "votes": lambda _, event: votes_of(event),
}


@require_safe
def page(request: HttpRequest, pk: int) -> HttpResponse:
    desk = desk_of(request)
    event = meeting_of(desk, pk)
    slug, row = in_book(event)
    context = {
        "desk": desk,
        "event": event,
        "here": "day",
        "at": timezone.now(),
        "slug": slug,
        "row": row,
        "pane": "votes" if request.GET.get("pane") == "votes" else "seats",
        **votes_of(event),
        **seats_of(desk, event),
        **code_card(request, row_of(desk, slug, row)),
    }
    return render(request, "desk/meeting/day.html", context)


@never_cache
@require_safe
def part(request: HttpRequest, pk: int, which: str) -> HttpResponse:
    """The seats or the votes as they stand now."""
    desk = desk_of(request)
    event = meeting_of(desk, pk)
    if which not in PARTS:
        raise Http404
    context = {"desk": desk, "event": event, **PARTS[which](desk, event)}
    return render(request, f"desk/meeting/{which}.html", context)


@require_safe
def hall(request: HttpRequest, pk: int) -> HttpResponse:
    """Render the self-refreshing view for the hall's screen."""
    desk = desk_of(request)
    event = meeting_of(desk, pk)
    context = {"desk": desk, "event": event, "at": timezone.localtime(), **votes_of(event)}
    return render(request, "desk/meeting/hall_screen.html", context)
