"""POST handlers of the meeting day: attendance taps, opening, votes and closing."""

from __future__ import annotations

from functools import partial

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.congress.actions import (
    WrongMeetingState,
    begin_item,
    close_meeting,
    dispose_of_open_items,
    open_meeting,
    record_vote,
    save_discussion_summary,
)
from daibiao.congress.models import AgendaItem
from daibiao.congress.preparation import reschedule_item
from daibiao.congress.timetable import Timetable
from daibiao.entries.live_attendance import apply_tap, count_present
from daibiao.entries.meeting_results import updating_meeting_results, write_meeting_results
from daibiao.entries.roll_call import SubmittedRoll, save_roll
from daibiao.events.actions import Mark
from daibiao.events.models import ON_LEAVE, Attendance
from daibiao.web.desk.meeting.access import (
    client_timestamp,
    get_writable_meeting,
    parse_key,
    write_and_respond,
)
from daibiao.web.desk.meeting.vote_input import parse_vote

MAX_NOTE_LENGTH = 4000
APPROVED_BY = "主席团"


@require_POST
def tap_attendance(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    action, _, person = request.POST.get("tap", "").partition(":")
    at = client_timestamp(request)
    write = partial(
        apply_tap, event=event, person=parse_key(person), what=action, at=at, by=desk.author
    )
    return write_and_respond(request, event, write)


@require_POST
def open_meeting_day(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    at = client_timestamp(request)
    write = partial(
        open_meeting, event=event, at=at, there=count_present(event, at), by=desk.author
    )
    return write_and_respond(request, event, write, "已宣布开会。", "votes")


@require_POST
def close_meeting_day(request: HttpRequest, pk: int) -> HttpResponse:
    """Close the meeting and write its decisions to the registers at once."""
    desk, event = get_writable_meeting(request, pk)

    @transaction.atomic
    def write() -> None:
        close_meeting(event=event, at=client_timestamp(request), by=desk.author)
        answers = {item.pk: request.POST.get(f"open-{item.pk}", "") for item in event.agenda.all()}
        dispose_of_open_items(event=event, answers=answers, by=desk.author)
        write_meeting_results(event=event, by=desk.author)

    return write_and_respond(request, event, write, "已闭会，决议和选举结果已写入台账。", "votes")


@require_POST
def begin_agenda_item(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    agenda_item = get_object_or_404(AgendaItem, event=event, pk=item)
    write = partial(begin_item, item=agenda_item, at=client_timestamp(request), by=desk.author)
    return write_and_respond(request, event, write, "", "votes")


@require_POST
def save_item_note(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    agenda_item = get_object_or_404(AgendaItem, event=event, pk=item)
    text = request.POST.get("said", "").replace("\r\n", "\n").strip()[:MAX_NOTE_LENGTH]
    write = partial(save_discussion_summary, item=agenda_item, words=text, by=desk.author)
    return write_and_respond(request, event, write, "发言要点已记下。", "votes")


@require_POST
def submit_vote(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    agenda_item = get_object_or_404(
        AgendaItem.objects.select_related("event"), event=event, pk=item
    )
    at = client_timestamp(request)
    sitting = Timetable(event).voting_sitting(agenda_item, timezone.localdate(at))
    attendance = count_present(event, at, sitting=sitting)

    def write() -> None:
        if sitting and not attendance.present:
            raise WrongMeetingState(f"{sitting}还没有点名，请先点名再登记表决。")
        with updating_meeting_results(event, desk.author):
            reschedule_item(item=agenda_item, sitting=sitting, by=desk.author)
            counted = parse_vote(agenda_item, request.POST, at, attendance.present)
            record_vote(item=agenda_item, counted=counted, there=attendance, by=desk.author)

    return write_and_respond(request, event, write, "", "votes")


@require_POST
def decide_leave(request: HttpRequest, pk: int) -> HttpResponse:
    """Approve a deputy's leave request, or reject it, which leaves them unmarked."""
    desk, event = get_writable_meeting(request, pk)
    action, _, person = request.POST.get("leave", "").partition(":")
    pending = Attendance.objects.filter(event=event, presence__in=ON_LEAVE, approver="")
    row = get_object_or_404(pending, person=parse_key(person))
    mark = None
    if action == "yes":
        on = timezone.localdate(client_timestamp(request))
        mark = Mark(presence=row.presence, reason=row.reason, approver=APPROVED_BY, approved_on=on)
    roll_call = SubmittedRoll(marks={row.who: mark}, seen={row.who: row.presence})
    write = partial(save_roll, event=event, roll=roll_call, by=desk.author)
    return write_and_respond(request, event, write, "请假已批准。" if mark else "没有批准请假。")
