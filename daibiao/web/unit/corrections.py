"""A unit corrects or withdraws its reply, until that has been told to the speaker or rated."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.registers.status import Party
from daibiao.core.registers.undoing import CannotUndo
from daibiao.core.registers.workflow import Actor, Step
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.unit_replies import TOO_LATE, is_correctable, take_back_reply
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.rounds import FIRST_ROUND
from daibiao.records.matters.notifications import (
    link_for,
    marking_correction,
    notify_of_withdrawn_reply,
)
from daibiao.records.matters.selectors import opinions_of_unit, suggestions_of_unit
from daibiao.records.matters.steps import WORKFLOWS
from daibiao.web.handling.suggestion_forms import StepContext
from daibiao.web.handling.unit_forms import ReplyForm
from daibiao.web.unit import opinions, views
from daibiao.web.unit.access import UnitContext, get_unit_context

Matter = Opinion | Suggestion


def _get_matter(unit_context: UnitContext, kind: str, pk: int) -> Matter:
    """Return the opinion or suggestion that is assigned to this unit. Raises Http404."""
    tables: dict[str, Any] = {"opinions": opinions_of_unit, "suggestions": suggestions_of_unit}
    if kind not in tables:
        raise Http404
    matter: Matter = get_object_or_404(tables[kind](unit_context.unit), pk=pk)
    return matter


@require_POST
def withdraw_reply(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    unit_context = get_unit_context(request)
    matter = _get_matter(unit_context, kind, pk)
    try:
        take_back_reply(matter=matter, unit=unit_context.unit, by=unit_context.author)
    except CannotUndo as error:
        messages.error(request, str(error))
    else:
        notify_of_withdrawn_reply(matter, unit_context.unit)
        messages.success(request, "已撤回，这件事回到正在办理。")
    return redirect(link_for(Party.UNIT, kind, pk))


@require_http_methods(["GET", "HEAD", "POST"])
def correct_reply(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    """Show the reply in the form in which it was given; sending it replaces the reply."""
    unit_context = get_unit_context(request)
    matter = _get_matter(unit_context, kind, pk)
    back = redirect(link_for(Party.UNIT, kind, pk))
    if not is_correctable(matter, unit_context.unit):
        messages.info(request, TOO_LATE)
        return back
    if request.method != "POST":
        return _render_reply(request, unit_context, matter)
    reply_again = _view_of_reply(matter)
    try:
        with transaction.atomic():
            take_back_reply(
                matter=matter, unit=unit_context.unit, by=unit_context.author, keeps_photos=True
            )
            with marking_correction(unit_context.unit):
                response = reply_again(request)
            is_replied = is_correctable(_get_matter(unit_context, kind, pk), unit_context.unit)
            transaction.set_rollback(not is_replied)  # a refused form leaves the first reply
    except CannotUndo as error:
        messages.error(request, str(error))
        return back
    return response


def _view_of_reply(matter: Matter) -> Callable[[HttpRequest], HttpResponse]:
    if isinstance(matter, Suggestion):
        return lambda request: views.run_step(request, matter.pk, "reply")
    if matter.latest_round() is not matter:
        return lambda request: opinions.record_rework_result(request, matter.pk)
    return lambda request: opinions.run_step(request, matter.pk, _step_of(matter).verb)


def _step_of(opinion: Opinion) -> Step:
    """Return the unit's step that gave the opinion its result."""
    steps = (step for step in WORKFLOWS["opinions"].steps if step.actor is Actor.UNIT)
    return next(step for step in steps if step.sets.get("result") == opinion.result)


def _render_reply(request: HttpRequest, unit_context: UnitContext, matter: Matter) -> HttpResponse:
    if isinstance(matter, Suggestion):
        return _render_letter(request, unit_context, matter)
    present = matter.latest_round()
    form: forms.Form
    if present is matter:
        step = _step_of(matter)
        form = opinions.ResultForm(step=step, opinion=matter, today=unit_context.today)
    else:
        form = opinions.ReworkResultForm()
    for name in form.fields:
        form.initial[name] = getattr(present, "resulted_on" if name == "on" else name)
    return opinions.render_result_form(request, unit_context, matter, "更正办理结果", form)


def _render_letter(
    request: HttpRequest, unit_context: UnitContext, paper: Suggestion
) -> HttpResponse:
    present = paper.last_round() or paper
    number = FIRST_ROUND if present is paper else present.number
    initial = {
        "on": present.replied_on,
        "met_on": present.consulted_on,
        "result_class": present.result_class,
        "outcome_line": paper.outcome_line,
    }
    if letter := paper.letters.filter(round=number).first():
        names = ("words", "signer", "contact", "number", "obstacle")
        initial |= {name: getattr(letter, name) for name in names}
    if promise := paper.commitments.filter(round=number, first_round=None).last():
        initial |= {"promise": promise.content, "promise_due": promise.due_on}
    known = TownLookups(unit_context.town, unit_context.today.year)
    here = StepContext(
        suggestion=paper, known=known, today=unit_context.today, unit=unit_context.unit
    )
    form = ReplyForm(here=here, initial=initial, own_promise=promise)
    step = next(step for step in WORKFLOWS["suggestions"].steps if step.verb == "reply")
    return views.render_step(request, unit_context, step, form, is_correction=True)
