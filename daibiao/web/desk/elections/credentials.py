"""After the vote: credentials are examined, and the elected become deputies of the new term."""

from collections import defaultdict
from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.people.models import Person, Term
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.first_session import create_first_session, first_session_of
from daibiao.office.entries.succession.plan import plan_succession
from daibiao.papers.walls.editions import stale_boards
from daibiao.records.congress.account_handover import find_account_handover
from daibiao.records.elections.models import Candidate, Credential
from daibiao.records.elections.models.candidates import Opinion
from daibiao.records.elections.models.elections import ElectionKind
from daibiao.records.elections.seating import (
    SeatingRequest,
    confirmed_winners,
    save_credential,
    seat_after_by_election,
    seat_winners,
    seated_mandates,
)
from daibiao.records.money.actions import save_card
from daibiao.web.date_fields import DayField
from daibiao.web.desk.elections.access import (
    ElectionAccess,
    get_election_access,
    get_writable_election,
)
from daibiao.web.desk.elections.forms import YesNo, build_form, layout_fields
from daibiao.web.desk.settings.form_saving import add_form_errors, posted_version, save_if_unchanged
from daibiao.web.desk.settings.history import version_of
from daibiao.web.form_input import posted_data
from daibiao.web.site import site_url

FIELD_WIDTHS = {
    "is_qualified": "c4",
    "is_lawful": "c4",
    "is_clean": "c4",
    "opinion": "c4",
    "reported_on": "c4",
    "confirmed_on": "c4",
    "why": "c12",
}
NEW = "new"
NEW_DEPUTY_LABEL = "名册里没有，是新代表"


class AllValidForm(forms.Form):
    """Marks all remaining winners valid, once each was examined without findings."""

    reported_on = DayField(label="报告日期", timing=Timing.EITHER)
    confirmed_on = DayField(label="主席团确认日期", timing=Timing.EITHER)
    sure = forms.BooleanField(
        label="逐名审查过：符合基本条件，选举符合法定程序，没有破坏选举等行为"
    )


@require_http_methods(["GET", "HEAD", "POST"])
def list_credentials(request: HttpRequest, election: int) -> HttpResponse:
    access = get_election_access(request, election)
    records, form = access.records, AllValidForm(posted_data(request))
    waiting = [
        candidate
        for _, candidate in records.every_elected
        if candidate.pk not in records.credentials
    ]
    if request.method == "POST":
        access = get_writable_election(request, election)
        if form.is_valid():
            for candidate in waiting:
                save_credential(
                    credential=_valid_credential(candidate, form.cleaned_data),
                    by=access.desk.author,
                )
            messages.success(request, f"{len(waiting)}名当选代表已登记为有效。")
            return redirect("election-credentials", election)
    context = {
        "desk": access.desk,
        "election": access.election,
        "elected": [
            (c, candidate, records.credentials.get(candidate.pk))
            for c, candidate in records.every_elected
        ],
        "waiting": len(waiting),
        "form": form,
        "confirmed": confirmed_winners(records),
        "term": Term.objects.filter(
            township=access.election.township,
            level=access.election.level,
            number=access.election.term,
        ).first(),
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "desk/elections/credentials.html", context, status=status)


def _valid_credential(candidate: Candidate, days: dict[str, Any]) -> Credential:
    return Credential(
        candidate=candidate,
        is_qualified=True,
        is_lawful=True,
        is_clean=True,
        opinion=Opinion.VALID,
        reported_on=days["reported_on"],
        confirmed_on=days["confirmed_on"],
    )


@require_http_methods(["GET", "HEAD", "POST"])
def edit_credential(request: HttpRequest, election: int, pk: int) -> HttpResponse:
    access = get_writable_election(request, election)
    candidate = next(
        (candidate for _, candidate in access.records.every_elected if candidate.pk == pk), None
    )
    if candidate is None:
        raise Http404
    row = access.records.credentials.get(pk) or Credential(candidate=candidate)
    form = build_form(row, FIELD_WIDTHS, posted_data(request))

    def write() -> None:
        save_credential(credential=form.instance, by=access.desk.author)

    if request.method == "POST" and save_if_unchanged(form, posted_version(request), write):
        messages.success(request, f"{candidate}：审查意见已保存。")
        return redirect("election-credentials", election)
    context = {
        "desk": access.desk,
        "election": access.election,
        "candidate": candidate,
        "form": form,
        "fields": layout_fields(form, FIELD_WIDTHS),
        "seen": version_of(row),
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "desk/elections/credential.html", context, status=status)


