"""会上提出的代表建议: hand all of a session's suggestions to their units at once."""

from __future__ import annotations

from dataclasses import dataclass, replace
from http import HTTPStatus

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.congress.actions import sitting_of
from daibiao.entries.lookups import TownLookups, UnknownName
from daibiao.matters.assignments import Assignment, assign_units
from daibiao.matters.models import Suggestion
from daibiao.matters.session_suggestions import suggestions_of_session
from daibiao.matters.steps.step import StepUnavailable
from daibiao.matters.steps.suggestions import AWAITING_HAND_OVER, state_of_suggestion
from daibiao.registers.author import Author
from daibiao.web.date_fields import read_day
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.meeting.access import get_meeting, get_writable_meeting
from daibiao.web.desk.roll_call.access import lookups_for_event

MAX_UNIT_NAME_LENGTH = 60
NO_UNIT = "先写主办单位，再交办。"
DECIDER_MISSING = "请写明批示人，例如：苏文海主席。"


@dataclass(frozen=True)
class SuggestionRow:
    """One suggestion, with the typed `unit` and its error (`wrong`)."""

    suggestion: Suggestion
    state: str
    waits: bool
    unit: str = ""
    wrong: str = ""


def _build_rows(papers: list[Suggestion]) -> list[SuggestionRow]:
    states = [(paper, state_of_suggestion(paper)) for paper in papers]
    return [
        SuggestionRow(paper, str(state), state in AWAITING_HAND_OVER) for paper, state in states
    ]


@require_http_methods(["GET", "HEAD", "POST"])
def hand_over_suggestions(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    papers = (
        suggestions_of_session(event).select_related("lead", "lead_unit").prefetch_related("rounds")
    )
    rows, wrong = _build_rows(list(papers)), ""
    known = lookups_for_event(desk, event)
    if request.method == "POST":
        get_writable_meeting(request, pk)
        rows = [_with_posted_unit(row, request, known) for row in rows]
        try:
            by = _deciding_author(desk, request)
            count = 0 if any(row.wrong for row in rows) else _hand_over(rows, request, known, by)
        except (ValidationError, StepUnavailable) as error:
            wrong = "；".join(error.messages) if isinstance(error, ValidationError) else str(error)
        else:
            if not any(row.wrong for row in rows):
                messages.success(request, f"已交办{count}件，承办单位会收到通知。")
                return redirect("meeting-suggestions", pk=pk)
    context = {
        "desk": desk,
        "event": event,
        "here": "after",
        "sitting": sitting_of(event),
        "rows": rows,
        "waiting": sum(row.waits for row in rows),
        "units": known.units,
        "wrong": wrong,
    }
    status = (
        HTTPStatus.UNPROCESSABLE_ENTITY
        if wrong or any(row.wrong for row in rows)
        else HTTPStatus.OK
    )
    return render(request, "desk/meeting/suggestions.html", context, status=status)


def _with_posted_unit(
    row: SuggestionRow, request: HttpRequest, known: TownLookups
) -> SuggestionRow:
    unit = request.POST.get(f"unit-{row.suggestion.pk}", "").strip()[:MAX_UNIT_NAME_LENGTH]
    if not unit or not row.waits:
        return row
    try:
        known.unit(unit)
    except UnknownName as error:
        near = f"：{'、'.join(error.near)}" if error.near else ""
        return replace(row, unit=unit, wrong=f"{error.message}{near}")
    return replace(row, unit=unit)


def _deciding_author(desk: Desk, request: HttpRequest) -> Author:
    """Return the presidium's author, or the office's on its behalf. Raises ValidationError."""
    if desk.decides:
        return desk.author
    who = request.POST.get("decided_by", "").strip()
    if not who:
        raise ValidationError(DECIDER_MISSING)
    return desk.author.on_paper(desk.town.pk, who)


@transaction.atomic
def _hand_over(
    rows: list[SuggestionRow], request: HttpRequest, known: TownLookups, by: Author
) -> int:
    """Assign all or none. A new unit named in several rows is created once.

    Raises ValidationError, StepUnavailable.
    """
    on = read_day(request.POST.get("on", "").strip() or "今天")
    units = {row.unit: known.unit(row.unit) for row in rows if row.unit}
    if not units:
        raise ValidationError(NO_UNIT)
    for suggestion in rows:
        if suggestion.unit:
            assign_units(
                paper=suggestion.suggestion,
                hands=Assignment(lead=units[suggestion.unit]),
                on=on,
                by=by,
            )
    return sum(bool(row.unit) for row in rows)
