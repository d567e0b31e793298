"""点名: take the roll of any event and save it to all its registers at once."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.entries.book_row import BookRow
from daibiao.entries.known import Known
from daibiao.entries.queries import standing_of
from daibiao.entries.roll import Roll, RollTally, presences, roll_of
from daibiao.entries.roll_call import Call, CalledMeanwhile, call, is_closed
from daibiao.entries.tallies import differences
from daibiao.events.models import Presence
from daibiao.people.queries import author_of
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.roll.asking import happening_of, known_at
from daibiao.web.desk.roll.drawing import page_of, state_of
from daibiao.web.desk.roll.papers import code_card
from daibiao.web.desk.roll.sent import SentRoll, marks_of, pasted, read, way_of
from daibiao.web.desk.rows.asking import CHAIN, chain_waiting, must_write, written
from daibiao.web.kept import typed_before

HTTP_CONFLICT = 409
HTTP_UNPROCESSABLE = 422
READ = "read"  # the button that only reads the chain
NOT_HELD = "这一条{standing}，不点名。先恢复，再点名。"


@require_http_methods(["GET", "POST"])
def roll(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    entry = happening_of(desk, slug, pk)
    standing = standing_of(entry)
    if standing not in {Standing.CONFIRMED, Standing.PLANNED}:
        messages.warning(request, NOT_HELD.format(standing=Standing(standing).label))
        return redirect("row", slug=slug, pk=pk)
    known = known_at(desk, entry.shared)
    event_roll = roll_of(entry.shared, known)
    if request.method == "GET":
        unsaved = typed_before(request)  # the session ended while the roll was being called
        chain = chain_waiting(request)
        form = (
            read(unsaved, event_roll, known)
            if unsaved
            else pasted(chain, event_roll, known, way_of(request.GET))
        )
        return _page(request, desk, entry, page_of(event_roll, form))
    return _handle_post(request, desk, entry, event_roll, known)


def _handle_post(
    request: HttpRequest, desk: Desk, entry: BookRow, roll: Roll, known: Known
) -> HttpResponse:
    form = read(request.POST, roll, known)
    marks = marks_of(form, known, request.POST.get("way", ""))
    if READ in request.POST or (form.just_read and form.asked):
        return _page(request, desk, entry, page_of(roll, form))
    if form.wrong:
        return _page(request, desk, entry, page_of(roll, form), HTTP_UNPROCESSABLE)
    try:
        tally = call(
            event=entry.shared,
            roll=Call(
                marks=marks,
                seen=form.seen,
                everywhere="follow" in request.POST,
                reason=request.POST.get("reason", ""),
            ),
            by=author_of(request.user),
        )
    except CalledMeanwhile as error:
        form.seen = presences(entry.shared)
        shown = page_of(roll, form) | {"theirs": _concurrent_changes(roll, error)}
        return _page(request, desk, entry, shown, HTTP_CONFLICT)
    messages.success(request, _success_message(tally, form))
    if form.text:
        written(request, CHAIN)
    conflicts = differences(entry.shared, tally, tally) if roll.quorum else []
    if conflicts:
        listed = "；".join(
            f"“{one.heading}”写的是{one.written}，点名是{one.called}" for one in conflicts
        )
        messages.warning(request, f"{listed}。以点名为准的，请勾选“登记时改成点名的数”再登记一次。")
    return redirect(
        "roll" if tally.silent or conflicts else "row", slug=entry.slug, pk=entry.row.pk
    )


def _concurrent_changes(roll: Roll, error: CalledMeanwhile) -> list[tuple[str, str]]:
    names = {seat.person.pk: seat.name for seat in roll.seats}
    return [
        (names.get(pk, ""), str(Presence(now).label) if now else "没有记录")
        for pk, now in error.now.items()
    ]


def _success_message(tally: RollTally, sent_roll: SentRoll) -> str:
    away = [f"请假{tally.leave}人"] if tally.leave else []
    away += [f"未经批准缺席{tally.absent}人"] if tally.absent else []
    away += [f"还有{tally.silent}人没有说明，在下面写"] if tally.silent else []
    unknown = sent_roll.open_questions
    left = f"接龙里有{unknown}行没有认出是谁，没有计入。" if unknown else ""
    return f"已登记到会：{'，'.join([f'实到{tally.present}人', *away])}。{left}"


def _page(
    request: HttpRequest, desk: Desk, entry: BookRow, shown: dict[str, Any], status: int = 200
) -> HttpResponse:
    context = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "event": entry.shared,
        "is_closed": is_closed(entry.shared),
        **shown,
    }
    return render(
        request, "desk/roll/roll.html", context | code_card(request, entry), status=status
    )


@require_POST
def state(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Render the live tally of the posted form without saving."""
    desk = desk_of(request)
    must_write(desk)
    event = happening_of(desk, slug, pk).shared
    known = known_at(desk, event)
    event_roll = roll_of(event, known)
    shown = state_of(event_roll, read(request.POST, event_roll, known))
    context = {"desk": desk, "follow": "follow" in request.POST, **shown}
    return render(request, "desk/roll/summary.html", context)
