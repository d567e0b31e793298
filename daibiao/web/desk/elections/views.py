"""List, create, show, edit and reschedule a town's elections."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.elections.actions import keep_election, move_election
from daibiao.elections.checks import findings
from daibiao.elections.findings import ElectionFinding, Weight
from daibiao.elections.models import Election, Recall
from daibiao.elections.numbers import numbers_of, together
from daibiao.elections.queries import elections_of, lines_of, moves
from daibiao.elections.together import MAX_SEATS, beside, take_over
from daibiao.elections.unlisted import unlisted
from daibiao.lib.typed_dates import Timing
from daibiao.people.kinds.mandates import Level
from daibiao.people.new_term import last_term
from daibiao.registers.standing import Standing
from daibiao.web.days import DayField
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.elections.access import here, here_to_write
from daibiao.web.desk.elections.books import BOOKS
from daibiao.web.desk.elections.forms import form_for, laid_out
from daibiao.web.desk.elections.known_people import known_people
from daibiao.web.desk.elections.steps import shown, stale_notices
from daibiao.web.desk.settings.history import history, version_of
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.desk.settings.writing import say_in, written
from daibiao.web.kept import sent_or_typed

HTTP_UNPROCESSABLE = 422
INITIAL_FIELDS = {
    "day": "c4",
    "term": "c4",
    "seats": "c4",
    "decision": "c8",
    "decided_on": "c4",
    "kind": "c4",
    "level": "c4",
    "margin": "c4",
}
# Details that the notices quote, by page section.
DETAIL_SECTIONS = {
    "选举委员会办公室": {"office": "c8", "office_phone": "c4"},
    "选民登记": {
        "registered_from": "c4",
        "registered_until": "c4",
        "registered_at": "c4",
        "by_name": "c12",
    },
    "确定名额依据的人口": {"population": "c6", "counted_on": "c6"},
    "新一届第一次会议": {"session_on": "c4", "session_at": "c8"},
}
ELECTED_BY_VOTERS = (Level.TOWNSHIP, Level.COUNTY)
HELPS = {
    "term": "要选出的是第几届人大代表",
    "seats": "县里的决定给本次选举定的名额",
    "level": "县代表同一天选举的，另外登记一次",
    "decision": "县里通知或者决定上的文号",
    "day": "其他日期都从这一天算起",
    "margin": "比法定期限早几天安排，留有余地",
    "by_name": "省里有选民登记系统的不勾，每个选区只填选民人数",
    "office_phone": "印在公告上的办公电话，不填个人电话",
}


@require_safe
def listing(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    recalls = Recall.objects.filter(township=desk.town, standing=Standing.CONFIRMED)
    context = {
        "desk": desk,
        "elections": elections_of(desk.town),
        "recalls": recalls.select_related("mandate__person"),
    }
    return render(request, "desk/elections/list.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def new(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    old, election = last_term(desk.town), Election(township=desk.town)
    if old:
        election.term = old.number + 1
    return _edit_election(request, desk, election)


@require_http_methods(["GET", "HEAD", "POST"])
def facts(request: HttpRequest, election: int) -> HttpResponse:
    access = here_to_write(request, election)
    return _edit_election(request, access.desk, access.election)


def _edit_election(request: HttpRequest, desk: Desk, election: Election) -> HttpResponse:
    """An existing election's day is changed on a separate page."""
    parts = {
        "选举": {name: share for name, share in INITIAL_FIELDS.items() if name != "day"}
    } | DETAIL_SECTIONS
    parts = parts if election.pk else {"": INITIAL_FIELDS}
    widths = {name: share for part in parts.values() for name, share in part.items()}
    helps = {name: words for name, words in HELPS.items() if name in widths}
    form = form_for(election, widths, sent_or_typed(request), helps)
    level = form.fields["level"]
    if isinstance(level, forms.ChoiceField):
        level.choices = [(choice, choice.label) for choice in ELECTED_BY_VOTERS]

    def write() -> None:
        keep_election(election=form.instance, by=desk.author)

    if request.method == "POST" and written(form, request.POST.get("seen", ""), write):
        messages.success(request, f"{form.instance}已保存。")
        return redirect("election", form.instance.pk)
    stored = Election.objects.filter(pk=election.pk).first() if election.pk else None
    context = {
        "desk": desk,
        "election": stored,
        "form": form,
        "parts": [(name, laid_out(form, part)) for name, part in parts.items()],
        "seen": version_of(stored) if stored else 0,
        "past": history(stored) if stored else [],
    }
    return render(
        request,
        "desk/elections/edit.html",
        context,
        status=HTTP_UNPROCESSABLE if form.errors else 200,
    )


