"""POST handlers of the forms on a household's page."""

from __future__ import annotations

from collections.abc import Callable

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.households.actions import carry_out, reassign_household, survey_income
from daibiao.households.models import PlanMeasure
from daibiao.households.queries import load_history
from daibiao.registers.recording import record
from daibiao.web.desk.households.forms import DoneForm, IncomeForm, PairingForm, VisitForm
from daibiao.web.desk.households.views import (
    HouseholdContext,
    get_household_context,
    get_or_new_survey,
    new_visit,
    render_household_page,
)
from daibiao.web.desk.rows.asking import lookups_for, must_write
from daibiao.web.desk.settings.writing import add_form_errors


def _try_save(form: forms.BaseForm, write: Callable[[], object]) -> bool:
    """Validate and write atomically; return False with the errors on the form."""
    if not form.is_valid():
        return False
    try:
        with transaction.atomic():
            write()
    except ValidationError as error:
        add_form_errors(form, error)
        return False
    return True


def _writable_household(request: HttpRequest, pk: int) -> HouseholdContext:
    home = get_household_context(request, pk)
    must_write(home.desk)
    return home


@require_POST
def save_pairing(request: HttpRequest, pk: int) -> HttpResponse:
    home = _writable_household(request, pk)
    history = load_history(home.row, timezone.localdate())
    form = PairingForm(lookups_for(home.desk), history, request.POST)

    def write() -> None:
        cleaned = form.cleaned_data
        reassign_household(
            household=home.row,
            deputy=cleaned["deputy"],
            on=cleaned["since"],
            instead_of=cleaned.get("instead_of"),
            by=home.desk.author,
        )

    if not _try_save(form, write):
        return render_household_page(request, home, pairing_form=form)
    messages.success(request, f"这一户改由{form.cleaned_data['deputy']}联系。")

    return redirect("household", pk=pk)


@require_POST
def save_income(request: HttpRequest, pk: int) -> HttpResponse:
    home = _writable_household(request, pk)
    survey = get_or_new_survey(home.row, request.POST.get("income-year", ""))
    form = IncomeForm(request.POST, instance=survey)
    if not _try_save(form, lambda: survey_income(survey=form.instance, by=home.desk.author)):
        return render_household_page(request, home, income_form=form)
    messages.success(request, f"{form.instance.year}年收入已登记，本人同意的日子也记下了。")
    return redirect("household", pk=pk)


@require_POST
def save_visit(request: HttpRequest, pk: int) -> HttpResponse:
    home = _writable_household(request, pk)
    form = VisitForm(lookups_for(home.desk), request.POST, instance=new_visit(home.row))

    def write() -> None:
        record(row=form.instance, companions=form.others, by=home.desk.author)

    if not _try_save(form, write):
        return render_household_page(request, home, visit_form=form)
    messages.success(request, "走访已登记，同时记入联系选民登记簿。")
    return redirect("household", pk=pk)


@require_POST
def complete_measure(request: HttpRequest, pk: int, measure: int) -> HttpResponse:
    home = _writable_household(request, pk)
    row = PlanMeasure.objects.filter(plan__household=home.row, pk=measure).first()
    if row is None:
        raise Http404
    form = DoneForm(request.POST)

    def write() -> None:
        carry_out(measure=row, on=form.cleaned_data["done_on"], by=home.desk.author)

    if not _try_save(form, write):
        return render_household_page(request, home, done_form=form)
    messages.success(request, f"“{row}”已落实。")
    return redirect("household", pk=pk)
