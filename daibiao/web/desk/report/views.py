"""The report list, the new-report form, and the editor page with each sentence's evidence."""

from collections import Counter
from dataclasses import dataclass, replace
from functools import cache, partial
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure
from daibiao.lib.excerpts import excerpt
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import follow_records
from daibiao.papers.reports.assistant.fact_sheets import Sheet, form_of, make_sheet
from daibiao.papers.reports.assistant.returned_texts import is_as_drafted
from daibiao.papers.reports.creation import start_report
from daibiao.papers.reports.drafts.draft import Draft, chip
from daibiao.papers.reports.drafts.language_model import cached_model_results, queue_model_check
from daibiao.papers.reports.drafts.margin_notes import stored_notes
from daibiao.papers.reports.drafts.review import review, unreviewed
from daibiao.papers.reports.drafts.sentences import written_spans
from daibiao.papers.reports.drafts.serialization import from_stored
from daibiao.papers.reports.editing.editing_lock import holder_of
from daibiao.papers.reports.evidence.proofs import Ground, Sentence, assess_sentences
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import Scope
from daibiao.papers.reports.filling.value_choices import find_totals
from daibiao.papers.reports.forms import BY_SLUG, FORMS, main_form
from daibiao.papers.reports.forms.described import OTHER
from daibiao.papers.reports.forms.form import parts_in
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.paper.word_files import word_file_of
from daibiao.papers.reports.queries import (
    deleted_of,
    draft_of_report,
    kept_of,
    period_of,
    reports_of,
    reports_of_other_years,
    templates_of,
    wanted_of,
)
from daibiao.papers.reports.renewing.report_context import ReportContext
from daibiao.papers.reports.sheet.past_report import choice_of
from daibiao.papers.reports.signing.approval import describe_approval, may_approve
from daibiao.papers.reports.signing.editions import find_drifts
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.values import format_number, format_value
from daibiao.papers.reports.writing.case_choice import likely_cases, takes_cases
from daibiao.papers.reports.writing.text_suggestions import sentences_for
from daibiao.web.desk.access import Desk, get_reporting_desk
from daibiao.web.desk.budget_review import offer_budget_review
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.account_notes import account_context
from daibiao.web.desk.report.draft_html import evidence_url_builder, render_draft
from daibiao.web.desk.report.editor_payload import build_editor_payload
from daibiao.web.desk.report.forms import NewReportForm
from daibiao.web.desk.report.paragraphs import decisions_context
from daibiao.web.desk.report.sidebar import build_sidebar
from daibiao.web.desk.report_notices import desk_notices, request_notices
from daibiao.web.figure_subjects import SUBJECTS, subject_of
from daibiao.web.form_input import posted_data
from daibiao.web.past_report_messages import add_past_report_messages

MAX_QUOTE_LENGTH = 60
CSS_BY_GROUND = {
    Ground.RELATED: "is-none",
    Ground.PROVED: "is-done",
    Ground.PLAN: "is-none",
}

MAX_LISTED = 100
FILL = "template"  # the parameter of 填一份模板


# Each sentence of the draft with the figures behind it.


@dataclass(frozen=True)
class SentenceEvidence:
    """`start` and `end` of the sentence; `figures` are code, name, number with its measure word."""

    start: int
    end: int
    paragraph: int
    quote: str
    figures: tuple[tuple[str, str, str], ...]


@dataclass(frozen=True)
class SentenceGroup:
    ground: Ground
    css: str
    lines: list[SentenceEvidence]


def group_by_evidence(draft: Draft, context: ReportContext) -> list[SentenceGroup]:
    """Group the sentences that have figures on their subject by their evidence."""
    placed = ((place.start, place.chip.code) for place in draft.chips)
    # What was written from the records, or was checked, needs no search for figures behind it.
    backed = [
        *(start for start, _ in written_spans(draft)),
        *(p.start for p in draft.chips if p.chip.cites_record),
        *(sentence.start for sentence in context.checked),
    ]
    grounded = [*assess_sentences(draft.text, placed, context.values, context.names, backed)]
    tally = Counter(sentence.ground for sentence in grounded)
    return [
        SentenceGroup(
            ground,
            css,
            [_line(sentence, draft, context) for sentence in grounded if sentence.ground is ground],
        )
        for ground, css in CSS_BY_GROUND.items()
        if tally[ground]
    ]


