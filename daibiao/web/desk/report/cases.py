"""The page (选事例) on which the clerk picks the records to cite as examples, and words each."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.editing.from_records.case_choice import (
    CaseLikelihood,
    OfferedCase,
    choose_cases,
    likely_cases,
    offered_sentence,
    takes_cases,
    told_cases,
)
from daibiao.papers.reports.facts.material import NamesResident
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.stories.achievements import stated_outcome
from daibiao.papers.reports.stories.sources import is_result_in_doubt
from daibiao.papers.reports.stories.story import WHOLE
from daibiao.web.desk.access import Desk
from daibiao.web.desk.picking import PickableText, Words, highlighted, pickable
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import ListField, posted_data, status_of

CASES_SHOWN = 12
MAX_CASES_OFFERED = 36
MAX_SENTENCE_LENGTH = 250  # with a lead-in, still a paragraph that can be read aloud
NOT_SHOWN_DONE = "已办结，请看答复里办成了没有"
UNFINISHED = "未保存：这句话还没有写完。请点原文里的话，或者自己写上结果；没办成的，请去掉勾。"
IN_DOUBT = "未保存：这件事评价为不满意，或者统计截止后才有结果。请照原句写入，再到正文里修改。"
STANDINGS = {
    CaseLikelihood.MAYBE_DONE: NOT_SHOWN_DONE,
    CaseLikelihood.CLOSED: NOT_SHOWN_DONE,
    CaseLikelihood.PRIVATE: "可能是一家一户的私事，请留意",
}


class PageForm(forms.Form):
    """The example picker's state: keys of the records `shown`, and one to `preview` hints for."""

    shown = ListField(forms.CharField(max_length=40), required=False)
    preview = forms.CharField(max_length=40, required=False)


class CaseForm(forms.Form):
    """Whether a record is told as an example case in the report, and the sentence that tells it."""

    keep = forms.BooleanField(label="写进报告", required=False)

    def __init__(self, data: Any, case: OfferedCase, report: Report, facts: ReportFacts) -> None:
        self.case, self.report, self.facts = case, report, facts
        self.offered = offered_sentence(case, report.form, facts)
        initial = {"sentence": self.offered.text, "keep": case.is_chosen}
        super().__init__(data, initial=initial, prefix=case.key.replace(":", "-"))
        self.fields["sentence"] = forms.CharField(
            label="报告里念的话",
            max_length=max(MAX_SENTENCE_LENGTH, len(self.offered.text)),
            required=False,
            widget=forms.Textarea({"rows": 4, "data-line": "sentence"}),
        )

    @property
    def typed(self) -> str:
        return "".join((self["sentence"].value() or "").strip().splitlines())

    @property
    def texts(self) -> dict[str, str]:
        """The record's problem, action and result, or whole sentence, to store, by part name."""
        return self.offered.texts_for(self.typed)

    @property
    def hints(self) -> list[Words]:
        """The words in the typed sentence to double-check, such as a possible person's name."""
        marked = (words for words in highlighted(self.typed, self.facts) if words.hint)
        return [words for words in dict.fromkeys(marked) if words.text != self.resident]

    @property
    def resident(self) -> str:
        """A resident's name found in the typed sentence, which blocks saving it, or ""."""
        return self.facts.residents.find("\n".join(self.texts.values()))

    @property
    def sources(self) -> list[PickableText]:
        return [pickable(s, self.facts, self["sentence"].auto_id) for s in self.case.sources]

    @property
    def doubt(self) -> str:
        """A warning that the matter may be unfinished or private, or "" if there is none."""
        is_stated = stated_outcome(self.case.record.row, self.facts.scope.cut_off)
        if is_stated and self.case.likelihood is not CaseLikelihood.PRIVATE:
            return ""
        return STANDINGS.get(self.case.likelihood, "")

    @property
    def about(self) -> str:
        record = self.case.record
        if record.address[0] == "suggestions":
            details = ["deputy", "title", "unit"]
        else:
            details = ["month", "village", "topic", "unit"]
        return " · ".join(filter(None, (self.facts.words(record, name) for name in details)))

    def clean(self) -> None:
        if not self.cleaned_data.get("keep"):
            self.errors.clear()  # the words of a case that the clerk leaves out are not saved
        elif self.resident:
            self.add_error("sentence", str(NamesResident(self.resident)))
        elif not self._is_finished():
            self.add_error("sentence", UNFINISHED)
        elif self.texts[WHOLE] and is_result_in_doubt(
            self.case.record.row, self.facts.scope.cut_off
        ):
            self.add_error("sentence", IN_DOUBT)

    def _is_finished(self) -> bool:
        if self["sentence"].data is None:  # 已办结 alone would be heard as solved
            return bool(self.texts["result"]) or self.facts.is_shown_done(self.case.record)
        words = self.typed.strip("，。； ")
        return bool(words) and (self.offered.is_finished or words != self.offered.composed)


@require_http_methods(["GET", "HEAD", "POST"])
def choose_report_cases(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_desk_and_report(request, report)
    if not row.is_written_by(desk.author):
        raise PermissionDenied("您的账号只能看，不能选事例。")
    if not takes_cases(row):
        return redirect("report-page", row.pk)
    facts, data = ReportFacts(ReportScope.of_report(row)), posted_data(request)
    cases, page = likely_cases(facts, told_cases(row, facts)), PageForm(data)
    if not page.is_valid():
        offered = [CaseForm(None, case, row, facts) for case in cases[:MAX_CASES_OFFERED]]
        return _page(request, desk, row, page, offered)
    by_key = {case.key: case for case in cases}
    if key := page.cleaned_data["preview"]:
        if key not in by_key:
            raise Http404
        context = {"form": CaseForm(data, by_key[key], row, facts)}
        return render(request, "desk/report/case_sentence.html", context)
    shown = [by_key[key] for key in dict.fromkeys(page.cleaned_data["shown"]) if key in by_key]
    case_forms = [CaseForm(data, case, row, facts) for case in shown]
    if all([form.is_valid() for form in case_forms]):  # noqa: C419 - each form gets its errors
        try:
            return _save(request, desk, row, case_forms)
        except Refused as error:
            page.add_error(None, str(error))
        except ValidationError as error:
            page.add_error(None, error.messages)
    return _page(request, desk, row, page, case_forms)


def _save(
    request: HttpRequest, desk: Desk, report: Report, case_forms: list[CaseForm]
) -> HttpResponse:
    kept = {form.case.record: form.texts for form in case_forms if form.cleaned_data["keep"]}
    passed_over = [form.case.record for form in case_forms if form.case.record not in kept]
    choose_cases(report=report, kept=kept, passed_over=passed_over, by=desk.author)
    messages.success(request, f"已写入{len(kept)}个事例。" if kept else "已保存，报告里不写事例。")
    return redirect("report-page", report.pk)


def _page(
    request: HttpRequest, desk: Desk, report: Report, page: PageForm, case_forms: list[CaseForm]
) -> HttpResponse:
    first = max(CASES_SHOWN, sum(form.case.is_chosen for form in case_forms))
    more = case_forms[first:]
    context = {
        "desk": desk,
        "report": report,
        "page": page,
        "cases": case_forms[:first],
        "more": more,
        "is_more_open": any(form["keep"].value() for form in more),
        "wrong": sum(bool(form.errors) for form in case_forms),
    }
    return render_part(request, "cases", context, status_of(page, *case_forms))
