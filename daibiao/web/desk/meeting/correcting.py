"""登记有误: replace the numbers of a vote, or void one that never took place."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.congress.actions import (
    InconsistentCount,
    correct_vote,
    round_of,
    split_rounds,
    withdraw_vote,
)
from daibiao.congress.models import Vote
from daibiao.congress.vote_text import CHOICES, describe_vote
from daibiao.entries.meeting import count_present
from daibiao.entries.meeting_books import updating_meeting_results
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.meeting.asking import get_writable_meeting, refusal_message, render_page
from daibiao.web.desk.meeting.vote_input import named_voters, parse_vote
from daibiao.web.kept import posted_or_saved

BALLOT_COUNT_LABELS = {"issued": "发出", "returned": "收回", "void": "废票"}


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
    posted = posted_or_saved(request) or QueryDict()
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
    return render_page(request, event, "correct", context, is_wrong=bool(error_message))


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
