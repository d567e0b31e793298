"""The page of a household: its deputies, income, visits and plans."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.entries.book_row import RegisterRow
from daibiao.entries.known import TownLookups
from daibiao.entries.queries import standing_of
from daibiao.households.models import Household, IncomeSurvey, Visit
from daibiao.households.queries import HouseholdHistory, load_history, total_of
from daibiao.registers.masking import ANONYMOUS, mask_value
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.households.forms import DoneForm, IncomeForm, PairingForm, VisitForm
from daibiao.web.desk.rows.asking import get_row, is_unmasked, lookups_for, may_unmask

REGISTER_SLUG = "households"
SENT = 422


@dataclass(frozen=True)
class HouseholdContext:
    """The context of a household request; `opened` means that it is unmasked."""

    desk: Desk
    entry: RegisterRow
    opened: bool

    @property
    def row(self) -> Household:
        row: Household = self.entry.row
        return row

    @property
    def called(self) -> str:
        """The village and the head's name, masked unless opened."""
        head = self.row.head
        if not self.opened:
            head = mask_value(head, self.entry.register.column("head"))
        return f"{self.row.village or ''} {head}".strip()


def get_household_context(request: HttpRequest, pk: int) -> HouseholdContext:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    desk = get_desk(request)
    entry = get_row(desk, REGISTER_SLUG, pk)
    return HouseholdContext(desk, entry, opened=is_unmasked(request, desk, entry))


@require_safe
def show_household(request: HttpRequest, pk: int) -> HttpResponse:
    home = get_household_context(request, pk)
    return render_household_page(request, home)


def render_household_page(
    request: HttpRequest, home: HouseholdContext, **sent: forms.BaseForm
) -> HttpResponse:
    """Render the page; `sent` are invalid bound forms, by context name."""
    today = timezone.localdate()
    history = load_history(home.row, today)
    context: dict[str, Any] = {
        "desk": home.desk,
        "home": home,
        "row": home.row,
        "opened": home.opened,
        "may_open": may_unmask(home.desk, REGISTER_SLUG),
        "is_void": standing_of(home.entry) == Standing.VOID,
        "is_nobody": home.row.head.startswith(ANONYMOUS),
        "kept": history,
        "incomes": [(survey, total_of(survey)) for survey in history.surveys],
        "trend": [float(total) for _, total in history.totals],
        "today": today,
    }
    if home.desk.may_write:
        context |= blank_forms(home, history, lookups_for(home.desk), today) | sent
    return render(request, "desk/households/page.html", context, status=SENT if sent else 200)


def blank_forms(
    home: HouseholdContext, history: HouseholdHistory, known: TownLookups, today: date
) -> dict[str, Any]:
    year = home.desk.year
    survey = next((survey for survey in history.surveys if survey.year == year), None)
    initial = {"deputy": history.now[0].deputy if history.now else None, "visited_on": today}
    return {
        "pairing_form": PairingForm(known, history, initial={"since": today}),
        "income_form": IncomeForm(
            instance=survey if home.opened else None,
            initial={"year": year, "consented_on": today, "industry": home.row.industry},
        ),
        "visit_form": VisitForm(known, instance=new_visit(home.row), initial=initial),
        "done_form": DoneForm(),
    }


def new_visit(row: Household) -> Visit:
    """A visit to this household: its name and village need not be typed again."""
    return Visit(
        township=row.township, household=row, head=row.head, village=row.village, form="home"
    )


def get_or_new_survey(row: Household, year: str) -> IncomeSurvey:
    """The survey of that year, a new one where none was made."""
    known = IncomeSurvey.objects.filter(household=row, year=year) if year.isdecimal() else None
    return (known.first() if known else None) or IncomeSurvey(household=row)
