"""One district: its candidates, its ballot, its rounds of voting."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.documents.pdf import NoChineseFont
from daibiao.election_papers.ballots import Proofed, proofed
from daibiao.election_papers.notices_candidates import order_of
from daibiao.election_papers.template import Occasion
from daibiao.elections.models import Contest, Poll
from daibiao.elections.nominating import check_name, move_up, settle
from daibiao.elections.results import PollResult, in_words
from daibiao.elections.rules.counting import on_the_ballot
from daibiao.elections.voting import NextRound, first_round, follows, next_round, read_proof
from daibiao.lib.strokes import equal_ones
from daibiao.web.desk.elections.access import ElectionAccess, district, here, here_to_write
from daibiao.web.desk.elections.counting import DeclareForm, ReadingForm, RoundForm, first_choice
from daibiao.web.desk.elections.sheets import district_photos


@require_safe
def page(request: HttpRequest, election: int, pk: int) -> HttpResponse:
    access = here(request, election)
    contest = district(access, pk)
    book, results = access.book, access.book.results[contest.pk]
    final = book.final(contest)
    corrections = list(contest.corrections.all())
    allowed = on_the_ballot(contest.seats, by_election=access.election.kind == "by_election")
    context = {
        "desk": access.desk,
        "election": access.election,
        "contest": contest,
        "candidates": book.proposed(contest),
        "final": final,
        "allowed": (allowed[0], allowed[-1]),
        "equal": equal_ones([candidate.name for candidate in final]),
        "stations": book.stations_of(contest),
        "rounds": [_round_context(access, result) for result in results],
        "photos": district_photos([contest]) if results or corrections else [],
        "corrections": corrections,
        "parts": book.parts.get(contest.pk, []),
        "order": order_of(Occasion(book=book, on=access.election.day, contest=contest)),
        "next": _next_round_form(contest, results, final, access),
        "elected": book.elected(contest),
        "following": _following(book.contests, contest),
    }
    return render(request, "desk/elections/district.html", context)


def _following(contests: list[Contest], contest: Contest) -> Contest | None:
    return next((other for other in contests if other.number > contest.number), None)


def _round_context(access: ElectionAccess, result: PollResult) -> dict[str, Any]:
    is_open = result.poll.declared_on is None
    return {
        "result": result,
        "words": in_words(result),
        "is_stale": is_open and not follows(result.poll, access.book.results[result.contest.pk]),
        "proof": _proof(access, result.poll) if is_open and not result.total.issued else None,
        "reading": ReadingForm() if result.is_asked and not result.poll.reading else None,
        "declare": DeclareForm(result, initial=first_choice(result)) if is_open else None,
    }


def _proof(access: ElectionAccess, poll: Poll) -> Proofed | None:
    try:
        return proofed(Occasion(book=access.book, on=access.election.day), poll)
    except NoChineseFont:
        return None


def _next_round_form(
    contest: Contest, results: list[PollResult], final: list[Any], access: ElectionAccess
) -> tuple[NextRound, RoundForm] | None:
    """Return the round that can begin now and its form, or None."""
    if results:
        upcoming = next_round(results)
        day = timezone.localdate()
    else:
        upcoming = first_round(contest, final) if final else None
        day = access.election.day
    if upcoming is None:
        return None
    names = {
        str(candidate.pk): str(candidate)
        for candidate in access.book.candidates.get(contest.pk, [])
    }
    return upcoming, RoundForm(upcoming, names, initial={"held_on": day})


@require_POST
def settle_final(request: HttpRequest, election: int, pk: int) -> HttpResponse:
    """Make the ticked candidates final, in stroke order."""
    access = here_to_write(request, election)
    contest = district(access, pk)
    chosen = {int(key) for key in request.POST.getlist("candidate") if key.isdecimal()}
    finalists = settle(contest=contest, chosen=chosen, by=access.desk.author)
    names = "、".join(str(candidate) for candidate in finalists) or "没有"
    messages.success(request, f"{contest}正式候选人：{names}。")
    return redirect("election-district", election, pk)


@require_POST
def candidate(request: HttpRequest, election: int, pk: int) -> HttpResponse:
    """Mark a candidate's name as checked, or move them up the ballot."""
    access = here_to_write(request, election)
    rows = (candidate for every in access.book.candidates.values() for candidate in every)
    chosen = next((candidate for candidate in rows if candidate.pk == pk), None)
    if chosen is None:
        return redirect("election", election)
    try:
        if "up" in request.POST:
            move_up(candidate=chosen, by=access.desk.author)
        else:
            check_name(candidate=chosen, on=timezone.localdate(), by=access.desk.author)
            messages.success(request, f"{chosen}：姓名已与身份证核对。")
    except ValidationError as error:
        messages.error(request, "；".join(error.messages))
    return redirect("election-district", election, chosen.contest_id)


@require_POST
def proof(request: HttpRequest, election: int, poll: int) -> HttpResponse:
    access = here_to_write(request, election)
    poll_row = get_object_or_404(Poll, pk=poll, contest__election=access.election)
    today = timezone.localdate()
    try:
        ready = proofed(Occasion(book=access.book, on=today), poll_row)
        if request.POST.get("digest") != ready.digest:
            messages.error(request, "选票刚有改动，请按现在的样子再核对一遍。")
        else:
            by = access.desk.author
            read = read_proof(poll=poll_row, digest=ready.digest, on=today, by=by)
            messages.success(request, f"{poll_row.contest}选票：{read.name}已校对。")
    except ValidationError as error:
        messages.error(request, "；".join(error.messages))
    except NoChineseFont as error:
        messages.error(request, str(error))
    return redirect("election-district", election, poll_row.contest_id)