def _line(sentence: Sentence, draft: Draft, context: ReportContext) -> SentenceEvidence:
    counted = ((code, context.values[code]) for code in sentence.figures)
    figures = tuple(
        (code, figure.name, f"{format_number(figure.value)}{figure.unit}")
        for code, figure in counted
        if figure.value is not None
    )
    quote = excerpt(sentence.quote, MAX_QUOTE_LENGTH)
    return SentenceEvidence(
        sentence.start, sentence.end, draft.paragraph_at(sentence.start), quote, figures
    )


# The pages.


@require_safe
def list_reports(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    reports, templates = deleted_of(desk.town)
    deleted = {"report-delete": reports, "report-template-delete": templates}
    context = {
        "desk": desk,
        "reports": reports_of(desk.town, desk.year)[:MAX_LISTED],
        "others": reports_of_other_years(desk.town, desk.year)[:MAX_LISTED],
        "templates": templates_of(desk.town)[:MAX_LISTED],
        "deleted": [(route, row) for route, rows in deleted.items() for row in rows[:MAX_LISTED]],
        "report_notices": desk_notices(desk),
        "main_form": main_form(desk.town),
        "budget_review": offer_budget_review(desk.town),
    }
    return render(request, "desk/report/list.html", context)


@require_http_methods(["GET", "POST"])
def create_report(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    templates = list(templates_of(desk.town)[:MAX_LISTED])
    form = NewReportForm(
        posted_data(request),
        request.FILES or None,
        desk=desk,
        templates=templates,
        asked=request.GET.get("source", ""),
    )
    if request.method == "POST":
        if not desk.may_write:
            raise PermissionDenied("您的账号只能看，不能起草报告。")
        form.only_fills = FILL in request.GET
        if form.is_valid() and (report := _start(request, form)):
            page = "report-values" if FILL in request.GET else _next_page(report, form)
            return redirect(page, report.pk)
    context = {
        "desk": desk,
        "form": form,
        "templates": templates,
        "budget_review": offer_budget_review(desk.town),
        "kinds": [
            kind
            for kind in FORMS
            if (kind.scope == "town" or kind.slug == "bulletin") and kind.is_for(desk.town)
        ],
    }
    return render(
        request,
        "desk/report/new_from_template.html" if FILL in request.GET else "desk/report/new.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK,
    )


def _next_page(report: Report, form: NewReportForm) -> str:
    """选事例 lies on the way to a paper that is written from the records and has some to offer."""
    if form.cleaned_data["by_model"]:
        return "report-sheet"
    if form.cleaned_data["choose_cases"] and report.form and takes_cases(report):
        return (
            "report-cases" if likely_cases(recent_facts(Scope.of_report(report))) else "report-page"
        )
    return "report-page"


def _start(request: HttpRequest, form: NewReportForm) -> Report | None:
    by = author_of(request.user)
    start = form.start(by)
    try:
        report = start_report(start=start, by=by)
    except NotAllowed:
        raise
    except Refused as error:
        form.add_error("about" if start.form == OTHER.slug else "record", str(error))
        return None
    if form.cleaned_data["by_model"] and form_of(report):
        sheet = Sheet.of_report(report)
        choice = choice_of(form.past_text, is_borrowed=start.is_borrowed)
        sheet.stored.past_report = choice if form.past_text else {}
        make_sheet(sheet=sheet, by=by, length=start.length)
        return report
    messages.success(request, f"已起草《{report.name}》，数字取自台账。")
    add_past_report_messages(request, start, form.past)
    return report


@require_safe
def show_editor(request: HttpRequest, report: int) -> HttpResponse:
    """Show the text at once. The page then fetches the sidebar, which brings the findings."""
    desk, row = get_desk_and_report(request, report)
    follow_records(row)
    text = unreviewed(draft_of_report(row))
    context = {
        **_report_context(desk, row),
        **account_context(desk, row),
        "document": build_editor_payload(row),
        "reviewed": text,
        "sheet": render_draft(row, evidence_url_builder(row), text),
    }
    return render(request, "desk/report/page.html", context)


@require_safe
def show_sidebar(request: HttpRequest, report: int) -> HttpResponse:
    """Render the sidebar for the editor's script, or else the whole page with its findings."""
    desk, row = get_desk_and_report(request, report)
    is_full_page = "HX-Request" not in request.headers
    if is_full_page:  # an open editor keeps the text that it has
        follow_records(row)
    name = "desk/report/page.html" if is_full_page else "desk/report/sidebar.html"
    context = _report_context(desk, row)
    context |= _review_context(row, context["edition"], has_text=is_full_page)
    context["notices"] = request_notices(row, desk.author)
    return render(request, name, context)


def _report_context(desk: Desk, report: Report) -> dict[str, Any]:
    edition = report.editions.first()
    return {
        "desk": desk,
        "report": report,
        "pressed": report.pressed if report.pressed.get("version") == report.version else None,
        "takes_sheet": form_of(report) is not None,
        "is_as_drafted": partial(is_as_drafted, report),
        "approval": describe_approval(report),
        "may_approve": may_approve(report, desk.author),
        "holder": holder_of(report, desk.author),
        "edition": edition,
        "has_own_file": cache(lambda: word_file_of(report) is not None),
        "drifts": partial(find_drifts, edition) if edition else (),
        "may_write": report.is_written_by(desk.author),
    }


def _review_context(report: Report, edition: Edition | None, *, has_text: bool) -> dict[str, Any]:
    """Without the text, the sheet is rendered only for the anchors of its marks."""
    scope = Scope.of_report(report)
    if edition and edition.version == report.version:
        scope = Scope.of_edition(edition)
    facts = recent_facts(scope)
    counted, dismissed_findings = wanted_of(report, facts=facts), kept_of(report)
    draft = from_stored(report.paragraphs)
    unread = queue_model_check(draft.text)  # first, so that late results show next time
    typos, notes = cached_model_results(draft.text), stored_notes(report.paragraphs)
    reviewed = review(draft, counted, dismissed_findings, typos, notes)
    shown = reviewed if has_text else replace(reviewed, chips=())
    sheet = render_draft(report, evidence_url_builder(report), shown)
    return {
        "reviewed": reviewed,
        "document": build_editor_payload(report) if has_text else None,
        **decisions_context(report, reviewed, facts),
        "unread": unread,
        "sheet": sheet,
        "side": build_sidebar(reviewed, sheet.anchors, dismissed_findings),
        "proved": group_by_evidence(reviewed.draft, counted),
        "parts": parts_in(report.form, BY_SLUG, reviewed.draft.text),
    }


@require_safe
def find(request: HttpRequest, report: int) -> HttpResponse:
    """Return as JSON the figures and sentences that match the editor's search box."""
    _, row = get_desk_and_report(request, report)
    facts = recent_facts(Scope.of_report(row))
    matches = find_totals(request.GET.get("words", ""), facts)
    counted = totals_of(row.place, period_of(row), matches)
    values = {figure: format_value(counted[figure.code].value) for figure in matches}
    figures = [_offer(figure, value_text) for figure, value_text in values.items() if value_text]
    offered = sentences_for(
        request.GET.get("words", "").strip(),
        draft_of_report(row),
        facts,
    )
    sentences = [
        {"name": name, "of": "", "unit": "", "said": new.text, "tokens": new.tokens}
        for name, new in offered
    ]
    return JsonResponse({"figures": figures, "sentences": sentences})


def _offer(figure: Figure, text: str) -> dict[str, str]:
    of, unit = subject_of(figure), unit_of(figure)
    return {
        "code": figure.code,
        "name": figure.name,
        "of": of,
        "unit": unit,
        "said": text,
        "tokens": chip(figure.code, text).token + unit,
    }


def unit_of(figure: Figure) -> str:
    return "" if figure.unit == "—" else figure.unit


def figure_choices() -> list[tuple[str, list[tuple[str, str]]]]:
    """Return all figures as select options grouped by subject."""
    subjects: dict[str, list[tuple[str, str]]] = {name: [] for name, _, _ in SUBJECTS}
    for figure in FIGURES:
        unit = f"（{unit_of(figure)}）" if unit_of(figure) else ""
        subjects[subject_of(figure)].append((figure.code, f"{figure.name}{unit}"))
    return [(name, figures) for name, figures in subjects.items() if figures]
