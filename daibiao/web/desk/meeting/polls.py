"""The clerk's side of a vote by phone: open it, hand out paper ballots, close it, count."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.congress import polls
from daibiao.congress.actions import WrongMeetingState
from daibiao.congress.models import AgendaItem, PhonePoll
from daibiao.congress.preparing import reschedule_item
from daibiao.congress.sittings import Timetable
from daibiao.congress.vote_text import CHOICES
from daibiao.entries.known import TownLookups
from daibiao.entries.meeting import present_for
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author
from daibiao.web.desk.meeting.asking import (
    get_writable_meeting,
    parse_key,
    refusal_message,
    render_page,
)
from daibiao.web.desk.meeting.vote_input import parse_vote
from daibiao.web.desk.roll.asking import lookups_for_event

PAPER_COUNTS = {"returned": "收回纸质票", "void": "其中废票"}


@require_http_methods(["GET", "HEAD", "POST"])
def manage_poll(request: HttpRequest, pk: int, item: int) -> HttpResponse:
    desk, event = get_writable_meeting(request, pk)
    row, error_message = get_object_or_404(AgendaItem, event=event, pk=item), ""
    if request.method == "POST":
        try:
            _write_poll(row, request.POST, desk.author)
        except (Refused, ValidationError) as error:
            error_message = refusal_message(error)
        else:
            agenda = f"{reverse('meeting', args=[pk])}?pane=votes#i-{item}"
            return redirect(request.path if PhonePoll.objects.filter(item=row).exists() else agenda)
    poll = PhonePoll.objects.filter(item=row).first()
    context = {"here": "day", "item": row, "poll": poll, "wrong": error_message}
    if poll:
        context |= (
            _boxes(poll, request.POST)
            if poll.closed_at
            else _voters(poll, lookups_for_event(desk, event))
        )
    return render_page(request, event, "poll", context, is_wrong=bool(error_message))


@transaction.atomic
def _open(item: AgendaItem, by: Author) -> None:
    polls.open_poll(item=item, by=by)
    sitting = Timetable(item.event).voting_sitting(item, timezone.localdate())
    reschedule_item(item=item, sitting=sitting, by=by)
    if not present_for(item, timezone.now()):
        raise WrongMeetingState("这一场还没有点名，请先点名。")


def _write_poll(item: AgendaItem, posted: QueryDict, by: Author) -> None:
    if "open" in posted:
        _open(item, by)
        return
    poll = PhonePoll.objects.filter(item=item, pk=parse_key(posted.get("poll", ""))).first()
    if poll is None:
        raise WrongMeetingState(polls.ENDED)
    now = timezone.now()
    if "cancel" in posted:
        polls.cancel_poll(poll=poll, reason=posted.get("reason", ""), by=by)
    elif "count" in posted:
        polls.count_poll(poll=poll, paper=parse_vote(item, posted, now, poll.paper_ballots), by=by)
    elif "take_back" in posted:
        polls.return_paper_ballot(poll=poll, person=parse_key(posted.get("take_back", "")), by=by)
    elif "close" in posted:
        if "paper" in posted:
            raise WrongMeetingState("勾选的代表还没有登记领票，请先登记再截止。")
        polls.close_poll(poll=poll, at=now, present=present_for(item, now), by=by)
    else:
        persons = set(map(parse_key, posted.getlist("paper")))
        polls.issue_paper_ballots(poll=poll, persons=persons, present=present_for(item, now), by=by)


def _voters(poll: PhonePoll, known: TownLookups) -> dict[str, Any]:
    on_paper = dict(poll.voters.values_list("person", "on_paper"))
    waiting = present_for(poll.item, timezone.now()) - on_paper.keys()
    names = [(person.pk, known.called(person)) for person in known.persons]
    return {
        "waiting": [(pk, name) for pk, name in names if pk in waiting],
        "on_paper": [(pk, name) for pk, name in names if on_paper.get(pk)],
        "by_phone": len(on_paper) - sum(on_paper.values()),
    }


def _boxes(poll: PhonePoll, posted: QueryDict) -> dict[str, Any]:
    """The boxes of the paper count as (name, label, value)."""

    def boxes(labels: dict[str, str], suffix: str = "") -> list[tuple[str, str, str]]:
        return [
            (key + suffix, label, posted.get(key + suffix, "")) for key, label in labels.items()
        ]

    projects = [total.candidate for total in poll.totals.select_related("candidate")]
    return {
        "paper": boxes(PAPER_COUNTS),
        "lines": [(row, boxes(CHOICES, f"-{row.pk}" if row else "")) for row in projects],
    }
