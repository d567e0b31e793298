"""A unit reports that it has carried out a review opinion, a promise or a project."""

from __future__ import annotations

from datetime import date
from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.matters.models import Commitment
from daibiao.matters.notifications import link_for
from daibiao.matters.replies import fulfil_commitment
from daibiao.matters.selectors import promises_of
from daibiao.messages.actions import notify_users
from daibiao.messages.models import Notice
from daibiao.registers.actions import save
from daibiao.registers.due import Due, shorten
from daibiao.registers.standing import Standing
from daibiao.registers.status import Party
from daibiao.reminders.notifications import find_office_users
from daibiao.supervision.actions import close
from daibiao.supervision.models import FollowUp, LivelihoodProject
from daibiao.supervision.status import FOLLOW_UP, PROJECT
from daibiao.web.date_fields import DayField
from daibiao.web.form_input import posted_data
from daibiao.web.unit.access import UnitContext, get_unit_context

Item = FollowUp | Commitment | LivelihoodProject
SLUGS = {FOLLOW_UP: "follow-up", "suggestion.promise": "promise", PROJECT: "project"}


class OutcomeForm(forms.Form):
    outcome = forms.CharField(label="落实情况", max_length=200, widget=forms.Textarea({"rows": 4}))
    on = DayField(label="完成日期")


def item_url(due: Due, item: int | None) -> str:
    """Return the unit's page for one line of its work list."""
    if item is None:
        return link_for(Party.UNIT, due.register, due.row)
    return reverse("unit-item", args=[SLUGS[due.kind], item])


@require_http_methods(["GET", "HEAD", "POST"])
def report_outcome(request: HttpRequest, kind: str, pk: int) -> HttpResponse:
    """Take the outcome; sent again, it corrects the earlier one."""
    unit_context = get_unit_context(request)
    row, outcome, on = _find(unit_context, kind, pk)
    form = OutcomeForm(
        posted_data(request), initial={"outcome": outcome, "on": on or unit_context.today}
    )
    if request.method == "POST" and form.is_valid():
        try:
            _complete(unit_context, row, **form.cleaned_data)
        except ValidationError as error:
            form.add_error(None, error.messages)
        else:
            messages.success(request, "落实情况已报镇人大。")
            return redirect("unit")
    context = {"bench": unit_context, "here": unit_context, "row": row, "form": form}
    return render(
        request,
        "unit/item.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK,
    )


def _find(unit_context: UnitContext, kind: str, pk: int) -> tuple[Item, str, date | None]:
    """Return the unit's own item with its outcome and date so far. Raises Http404."""
    filters = {"pk": pk, "township": unit_context.town, "unit": unit_context.unit.name}
    if kind == "follow-up":
        follow_up = get_object_or_404(FollowUp, **filters)
        return follow_up, follow_up.outcome, follow_up.closed_on
    if kind == "promise":
        promise = get_object_or_404(
            promises_of(unit_context.town), pk=pk, suggestion__lead_unit=unit_context.unit
        )
        return promise, promise.result, promise.done_on
    if kind == "project":
        project = get_object_or_404(
            LivelihoodProject, chosen=True, standing=Standing.CONFIRMED, **filters
        )
        return project, "", project.completed_on
    raise Http404


@transaction.atomic
def _complete(unit_context: UnitContext, row: Item, outcome: str, on: date) -> None:
    if isinstance(row, FollowUp):
        close(follow_up=row, outcome=outcome, on=on, by=unit_context.author)
        link = reverse("follow-ups", args=[row.book, row.row])
    elif isinstance(row, Commitment):
        fulfil_commitment(commitment=row, on=on, result=outcome, by=unit_context.author)
        link = reverse("row", args=["suggestions", row.suggestion_id])
    else:
        row.completed_on, row.progress = on, 100
        save(row=row, township=unit_context.town.pk, by=unit_context.author, why=outcome)
        link = reverse("row", args=["livelihood-projects", row.pk])
    message = f"{unit_context.unit}已落实“{shorten(str(row))}”：{outcome}"
    notify_users(
        users=find_office_users(unit_context.town),
        notice=Notice(township=unit_context.town, words=message, link=link),
    )