class SeatsForm(forms.Form):
    """The first session, and for each of the elected which person of the roster they are, if
    any."""

    began_on = DayField(
        label="第一次会议日期", timing=Timing.EITHER, help_text="上一届任期到这一天为止"
    )

    ended_on = DayField(
        label="闭会日期", timing=Timing.EITHER, required=False, help_text="会期不止一天的填写"
    )
    rest_unpaid = forms.BooleanField(label="其余都没有固定工资", required=False)

    def __init__(
        self, elected: list[Candidate], known: dict[str, list[Person]], *args: Any, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        for candidate in elected:
            namesakes = known.get(candidate.name, [])
            choices = [(str(person.pk), _person_label(person)) for person in namesakes]
            self.fields[f"wage_{candidate.pk}"] = forms.NullBooleanField(
                label=f"{candidate}有固定工资收入", widget=YesNo(), required=False
            )
            self.fields[f"card_{candidate.pk}"] = forms.CharField(
                label=f"{candidate}银行卡号", required=False, max_length=40
            )
            self.fields[f"who_{candidate.pk}"] = forms.ChoiceField(
                label=str(candidate),
                choices=[
                    *([("", "请选择")] if namesakes else []),
                    *choices,
                    (NEW, NEW_DEPUTY_LABEL),
                ],
                initial=_likely_person(candidate, namesakes),
            )


def _likely_person(candidate: Candidate, namesakes: list[Person]) -> str:
    """The choice to propose: a name alone identifies nobody, with the month of birth it does."""
    same = [row for row in namesakes if row.birth and row.birth[:7] == candidate.birth[:7]]
    if len(same) == 1:
        return str(same[0].pk)
    return "" if namesakes else NEW


def _person_label(person: Person) -> str:
    details = "、".join(filter(None, (str(person.village or ""), person.birth, person.post)))
    return f"名册里的{person.name}（{details}）" if details else f"名册里的{person.name}"


@require_http_methods(["GET", "HEAD", "POST"])
def seat_elected(request: HttpRequest, election: int) -> HttpResponse:
    access = get_writable_election(request, election)
    election_row, elected = (
        access.election,
        [person for _, person in confirmed_winners(access.records)],
    )
    known = _same_names(access, elected)
    is_general = election_row.kind != ElectionKind.BY_ELECTION
    # The day ends the old term, so it is never guessed. A by-election does not use it.
    initial = {
        "began_on": election_row.session_on or (None if is_general else timezone.localdate())
    }
    form = SeatsForm(elected, known, posted_data(request), initial=initial)
    if request.method == "POST" and form.is_valid() and _try_seat(access, form, elected, known):
        messages.success(request, f"{len(elected)}名代表已进入第{election_row.term}届名册。")
        return redirect("election-after", election)
    matches = [form[f"who_{person.pk}"] for person in elected]
    context = {
        "desk": access.desk,
        "election": election_row,
        "form": form,
        "unsure": [field for field in matches if not field.initial],
        "proposed": [field for field in matches if field.initial],
        "wages": [(person, form[f"wage_{person.pk}"]) for person in elected],
        "cards": [form[f"card_{person.pk}"] for person in elected],
        "unfinished": [
            contest
            for contest in access.records.contests
            if not (results := access.records.results[contest.pk]) or not results[-1].is_over
        ],
        "is_general": is_general,
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "desk/elections/seat_deputies.html", context, status=status)


def _same_names(access: ElectionAccess, elected: list[Candidate]) -> dict[str, list[Person]]:
    rows = Person.objects.filter(
        township=access.election.township, name__in=[candidate.name for candidate in elected]
    )
    by_name: dict[str, list[Person]] = defaultdict(list)
    for person in rows.select_related("village").order_by("pk"):
        by_name[person.name].append(person)
    return by_name


def _try_seat(
    access: ElectionAccess,
    form: SeatsForm,
    elected: list[Candidate],
    known: dict[str, list[Person]],
) -> bool:
    people = {str(person.pk): person for namesakes in known.values() for person in namesakes}
    matches = {
        candidate.pk: people.get(form.cleaned_data[f"who_{candidate.pk}"]) for candidate in elected
    }
    chosen = {key: person for key, person in matches.items() if person is not None}
    if len({person.pk for person in chosen.values()}) < len(chosen):
        form.add_error(None, "同一名代表不能对应两名当选人，请核对。")
        return False
    try:
        _write_seats(access, form.cleaned_data, elected, chosen)
    except ValidationError as error:
        add_form_errors(form, error)
        return False
    return True


@transaction.atomic
def _write_seats(
    access: ElectionAccess,
    cleaned: dict[str, Any],
    elected: list[Candidate],
    known: dict[int, Person],
) -> None:
    by, wages = access.desk.author, {row.pk: cleaned[f"wage_{row.pk}"] for row in elected}
    if cleaned["rest_unpaid"]:
        for key, has_wage in wages.items():
            if has_wage is None and (key not in known or known[key].has_fixed_wage is None):
                wages[key] = False
    seats = SeatingRequest(began_on=cleaned["began_on"], known=known, fixed_wage=wages)
    if access.election.kind == ElectionKind.BY_ELECTION:
        seat_after_by_election(records=access.records, seats=seats, by=by)
    else:
        seat_winners(records=access.records, seats=seats, by=by)
        create_first_session(election=access.election, ended_on=cleaned["ended_on"], by=by)
    for row in elected:
        if row.person and (number := "".join(cleaned[f"card_{row.pk}"].split())):
            save_card(person=row.person, number=number, by=by)


@require_safe
def list_new_term_tasks(request: HttpRequest, election: int) -> HttpResponse:
    """List the tasks of a new term: groups, boards, login slips and hand-over."""
    access = get_election_access(request, election)
    election_row, today = access.election, timezone.localdate()
    context = {
        "desk": access.desk,
        "election": election_row,
        "first_session": first_session_of(election_row),
        "wage_unknown": seated_mandates(election_row).filter(person__has_fixed_wage=None).count(),
        "deputies": seated_mandates(election_row).count(),
        "vacancies": plan_succession(election_row.township, today).describe(),
        "without_login": seated_mandates(election_row).filter(person__identity=None).count(),
        "handover": find_account_handover(election_row.township, today),
        "boards": len(stale_boards(election_row.township, today, site_url(request))),
    }
    return render(request, "desk/elections/follow_up.html", context)
