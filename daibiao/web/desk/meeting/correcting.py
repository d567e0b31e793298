"""登记有误: replace the numbers of a vote, or void one that never took place."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.congress.actions import Impossible, correct_vote, round_of, split_rounds, withdraw_vote
from daibiao.congress.models import Vote
from daibiao.congress.vote_text import CHOICES, describe_vote
from daibiao.entries.meeting import moment
from daibiao.entries.meeting_books import updating_books
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.meeting.asking import message_of, render_page, writing
from daibiao.web.desk.meeting.vote_input import parse_vote, voters_of
from daibiao.web.kept import sent_or_typed

PAPER_COUNTS = {"issued": "发出", "returned": "收回", "void": "废票"}


@require_http_methods(["GET", "POST"])
def page(request: HttpRequest, pk: int, vote: int) -> HttpResponse:
    """A POST with `correct` replaces the numbers; any other voids the vote."""
    desk, event = writing(request, pk)
    row = get_object_or_404(Vote, item__event=event, pk=vote, standing=Standing.CONFIRMED)
    by_roll, error_message = moment(event, row.voted_at, sitting=row.item.sitting).present, ""
    if request.method == "POST":
        try:
            with updating_books(event, desk.author):
                done = _write(row, request.POST, by_roll, desk.author)
        except (NeedsReason, Refused, ValidationError) as error:
            error_message = message_of(error)
        else:
            messages.success(request, done)
            if event.issued_papers.exclude(kind="notice").exists():
                messages.warning(request, "已签字、已印发的文件请到“会议文件”里核对。")
            return redirect(f"{reverse('meeting', args=[pk])}?pane=votes")
    posted = sent_or_typed(request) or QueryDict()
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


def _write(vote: Vote, posted: QueryDict, by_roll: int, by: Author) -> str:
    reason = posted.get("reason", "")
    if "correct" not in posted:
        withdraw_vote(vote=vote, reason=reason, by=by)
        return "已作废，可以重新登记票数。"
    present = by_roll if "by_roll" in posted else vote.present
    counted = parse_vote(vote.item, posted, vote.voted_at, present)
    if vote.issued is not None and None in {counted.issued, counted.returned}:
        raise Impossible("请填写发出和收回的张数。")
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
        "paper": boxes(PAPER_COUNTS, vote) if vote.issued is not None else [],
        "question": boxes(CHOICES, vote),
        "candidates": [(who, boxes(CHOICES, voices.get(who), f"-{who.pk}")) for who in candidates],
        "others": others or [*written_in, ("", "")],
        "voters": list((dict.fromkeys(voters_of(vote.item, vote.voted_at), "") | cast).items()),
    }
