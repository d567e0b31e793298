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

from daibiao.entries.book_row import BookRow
from daibiao.entries.known import Known
from daibiao.entries.queries import standing_of
from daibiao.households.models import Household, IncomeSurvey, Visit
from daibiao.households.queries import HouseholdHistory, kept_of, total_of
from daibiao.registers.masking import ANONYMOUS, mask_value
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.households.forms import DoneForm, IncomeForm, PairingForm, VisitForm
from daibiao.web.desk.rows.asking import is_opened, known_to, may_open, row_of

BOOK = "households"
SENT = 422


@dataclass(frozen=True)
class Home:
    """The context of a household request; `opened` means that it is unmasked."""

    desk: Desk
    entry: BookRow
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


def home_of(request: HttpRequest, pk: int) -> Home:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    desk = desk_of(request)
    entry = row_of(desk, BOOK, pk)
    return Home(desk, entry, opened=is_opened(request, desk, entry))


@require_safe
def household(request: HttpRequest, pk: int) -> HttpResponse:
    home = home_of(request, pk)
    return page(request, home)


def page(request: HttpRequest, home: Home, **sent: forms.BaseForm) -> HttpResponse:
    """Render the page; `sent` are invalid bound forms, by context name."""
    today = timezone.localdate()
    history = kept_of(home.row, today)
    context: dict[str, Any] = {
        "desk": home.desk,
        "home": home,
        "row": home.row,
        "opened": home.opened,
        "may_open": may_open(home.desk, BOOK),
        "is_void": standing_of(home.entry) == Standing.VOID,
        "is_nobody": home.row.head.startswith(ANONYMOUS),
        "kept": history,
        "incomes": [(survey, total_of(survey)) for survey in history.surveys],
        "trend": [float(total) for _, total in history.totals],
        "today": today,
    }
    if home.desk.may_write:
        context |= blank_forms(home, history, known_to(home.desk), today) | sent
    return render(request, "desk/households/page.html", context, status=SENT if sent else 200)


def blank_forms(home: Home, history: HouseholdHistory, known: Known, today: date) -> dict[str, Any]:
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


def survey_of(row: Household, year: str) -> IncomeSurvey:
    """The survey of that year, a new one where none was made."""
    known = IncomeSurvey.objects.filter(household=row, year=year) if year.isdecimal() else None
    return (known.first() if known else None) or IncomeSurvey(household=row)
