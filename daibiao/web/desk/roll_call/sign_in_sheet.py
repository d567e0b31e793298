"""签到表: the sign-in sheet as PDF, with a QR code for checking in by phone."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_safe

from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.lib.qr import svg
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import Roll, roll_of
from daibiao.papers.meetings.drafts import format_span
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.queries import code_of, may_check_in
from daibiao.text.documents.sign_in_sheet import SignInGroup, SignInSheet, write
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.roll_call.access import get_event_row, lookups_for_event
from daibiao.web.site import public_url


def check_in_context(request: HttpRequest, entry: RegisterRow) -> dict[str, Any]:
    """Return the context of the check-in QR code, which is "" if the event has none."""
    event: Event = entry.shared
    address = check_in_url(request, event)
    return {
        "code": svg(address, "签到二维码") if address else "",
        "address": address,
        "is_open": may_check_in(event, timezone.now()),
        "has_check_in": _has_check_in(event),
    }


def _has_check_in(event: Event) -> bool:
    """Return False for an event without an exact day, and for a reception, which has a rota."""
    return not (event.kind == EventKind.RECEPTION or event.held_on is None or event.month_only)


def check_in_url(request: HttpRequest, event: Event) -> str:
    """Return the check-in URL, or "" if there is none that a phone can open."""
    if not _has_check_in(event):
        return ""
    return public_url(request, reverse("check-in", args=[code_of(event)]))


@require_safe
def download_sign_in_sheet(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Serve the sign-in sheet to anyone who may read the town's registers."""
    desk = get_desk(request)
    entry = get_event_row(desk, slug, pk)
    address = check_in_url(request, entry.shared)
    code = svg(address, "签到二维码") if address else ""
    content = write(
        _build_sheet(desk, roll_of(entry.shared, lookups_for_event(desk, entry.shared)), code)
    )
    name = f"签到表 {entry.shared.title}.pdf".replace("/", "、")
    disposition = content_disposition_header(as_attachment=False, filename=name) or "inline"
    return HttpResponse(content, "application/pdf", headers={"Content-Disposition": disposition})


def _build_sheet(desk: Desk, roll: Roll, code: str) -> SignInSheet:
    """List the expected attendees if known, else everyone on the roll."""
    expected = roll.expected
    parties = [
        SignInGroup(
            b.name, [s.name for s in b.seats if expected is None or s.person.pk in expected]
        )
        for b in roll.groups
    ]
    return SignInSheet(
        office=f"{desk.town}人大",
        title=roll.event.title,
        day=_day(roll.event),
        place=roll.event.place,
        parties=[party for party in parties if party.names],
        expected=0 if expected is None else len(expected),
        code=code,
    )


def _day(event: Event) -> str:
    day = event.held_on
    if day is None:
        return ""
    if event.ended_on and event.ended_on != day:
        return format_span(day, event.ended_on)
    return f"{format_day(day)}　星期{WEEKDAYS[day.weekday()]}"
