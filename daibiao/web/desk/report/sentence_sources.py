"""Show the records and totals that support one sentence, and let the clerk choose others."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.note_findings import sentence_remark
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.editing.sentence_facts import (
    choose_link,
    find_sentence,
    likely_facts,
    set_fact,
)
from daibiao.papers.reports.facts.fact_book import SETTING, FactBook
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.edit_forms import VersionForm, hidden_number
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.quick_edits import run_quick_edit
from daibiao.web.desk.report.sentence_checks import shown_fact, shown_sentence

MAX_SEARCH_CHARS = 60
_FIXED_LINKS = {"none": Link(LinkAuthor.CLERK), "auto": Link(LinkAuthor.PROGRAM)}


class SourceForm(VersionForm):
    """Adds (`add`) or removes (`drop`) a supporting fact of the sentence `identity`.

    Alternatively `link` sets the source of the number at the offset `value`: a fact's key with its
    selector, `none` or `auto`.
    """

    identity = forms.CharField(max_length=40, widget=forms.HiddenInput)
    add = forms.CharField(max_length=300, required=False, widget=forms.HiddenInput)
    value = hidden_number(required=False)
    link = forms.CharField(max_length=1000, required=False, widget=forms.HiddenInput)
    drop = forms.CharField(max_length=300, required=False, widget=forms.HiddenInput)


def sentence_context(
    report: Report, draft: Draft, facts: ReportFacts, index: int, position: int
) -> dict[str, Any]:
    """Return the facts and problems of a paragraph's sentence, which `position` counts from 0."""
    sentences = [sentence for sentence in sentences_of(draft) if sentence.paragraph == index]
    if not sentences:
        return {}
    sentence = sentences[min(position, len(sentences) - 1)]
    checked = next((s for s in review_of(report, facts).checked if s.start == sentence.start), None)
    context: dict[str, Any] = {"sentence": sentence}
    if checked:
        shown = shown_sentence(checked, sentence_remark(checked, ()), report)
        return context | {"shown": shown, "facts": shown.facts}
    cited = FactBook(facts).facts_of(chip.code for chip in sentence.chips)
    return context | {"facts": [shown_fact(f, report) for f in cited if f.key != SETTING]}


@require_http_methods(["GET", "HEAD", "POST"])
def choose_sources(request: HttpRequest, report: int) -> HttpResponse:
    """List the records and totals that could support a sentence, or match `?words=`.

    A POST adds or removes one as the sentence's source.
    """
    if request.method == "POST":
        return run_quick_edit(request, report, SourceForm, _set_fact)
    desk, row = get_desk_and_report(request, report)
    if not row.is_written_by(desk.author):
        raise PermissionDenied("您的账号只能看，不能修改报告。")
    words = request.GET.get("words", "").strip()[:MAX_SEARCH_CHARS]
    context: dict[str, Any] = {"desk": desk, "report": row, "title": "加一条依据", "words": words}
    try:
        sentence = find_sentence(row, request.GET.get("identity", ""))
        offered = likely_facts(row, words or sentence.text)
        context["offered"] = [shown_fact(fact, row, words or sentence.text) for fact in offered]
        context["sentence"] = sentence
    except Refused as error:
        context["notice"] = str(error)
    return render_part(request, "sentence_sources", context)


def _set_fact(form: SourceForm, report: Report, by: Author) -> str:
    cleaned = form.cleaned_data
    if cleaned["link"] and cleaned["value"] is not None:
        key, _, selector = cleaned["link"].partition(" ")
        link = _FIXED_LINKS.get(key) or Link(LinkAuthor.CLERK, (Operand(key, selector),))
        value = (cleaned["identity"], cleaned["value"])
        choose_link(report=report, version=cleaned["version"], by=by, value=value, link=link)
        return "依据已改好，这句话重新核对过了。"
    set_fact(
        report=report,
        version=cleaned["version"],
        by=by,
        identity=cleaned["identity"],
        key=cleaned["add"] or cleaned["drop"],
        is_cited=bool(cleaned["add"]),
    )
    return "依据已改好，这句话重新核对过了。"
