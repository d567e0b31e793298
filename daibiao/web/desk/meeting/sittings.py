"""One sitting of a session: its day and place, and its roll."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.congress.models import SessionSitting
from daibiao.congress.preparation import delete_session_sitting, save_session_sitting
from daibiao.congress.timetable import Timetable
from daibiao.entries.live_attendance import members_of
from daibiao.entries.meeting_results import updating_meeting_results
from daibiao.entries.roll import roll_of
from daibiao.entries.roll_call import save_sitting_roll
from daibiao.lib.refusal import Refused
from daibiao.web.desk.meeting.access import (
    get_writable_meeting,
    parse_key,
    refusal_message,
    render_page,
)
from daibiao.web.desk.meeting.forms import SessionSittingForm
from daibiao.web.desk.roll_call.access import lookups_for_event
from daibiao.web.form_input import posted_data


@require_http_methods(["GET", "HEAD", "POST"])
def edit_sitting(request: HttpRequest, pk: int, sitting: int | None = None) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    row = get_object_or_404(event.sittings, pk=sitting) if sitting else SessionSitting(event=event)
    form = SessionSittingForm(posted_data(request), instance=row)
    if request.method == "POST" and form.is_valid():
        write = (
            delete_session_sitting if sitting and "drop" in request.POST else save_session_sitting
        )
        try:
            with updating_meeting_results(event, desk.author):
                write(sitting=row, by=desk.author)
        except (Refused, ValidationError) as error:
            form.add_error(None, refusal_message(error))
        else:
            return redirect("meeting-agenda", pk=pk)
    return render_page(
        request, event, "sitting", {"here": "agenda", "form": form}, is_wrong=bool(form.errors)
    )


@require_http_methods(["GET", "HEAD", "POST"])
def take_sitting_roll(request: HttpRequest, pk: int, sitting: int) -> HttpResponse:
    """Only the ticks that the clerk changed are applied, so a sign-in meanwhile is kept."""
    desk, event = get_writable_meeting(request, pk)
    row, timetable, error_message = (
        get_object_or_404(event.sittings, pk=sitting),
        Timetable(event),
        "",
    )
    ticked = stored = timetable.rolls[row.pk]
    if request.method == "POST":
        now_ticked, was_ticked = (
            set(map(parse_key, request.POST.getlist(name))) for name in ("here", "seen")
        )
        ticked = (stored - (was_ticked - now_ticked)) | (
            (now_ticked - was_ticked) & members_of(event)
        )
        if "everybody" in request.POST:
            ticked = timetable.came or members_of(event)
        else:
            try:
                save_sitting_roll(
                    sitting=row,
                    present=ticked,
                    reason=request.POST.get("reason", ""),
                    by=desk.author,
                )
            except Refused as error:
                error_message = str(error)
            else:
                messages.success(request, f"{row}：出席{len(ticked)}人。")
                return redirect(f"{reverse('meeting', args=[pk])}?pane=votes")
    context = {
        "here": "day",
        "part": row,
        "roll": roll_of(event, lookups_for_event(desk, event)),
        "ticked": ticked,
        "seen": stored,
        "wrong": error_message,
    }
    return render_page(request, event, "sitting_roll", context, is_wrong=bool(error_message))
