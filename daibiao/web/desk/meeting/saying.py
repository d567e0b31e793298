"""POST handlers of the meeting day: attendance taps, opening, votes and closing."""

from __future__ import annotations

from functools import partial

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.congress.actions import (
    NotYet,
    begin_item,
    close_meeting,
    dispose_of_open_items,
    note_said,
    open_meeting,
    record_vote,
)
from daibiao.congress.models import AgendaItem
from daibiao.congress.preparing import reschedule_item
from daibiao.congress.sittings import Timetable
from daibiao.entries.meeting import moment, tap
from daibiao.entries.meeting_books import updating_books, write_books
from daibiao.entries.roll_call import Call, call
from daibiao.events.actions import Mark
from daibiao.events.models import ON_LEAVE, Attendance
from daibiao.web.desk.meeting.asking import answered, key_in, said_at, writing
from daibiao.web.desk.meeting.vote_input import parse_vote

MAX_NOTE_LENGTH = 4000
APPROVED_BY = "主席团"


@require_POST
def tapped(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = writing(request, pk)
    action, _, person = request.POST.get("tap", "").partition(":")
    at = said_at(request)
    write = partial(tap, event=event, person=key_in(person), what=action, at=at, by=desk.author)
    return answered(request, event, write)


@require_POST
def opened(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = writing(request, pk)
    at = said_at(request)
    write = partial(open_meeting, event=event, at=at, there=moment(event, at), by=desk.author)
    return answered(request, event, write, "已宣布开会。", "votes")


@require_POST
def closed(request: HttpRequest, pk: int) -> HttpResponse:
    """Close the meeting and write its decisions to the registers at once."""
    desk, event = writing(request, pk)

    @transaction.atomic
    def write() -> None:
        close_meeting(event=event, at=said_at(request), by=desk.author)
        answers = {item.pk: request.POST.get(f"open-{item.pk}", "") for item in event.agenda.all()}
        dispose_of_open_items(event=event, answers=answers, by=desk.author)
        write_books(event=event, by=desk.author)

    return answered(request, event, write, "已闭会，决议和选举结果已写入台账。", "votes")


@require_POST
def begun(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = writing(request, pk)
    agenda_item = get_object_or_404(AgendaItem, event=event, pk=item)
    write = partial(begin_item, item=agenda_item, at=said_at(request), by=desk.author)
    return answered(request, event, write, "", "votes")


@require_POST
def noted(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = writing(request, pk)
    agenda_item = get_object_or_404(AgendaItem, event=event, pk=item)
    text = request.POST.get("said", "").replace("\r\n", "\n").strip()[:MAX_NOTE_LENGTH]
    write = partial(note_said, item=agenda_item, words=text, by=desk.author)
    return answered(request, event, write, "发言要点已记下。", "votes")


@require_POST
def voted(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = writing(request, pk)
    agenda_item = get_object_or_404(
        AgendaItem.objects.select_related("event"), event=event, pk=item
    )
    at = said_at(request)
    sitting = Timetable(event).voting_sitting(agenda_item, timezone.localdate(at))
    attendance = moment(event, at, sitting=sitting)

    def write() -> None:
        if sitting and not attendance.present:
            raise NotYet(f"{sitting}还没有点名，请先点名再登记表决。")
        with updating_books(event, desk.author):
            reschedule_item(item=agenda_item, sitting=sitting, by=desk.author)
            counted = parse_vote(agenda_item, request.POST, at, attendance.present)
            record_vote(item=agenda_item, counted=counted, there=attendance, by=desk.author)

    return answered(request, event, write, "", "votes")


@require_POST
def leave(request: HttpRequest, pk: int) -> HttpResponse:
    """Approve a deputy's leave request, or reject it, which leaves them unmarked."""
    desk, event = writing(request, pk)
    action, _, person = request.POST.get("leave", "").partition(":")
    pending = Attendance.objects.filter(event=event, presence__in=ON_LEAVE, approver="")
    row = get_object_or_404(pending, person=key_in(person))
    mark = None
    if action == "yes":
        on = timezone.localdate(said_at(request))
        mark = Mark(presence=row.presence, reason=row.reason, approver=APPROVED_BY, approved_on=on)
    roll_call = Call(marks={row.who: mark}, seen={row.who: row.presence})
    write = partial(call, event=event, roll=roll_call, by=desk.author)
    return answered(request, event, write, "请假已批准。" if mark else "没有批准请假。")
