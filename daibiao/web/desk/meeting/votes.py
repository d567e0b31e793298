"""The clerk's pages for one vote: run a poll by phone, and correct or void a recorded result."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.congress import polls
from daibiao.congress.actions import (
    InconsistentCount,
    WrongMeetingState,
    correct_vote,
    round_of,
    split_rounds,
    withdraw_vote,
)
from daibiao.congress.models import AgendaItem, PhonePoll, Vote
from daibiao.congress.preparation import reschedule_item
from daibiao.congress.timetable import Timetable
from daibiao.congress.vote_text import CHOICES, describe_vote
from daibiao.entries.live_attendance import count_present, present_for
from daibiao.entries.lookups import TownLookups
from daibiao.entries.meeting_results import updating_meeting_results
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.meeting.access import (
    get_writable_meeting,
    parse_key,
    refusal_message,
    render_page,
)
from daibiao.web.desk.meeting.vote_input import named_voters, parse_vote
from daibiao.web.desk.roll_call.access import lookups_for_event
from daibiao.web.form_input import posted_data

PAPER_COUNTS = {"returned": "收回纸质票", "void": "其中废票"}

BALLOT_COUNT_LABELS = {"issued": "发出", "returned": "收回", "void": "废票"}


# Polls by phone: open, hand out paper ballots, close and count.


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


# Corrections (登记有误): replace the numbers of a vote, or void one that never took place.


@require_http_methods(["GET", "POST"])
def correct_or_void_vote(request: HttpRequest, pk: int, vote: int) -> HttpResponse:
    """A POST with `correct` replaces the numbers; any other voids the vote."""
    desk, event = get_writable_meeting(request, pk)
    row = get_object_or_404(Vote, item__event=event, pk=vote, standing=Standing.CONFIRMED)
    by_roll, error_message = (
        count_present(event, row.voted_at, sitting=row.item.sitting).present,
        "",
    )
    if request.method == "POST":
        try:
            with updating_meeting_results(event, desk.author):
                done = _write_correction(row, request.POST, by_roll, desk.author)
        except (NeedsReason, Refused, ValidationError) as error:
            error_message = refusal_message(error)
        else:
            messages.success(request, done)
            if event.issued_papers.exclude(kind="notice").exists():
                messages.warning(request, "已签字、已印发的文件请到“会议文件”里核对。")
            return redirect(f"{reverse('meeting', args=[pk])}?pane=votes")
    posted = posted_data(request) or QueryDict()
    context = {
        "here": "day",
        "vote": row,
        "item": row.item,
        "old": describe_vote(row),
        "by_roll": by_roll,
        "later": split_rounds(row)[1],
        "wrong": error_message,
        "sent": posted,
        **_inputs(row, posted),
    }
    return render_page(request, event, "correct_vote", context, is_wrong=bool(error_message))


def _write_correction(vote: Vote, posted: QueryDict, by_roll: int, by: Author) -> str:
    reason = posted.get("reason", "")
    if "correct" not in posted:
        withdraw_vote(vote=vote, reason=reason, by=by)
        return "已作废，可以重新登记票数。"
    present = by_roll if "by_roll" in posted else vote.present
    counted = parse_vote(vote.item, posted, vote.voted_at, present)
    if vote.issued is not None and None in {counted.issued, counted.returned}:
        raise InconsistentCount("请填写发出和收回的张数。")
    correct_vote(
        vote=vote,
        counted=counted,
        reason=reason,
        by=by,
        present=present,
        void_later="void_later" in posted,
    )
    return "已更正，原票数留在更正记录里。"


def _inputs(vote: Vote, posted: QueryDict) -> dict[str, Any]:
    """The form's boxes as (name, label, value), holding what was sent or else what is stored."""

    def boxes(
        labels: dict[str, str], row: object, suffix: str = ""
    ) -> list[tuple[str, str, object]]:
        return [
            (name + suffix, label, posted.get(name + suffix, getattr(row, name, "")))
            for name, label in labels.items()
        ]

    voices, candidates = (
        {row.candidate: row for row in vote.voices.all()},
        round_of(vote).candidates,
    )
    written_in = [(who.name, str(row.yes)) for who, row in voices.items() if who not in candidates]
    others = list(zip(posted.getlist("other"), posted.getlist("other_votes"), strict=False))
    cast = vote.by_name | dict(zip(posted.getlist("voter"), posted.getlist("choice"), strict=False))
    return {
        "paper": boxes(BALLOT_COUNT_LABELS, vote) if vote.issued is not None else [],
        "question": boxes(CHOICES, vote),
        "candidates": [(who, boxes(CHOICES, voices.get(who), f"-{who.pk}")) for who in candidates],
        "others": others or [*written_in, ("", "")],
        "voters": list((dict.fromkeys(named_voters(vote.item, vote.voted_at), "") | cast).items()),
    }
