"""The deputy's ballot in a vote that the clerk has opened for phones."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from daibiao.congress.models import PhonePoll
from daibiao.congress.polls import ENDED, cast_ballot
from daibiao.congress.vote_text import CHOICES
from daibiao.entries.live_attendance import members_of, present_for
from daibiao.lib.refusal import Refused
from daibiao.web.phone.access import DeputyContext, get_deputy_context
from daibiao.web.saved_input import SECRET_PREFIX


def open_polls(seat: DeputyContext) -> list[PhonePoll]:
    """The open polls of meetings to which the deputy belongs."""
    polls = PhonePoll.objects.filter(item__event__township=seat.town, closed_at=None)
    return [poll for poll in polls if seat.person.pk in members_of(poll.item.event)]


@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_ballot(request: HttpRequest) -> HttpResponse:
    seat, error_message = get_deputy_context(request), ""
    polls = open_polls(seat)
    if request.method == "POST":
        try:
            _cast(seat, polls, request.POST)
        except Refused as error:
            error_message = str(error)
        else:
            messages.success(request, "投票成功。")
            return redirect("my-vote")
    ballots = [_ballot(seat, poll, request.POST) for poll in polls]
    context = {"seat": seat, "ballots": ballots, "choices": CHOICES.items(), "wrong": error_message}
    return render(
        request,
        "phone/vote.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if error_message else HTTPStatus.OK,
    )


def _cast(seat: DeputyContext, polls: list[PhonePoll], posted: QueryDict) -> None:
    poll = next((poll for poll in polls if str(poll.pk) == posted.get("poll")), None)
    if poll is None:
        raise Refused(ENDED)
    choices = {row.pk: posted.get(f"{SECRET_PREFIX}{row.pk}", "") for row in poll.totals.all()}
    present = present_for(poll.item, timezone.now())
    cast_ballot(poll=poll, person=seat.person.pk, choices=choices, present=present)


def _ballot(seat: DeputyContext, poll: PhonePoll, posted: QueryDict) -> dict[str, Any]:
    rows = poll.totals.select_related("candidate")
    fields = {f"{SECRET_PREFIX}{row.pk}": row.candidate for row in rows}
    return {
        "poll": poll,
        "voter": poll.voters.filter(person=seat.person).first(),
        "is_present": seat.person.pk in present_for(poll.item, timezone.now()),
        "lines": [(name, project, posted.get(name)) for name, project in fields.items()],
    }
