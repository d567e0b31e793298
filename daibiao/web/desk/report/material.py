"""The page (报告素材) for yearly questions, typed-in totals and events, and starred records."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import take_in_statements
from daibiao.papers.reports.drafts.recipe import Readership
from daibiao.papers.reports.editing.authorship import is_by_program
from daibiao.papers.reports.editing.from_records.gaps import unknown_subjects
from daibiao.papers.reports.editing.from_records.text_suggestions import sentences_about
from daibiao.papers.reports.facts.material import NamesResident, state_facts
from daibiao.papers.reports.facts.phrases import full_session_name, session_numbers
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.writing.sentences.catalogue import offered_subjects
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.groups import CONGRESS_ONLY
from daibiao.web.desk.access import Desk, get_reporting_desk, must_write
from daibiao.web.desk.report.access import get_desk_and_report, parse_number
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.question_forms import DeputyAnswersForm, YearQuestionsForm
from daibiao.web.desk.rows.access import get_row
from daibiao.web.desk.rows.report_note import NoteForm
from daibiao.web.form_input import posted_data, status_of

MAX_STATED_NUMBER = 999_999
MAX_NOTES_SHOWN = 60
SPEECH = {
    "speech.session": ("届次", "第十八届人民代表大会第九次会议"),
    "speech.day": ("报告日期", "2027年1月15日"),
    "speech.speaker": ("报告人", "人大主席的姓名"),
}
PARTS_OF = (
    ("suggestions.replied", "suggestions.received"),
    ("suggestions.class_a", "suggestions.replied"),
    ("suggestions.class_a", "suggestions.received"),
    ("livelihood.completed", "livelihood.chosen"),
    ("opinions.concluded", "opinions.received"),
)
SAVED_BESIDE_OWN_TEXT = (
    "已保存，正文里连着台账的数字和日期已更新，没有添加段落。"
    "要写进补充的内容，请按“请大模型修改”，或者自己写。"
)
_NEEDS_WHOLE = frozenset({"livelihood.completed", "opinions.concluded"})


class StatementsForm(forms.Form):
    """Totals and events that the clerk states by hand for a report, each named by its code.

    `needed` and `optional` are (heading, fields): the topics without records, and the others.
    """

    def __init__(self, data: Any, facts: ReportFacts) -> None:
        super().__init__(data, initial={code: fact.value for code, fact in facts.stated.items()})
        self.facts = facts
        # A number typed for a part of the year would replace the total of the whole.
        self.asks_totals = facts.scope.takes_total(timezone.localdate())
        self.needed: list[tuple[str, list[forms.BoundField]]] = []
        self.optional: list[tuple[str, list[forms.BoundField]]] = []
        unknown = unknown_subjects([*offered_subjects()], facts)
        # Events read from bulletins are seldom all that there were.
        unknown += [
            key
            for key, subject in offered_subjects().items()
            if any(map(facts.is_floor, subject.asks))
        ]
        speech = {
            code: forms.CharField(
                label=label, help_text=f"如：{example}", max_length=40, required=False
            )
            for code, (label, example) in SPEECH.items()
        }
        is_street = bool(facts.scope.town and facts.scope.town.is_street)
        if not is_street:
            self._add("在哪次大会上报告", speech, is_needed=True)
        for key, subject in offered_subjects().items():
            if is_street and subject.registers and subject.registers[0] in CONGRESS_ONLY:
                continue
            totals = subject.asks if self.asks_totals else ()
            fields: dict[str, Any] = {code: self._number(code) for code in totals}
            if subject.example:
                fields[f"event.{key}"] = forms.CharField(
                    label=f"{facts.scope.wording(subject.name)}的具体内容",
                    help_text=f"如：{subject.example}",
                    max_length=400,
                    required=False,
                )
            is_case = key == "suggestion_cases" or not subject.registers
            self._add(
                facts.scope.wording(subject.name),
                fields,
                is_needed=key in unknown or (is_case and "suggestions" in unknown),
            )

    def _number(self, code: str) -> forms.Field:
        figure, counted = BY_CODE[code], self.facts.counted(code)
        source = "据信息稿至少" if self.facts.written_up.is_floor(figure) else "台账里是"
        return forms.IntegerField(
            label=f"{figure.name}（{figure.unit}）",
            help_text=f"{source}{counted}{figure.unit}" if counted else "",
            min_value=0,
            max_value=MAX_STATED_NUMBER,
            required=False,
        )

    def _add(self, heading: str, fields: dict[str, Any], *, is_needed: bool) -> None:
        self.fields.update(fields)
        group = self.needed if is_needed or fields.keys() & self.initial.keys() else self.optional
        if fields:
            group.append((heading, [self[code] for code in fields]))

    @property
    def values(self) -> dict[str, str]:
        return {code: "" if v is None else str(v) for code, v in self.cleaned_data.items()}

    def clean(self) -> dict[str, Any]:
        cleaned = dict(self.cleaned_data)
        for part, whole in PARTS_OF:
            limit = cleaned.get(whole)
            if cleaned.get(part) and (
                part in _NEEDS_WHOLE if limit is None else cleaned[part] > limit
            ):
                self.add_error(
                    part,
                    ("请同时填写“{}”。" if limit is None else "不能多于“{}”，请核对。").format(
                        BY_CODE[whole].name
                    ),
                )
        for code, value in cleaned.items():
            if code.startswith("event.") and (name := self.facts.residents.find(value)):
                self.add_error(code, str(NamesResident(name)))
        session = cleaned.get("speech.session", "")
        return self.cleaned_data | {
            "speech.session": full_session_name(*session_numbers(session)) or session
        }


def _scope(request: HttpRequest) -> tuple[Desk, Report | None, ReportScope]:
    """Return the desk, the `?report=` or None, and the period that typed totals apply to."""
    if "report" not in request.GET:
        desk = get_reporting_desk(request)
        own = ReportScope(desk.town, desk.period)
        return desk, None, own if own.is_year else ReportScope(desk.town, Period.year(desk.year))
    desk, report = get_desk_and_report(request, parse_number(request.GET["report"]))
    scope = ReportScope.of_report(report)
    if scope.town and scope.is_several_years and not scope.register_slug:
        return desk, report, ReportScope(scope.place, Period.year(scope.year))
    if not (scope.takes_statements or (scope.town and scope.register_slug)):
        raise Http404
    return desk, report, scope


@require_http_methods(["GET", "HEAD", "POST"])
def edit_material(request: HttpRequest) -> HttpResponse:
    desk, report, scope = _scope(request)
    must_write(desk)
    facts = ReportFacts(scope)
    if report and report.book:
        return _ask_beside_paper(request, desk, report, facts)
    data = posted_data(request)
    is_answering = data is not None and "questions" in data
    questions = YearQuestionsForm(data if is_answering else None, facts, _planned_subjects(report))
    # A program may post either half of the page alone, and must not empty the other.
    is_stating = data and ("statements" in data or not is_answering)
    form = StatementsForm(data if is_stating else None, facts)
    sent = [half for half in (questions, form) if half.is_bound]
    if sent and not any(half.errors for half in sent):
        values = {code: value for half in sent for code, value in half.values.items()}
        return _save(request, desk, report, facts, values)
    starred = [note for note in facts.notes.values() if note.is_starred][-MAX_NOTES_SHOWN:]
    context = {
        "desk": desk,
        "report": report,
        "is_written_in": report is not None and is_by_program(report),
        "scope": scope,
        "form": form,
        "questions": None if scope.is_half_year else questions,
        "starred": [
            (note, BY_SLUG[note.book].name, sentences_about(note, facts)) for note in starred
        ],
    }
    return render(request, "desk/report/material.html", context, status=status_of(form, questions))


def _planned_subjects(report: Report | None) -> list[str]:
    """Return the keys of the topics in a generated speech or briefing, to preselect them.

    Empty for a text by a person or a chat model, which does not show them; the stored choices then
    apply.
    """
    if report is None or not is_by_program(report):
        return []
    recipes = (p.recipe for p in draft_of_report(report).paragraphs)
    return [key for r in recipes if r and r.reader is not Readership.FILE for key in r.subjects]


def _ask_beside_paper(
    request: HttpRequest, desk: Desk, report: Report, facts: ReportFacts
) -> HttpResponse:
    """Show the dialog for what a report lacks: its event's details, or its deputy's answers."""
    context: dict[str, Any] = {"desk": desk, "report": report, "title": "补充内容"}
    if report.book != DEPUTY:
        entry = get_row(desk, report.book, report.row or 0)
        context |= {"register": entry.register, "row": entry.row}
        return render_part(
            request,
            "material_card",
            context | {"report_note": NoteForm(entry=entry, viewer=desk.author)},
        )
    questions = DeputyAnswersForm(posted_data(request), facts)
    if questions.is_valid():
        return _save(request, desk, report, facts, questions.values)
    return render_part(
        request, "answers", context | {"questions": questions, "why": questions.errors}
    )


def _save(
    request: HttpRequest,
    desk: Desk,
    report: Report | None,
    facts: ReportFacts,
    values: dict[str, str],
) -> HttpResponse:
    changed = state_facts(scope=facts.scope, values=values, by=desk.author)
    if report is None:
        messages.success(request, "已保存。新起草的报告会写入；已有的报告请点“写入新登记的事”。")
        return redirect("report-material")
    # The answers may have been saved earlier, without this report.
    codes = [*changed, *(code for code in values if code.startswith("year."))]
    take_in_statements(report=report, codes=codes, by=desk.author)
    if is_by_program(report):
        messages.success(request, "已保存，并写入了报告。")
    else:
        messages.success(request, SAVED_BESIDE_OWN_TEXT)
    return redirect("report-page", report.pk)
