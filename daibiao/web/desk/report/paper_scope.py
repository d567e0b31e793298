"""The dialog that sets whom a paper is about and its period, and takes missing years' totals."""

from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.people.models import Term
from daibiao.core.people.queries import usual_level
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.lib.periods import Period
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.term_start import save_term
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.filling.borrowed_answers import say_whose
from daibiao.papers.reports.filling.rescoping import (
    incomplete_totals,
    may_rescope,
    rescope_report,
    short_parts,
    state_years,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import ReportSpan, custom_span
from daibiao.papers.reports.queries import draft_of_report, spans
from daibiao.papers.reports.reader.tables.time_headings import lacks_quarter
from daibiao.papers.reports.scopes.paper_scope import (
    WHOLE_TOWN,
    PaperSubject,
    propose_span,
    propose_subject,
    scope_of,
    subjects_of,
    term_to_review,
)
from daibiao.papers.reports.totals.term_totals import NOTHING_ELSE
from daibiao.papers.reports.values import format_number
from daibiao.text.prose.outline import reviewed_years
from daibiao.web.date_fields import DayField
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.edit_forms import VersionForm, hidden_number
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import describe_errors

MAX_TERM_NUMBER = 99
MAX_STATED_DIGITS = 12
BORROWED = "borrowed"
WHOSE = (("own", "本单位自己的"), (BORROWED, "借来的，或网上找的"))
Write = Callable[[dict[str, Any]], None]


@dataclass(frozen=True)
class ScopeChoices:
    """The deputies, groups and so on, and the periods, that a town's report can be about."""

    town: Township
    subjects: dict[str, PaperSubject]
    spans: dict[str, ReportSpan]

    @classmethod
    def of(cls, town: Township, year: int) -> ScopeChoices:
        offered = spans(town, year, period_of(town, year))
        subjects = {one.key: one for one in subjects_of(town)}
        return cls(town, subjects, {span.key: span for span in offered})

    @classmethod
    def of_report(cls, town: Township, report: Report) -> tuple[ScopeChoices, str]:
        """Return the choices with the report's current period among them, and that period's key."""
        choices, own = cls.of(town, report.year), custom_span(report.first, report.last)
        same = next((span for span in choices.spans.values() if span.period == own.period), own)
        return cls(town, choices.subjects, {same.key: same} | choices.spans), same.key

    def span_for(self, key: str, text: str) -> ReportSpan:
        """Return the period with this key, or else the one that the text names."""
        return self.spans.get(key) or propose_span(text, [*self.spans.values()])

    def subject_for(self, key: str, text: str, period: Period) -> PaperSubject | None:
        """Return whom the paper is about, by `key` or else from the text; None for the town."""
        if key == WHOLE_TOWN:
            return None
        return self.subjects.get(key) or propose_subject(text, self.town, period)


class PaperScopeForm(VersionForm):
    subject = forms.ChoiceField(label="写谁")
    span = forms.ChoiceField(label="统计期间")
    whose = forms.ChoiceField(label="这是谁的稿子", choices=WHOSE, required=False)

    def __init__(self, *args: Any, choices: ScopeChoices) -> None:
        super().__init__(*args)
        subjects = [(WHOLE_TOWN, str(choices.town))]
        subjects += ((key, subject.label) for key, subject in choices.subjects.items())
        self.fields["subject"] = forms.ChoiceField(label="写谁", choices=subjects)
        offered = [(key, span.name) for key, span in choices.spans.items()]
        self.fields["span"] = forms.ChoiceField(label="统计期间", choices=offered)


class TermStartForm(VersionForm):
    number = forms.IntegerField(label="第几届", min_value=1, max_value=MAX_TERM_NUMBER)
    began_on = DayField(label="首次会议日期", timing=Timing.PAST, help_text="如 2021年12月20日")

    def clean_began_on(self) -> Any:
        if str(self.cleaned_data["began_on"].year)[2:] not in self.data.get("began_on", ""):
            raise forms.ValidationError("请写明是哪一年，如 2021年12月20日。")
        return self.cleaned_data["began_on"]


class StatedYearsForm(VersionForm):
    """Inputs for the yearly totals that a multi-year report lacks or has as typed by hand.

    The button `complete` names a year that the term of office covers for only a few weeks. It says
    for all statistics that nothing else happened then, or takes that back.
    """

    complete = hidden_number(required=False)

    def __init__(self, *args: Any, report: Report) -> None:
        super().__init__(*args)
        self.totals = incomplete_totals(report)
        self.short_parts = short_parts(report, self.totals)
        self._asked: dict[str, tuple[str, Period]] = {}
        for total in self.totals:
            for part in total.years:
                name = f"{part.year} {total.figure.code}"
                self._asked[name] = total.figure.code, part.days
                self.fields[name] = forms.DecimalField(
                    label=f"{part.year}年{total.figure.name}（{total.figure.unit}）",
                    initial="" if part.stated is None else format_number(part.stated),
                    min_value=0,
                    max_digits=MAX_STATED_DIGITS,
                    decimal_places=2 if total.figure.unit == "元" else 0,
                    required=False,
                    widget=forms.TextInput({"class": "form-control", "inputmode": "decimal"}),
                )

    @property
    def lines(self) -> list[tuple[Any, list[tuple[int, forms.BoundField]]]]:
        return [
            (total.figure, [(y.year, self[f"{y.year} {total.figure.code}"]) for y in total.years])
            for total in self.totals
        ]

    @property
    def is_complete(self) -> bool:
        return all(one.stated is not None for total in self.totals for one in total.years)

    @property
    def stated(self) -> dict[tuple[str, Period], Decimal | None]:
        """The posted totals by (statistic's code, period); None clears a total.

        An input that the page did not have is left out, so that it clears nothing.
        """
        sent = (name for name in self._asked if name in self.data)
        stated = {self._asked[name]: self.cleaned_data[name] for name in sent}
        for days, is_complete in self.short_parts.items():
            if days.first.year == self.cleaned_data["complete"]:
                stated[NOTHING_ELSE, days] = None if is_complete else Decimal(0)
        return stated


def needs_quarter(report: Report) -> bool:
    frame = frame_of(ReportScope.of_report(report))
    return lacks_quarter(draft_of_report(report).text, frame) and may_rescope(report)


def lacks_scope(report: Report) -> bool:
    """Whether the clerk must still give a report's quarter, its years, or some years' totals."""
    scope = ReportScope.of_report(report)
    if needs_quarter(report):
        return True
    if scope.is_several_years:
        years = (year for total in incomplete_totals(report) for year in total.years)
        return any(year.stated is None for year in years)
    return bool(reviewed_years(draft_of_report(report).text, scope.year)) and may_rescope(report)


def _scope_context(report: Report) -> dict[str, Any]:
    scope, source = ReportScope.of_report(report), PaperSource.load(report.source)
    context: dict[str, Any] = {"scope": scope, "stated_years": StatedYearsForm(report=report)}
    context["source"] = source if source.template else None
    if scope.town is None or not may_rescope(report):
        return context
    choices, span = ScopeChoices.of_report(scope.town, report)
    reviewed = reviewed_years(draft_of_report(report).text, scope.year)
    is_term_missing = reviewed and not any(choice.is_term for choice in choices.spans.values())
    return context | {
        "scope_choices": choices,
        "chosen_span": span,
        "needs_quarter": needs_quarter(report),
        "chosen_subject": f"{report.book}:{report.row}",
        "lacks_years": reviewed and not scope.is_several_years,
        "undated_term": _latest_term(scope.town) if is_term_missing else None,
    }


def _latest_term(town: Township) -> Term:
    level = usual_level(town)
    latest = Term.objects.filter(township=town, level=level, began_on=None).first()
    return latest or Term(township=town, level=level)


@require_http_methods(["GET", "HEAD", "POST"])
def change_scope(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    if request.method != "POST":
        return _dialog(request, desk, row)
    choices, _ = ScopeChoices.of_report(desk.town, row)
    form = PaperScopeForm(request.POST, choices=choices)

    def write(cleaned: dict[str, Any]) -> None:
        subject, span = choices.subjects.get(cleaned["subject"]), choices.spans[cleaned["span"]]
        scope = scope_of(desk.town, span.period, subject)
        rescope_report(report=row, version=cleaned["version"], scope=scope, by=desk.author)
        if cleaned["whose"]:
            say_whose(report=row, is_borrowed=cleaned["whose"] == BORROWED, by=desk.author)
        whom = subject.label if subject else desk.town
        messages.success(request, f"已按{whom}、{span.name}重新填写、核对。")
        named = propose_subject(draft_of_report(row).text, desk.town, span.period)
        if named and named != subject:
            messages.warning(request, f"稿子里写的是{named.label}，现在填的是{whom}的数，请核对。")

    return _write(request, desk, row, form, write)


@require_POST
def date_term(request: HttpRequest, report: int) -> HttpResponse:
    """Record the first day of a term of office, and count the report over that term."""
    desk, row = get_writable_report(request, report)
    form, level = TermStartForm(request.POST), usual_level(desk.town)

    def write(cleaned: dict[str, Any]) -> None:
        own = {"township": desk.town, "level": level, "number": cleaned["number"]}
        term = Term.objects.filter(**own).first() or Term(**own)
        term.began_on = term.began_on or cleaned["began_on"]
        save_term(term=term, by=desk.author)
        terms = [
            choice
            for choice in ScopeChoices.of(desk.town, row.year).spans.values()
            if choice.is_term
        ]
        if span := term_to_review(terms, row.year):
            scope = ReportScope(desk.town, span.period, row.book, row.row)
            rescope_report(report=row, version=cleaned["version"], scope=scope, by=desk.author)
        messages.success(request, "已记下首次会议日期；写错了可以在“设置 › 届次”里改。")

    return _write(request, desk, row, form, write)


@require_POST
def state_missing_years(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    form = StatedYearsForm(request.POST, report=row)

    def write(cleaned: dict[str, Any]) -> None:
        state_years(report=row, version=cleaned["version"], totals=form.stated, by=desk.author)
        messages.success(request, "已记下。这些数以后用到时都标明是人工填报的。")

    return _write(request, desk, row, form, write)


def _write(
    request: HttpRequest, desk: Desk, report: Report, form: forms.Form, write: Write
) -> HttpResponse:
    """Save the form and redirect to the report; show the dialog if invalid or more is needed."""
    if write_if_valid(form, write):
        asks_more = not isinstance(form, StatedYearsForm) and lacks_scope(report)
        return redirect("report-scope" if asks_more else "report-page", report.pk)
    report.refresh_from_db()
    sent = {"stated_years": form} if isinstance(form, StatedYearsForm) else {}
    return _dialog(request, desk, report, why=describe_errors(form), sent=form.data, **sent)


def _dialog(request: HttpRequest, desk: Desk, report: Report, **refused: Any) -> HttpResponse:
    context = {"desk": desk, "report": report, **_scope_context(report), **refused}
    return render_part(request, "paper_scope", context)
