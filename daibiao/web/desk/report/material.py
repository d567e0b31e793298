"""报告素材: numbers and events stated by the clerk, starred records, and bulletins to read."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.catalogue import BY_SLUG
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.periods import Period
from daibiao.reports.actions import take_in_statements
from daibiao.reports.facts.phrases import full_session_name, session_numbers
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts
from daibiao.reports.gaps import unknown_subjects
from daibiao.reports.material import NamesResident, state_facts
from daibiao.reports.models import Report
from daibiao.reports.sentences.catalogue import offered_subjects, subject_of_register
from daibiao.reports.text_suggestions import sentences_about
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.report.access import get_desk_and_report, parse_number
from daibiao.web.desk.rows.access import must_write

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
_NEEDS_WHOLE = frozenset({"livelihood.completed", "opinions.concluded"})


class StatementsForm(forms.Form):
    """One field for each fact that can be stated, named by its code.

    `needed` and `optional` are (heading, fields): the subjects without records, and the others.
    """

    def __init__(self, data: Any, facts: Facts) -> None:
        super().__init__(data, initial={code: fact.value for code, fact in facts.stated.items()})
        self.facts = facts
        self.needed: list[tuple[str, list[forms.BoundField]]] = []
        self.optional: list[tuple[str, list[forms.BoundField]]] = []
        unknown = unknown_subjects([*offered_subjects()], facts)
        # Events read from bulletins are seldom all that there were.
        unknown += [
            subject_of_register(note.book) for note in facts.notes.values() if note.material
        ]
        speech = {
            code: forms.CharField(
                label=label, help_text=f"如：{example}", max_length=40, required=False
            )
            for code, (label, example) in SPEECH.items()
        }
        self._add("在哪次大会上报告", speech, is_needed=True)
        for key, subject in offered_subjects().items():
            fields: dict[str, Any] = {code: self._number(code) for code in subject.asks}
            if subject.example:
                fields[f"event.{key}"] = forms.CharField(
                    label=f"{subject.name}的具体内容",
                    help_text=f"如：{subject.example}",
                    max_length=400,
                    required=False,
                )
            is_case = key == "suggestion_cases" or not subject.registers
            self._add(
                subject.name,
                fields,
                is_needed=key in unknown or (is_case and "suggestions" in unknown),
            )

    def _number(self, code: str) -> forms.Field:
        figure, counted = BY_CODE[code], self.facts.counted(code)
        return forms.IntegerField(
            label=f"{figure.name}（{figure.unit}）",
            help_text=f"台账里是{counted}{figure.unit}" if counted else "",
            min_value=0,
            max_value=MAX_STATED_NUMBER,
            required=False,
        )

    def _add(self, heading: str, fields: dict[str, Any], *, is_needed: bool) -> None:
        self.fields.update(fields)
        group = self.needed if is_needed or fields.keys() & self.initial.keys() else self.optional
        group += [(heading, [self[code] for code in fields])] if fields else []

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


def _scope(request: HttpRequest) -> tuple[Desk, Report | None, Scope]:
    """With `?report=` the statements are of that report's year or half-year."""
    if "report" not in request.GET:
        desk = get_desk(request)
        own = Scope(desk.town, desk.period)
        return desk, None, own if own.is_year else Scope(desk.town, Period.year(desk.year))
    desk, report = get_desk_and_report(request, parse_number(request.GET["report"]))
    if not Scope.of_report(report).takes_statements:
        raise Http404
    return desk, report, Scope.of_report(report)


@require_http_methods(["GET", "HEAD", "POST"])
def edit_material(request: HttpRequest) -> HttpResponse:
    desk, report, scope = _scope(request)
    must_write(desk)
    facts = Facts(scope)
    form = StatementsForm(request.POST or None, facts)
    if form.is_valid():
        values = {
            code: "" if value is None else str(value) for code, value in form.cleaned_data.items()
        }
        changed = state_facts(scope=scope, values=values, by=desk.author)
        if report is None:
            messages.success(request, "已保存。新起草的报告会写入；已有的报告请按“刷新数字”。")
            return redirect("report-material")
        take_in_statements(report=report, codes=changed, by=desk.author)
        messages.success(request, "已保存，并写入了报告。")
        return redirect("report-page", report.pk)
    starred = [note for note in facts.notes.values() if note.is_starred][-MAX_NOTES_SHOWN:]
    context = {
        "desk": desk,
        "report": report,
        "scope": scope,
        "form": form,
        "starred": [
            (note, BY_SLUG[note.book].name, sentences_about(note, facts)) for note in starred
        ],
    }
    return render(
        request,
        "desk/report/material.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK,
    )