@require_safe
def page(request: HttpRequest, election: int) -> HttpResponse:
    access, today = here(request, election), timezone.localdate()
    book = access.book
    lines = lines_of(book, today)
    all_findings = [*findings(book), *_unlisted(access.election)]
    by_district = numbers_of(book)
    context = {
        "desk": access.desk,
        "election": access.election,
        "today": today,
        "days_left": (access.election.day - today).days,
        "steps": shown(book, lines, stale_notices(book, today)),
        "blocked": [finding for finding in all_findings if finding.weight is Weight.BLOCK],
        "asked": [finding for finding in all_findings if finding.weight is Weight.ASK],
        "districts": [
            (contest, by_district[contest.pk], book.results[contest.pk])
            for contest in book.contests
        ],
        "total": together(by_district.values()),
        "lists": BOOKS,
        "beside": beside(access.election),
        "union_form": None if book.contests else UnionForm(access.election),
    }
    return render(request, "desk/elections/page.html", context)


def _unlisted(election: Election) -> Iterator[ElectionFinding]:
    """Warn of adults in the registers who are missing from a named voter list."""
    if not election.by_name or not election.voters.exists():
        return
    number = len(unlisted(election, known_people(election.township)))
    if number:
        words = f"代表名册和联系户里有{number}人不在选民名单里，请在“选民名单”里核对是不是漏登"
        yield ElectionFinding("list", Weight.ASK, words)


class UnionForm(forms.Form):
    """For each township district, the number of the county district that it belongs to."""

    def __init__(self, election: Election, *args: Any) -> None:
        super().__init__(*args)
        other = beside(election) if election.level == Level.COUNTY else None
        is_one = election.seats is not None and election.seats <= MAX_SEATS
        for contest in other.contests.filter(standing=Standing.CONFIRMED) if other else ():
            self.fields[str(contest.number)] = forms.IntegerField(
                label=f"{contest}划入县第几选区",
                min_value=1,
                max_value=999,
                required=False,
                initial=1 if is_one else contest.number,
            )


@require_POST
def take_districts(request: HttpRequest, election: int) -> HttpResponse:
    """Copy districts and polling places from the other level's election on the same day."""
    access = here_to_write(request, election)
    form = UnionForm(access.election, request.POST)
    if not form.is_valid():
        messages.error(request, "没有沿用：县选区号请填1至999的整数。")
        return redirect("election", election)
    numbers = {int(name): number for name, number in form.cleaned_data.items() if number}
    try:
        number = take_over(election=access.election, by=access.desk.author, numbers=numbers)
        messages.success(request, f"沿用了{number}个选区和投票安排，请核对选区范围和应选名额。")
    except ValidationError as error:
        messages.error(request, "；".join(error.messages))
    return redirect("election-rows", election, "districts")


class DayForm(forms.Form):
    day = DayField(label="新的选举日", timing=Timing.EITHER)


@require_http_methods(["GET", "HEAD", "POST"])
def move(request: HttpRequest, election: int) -> HttpResponse:
    """Preview the affected deadlines and issued notices, and move the day once confirmed."""
    access = here_to_write(request, election)
    form = DayForm(sent_or_typed(request), initial={"day": access.election.day})
    changes: list[Any] = []
    if request.method == "POST" and form.is_valid():
        day = form.cleaned_data["day"]
        changes = moves(access.book, day)
        if "sure" in request.POST:
            try:
                move_election(election=access.election, day=day, by=access.desk.author)
            except ValidationError as error:
                say_in(form, error)
            else:
                messages.success(request, f"选举日改为{day.year}年{day.month}月{day.day}日。")
                return redirect("election", election)
    context = {
        "desk": access.desk,
        "election": access.election,
        "form": form,
        "changes": changes,
        "again": [change for change in changes if change.published_on],
    }
    return render(
        request,
        "desk/elections/reschedule.html",
        context,
        status=HTTP_UNPROCESSABLE if form.errors else 200,
    )
