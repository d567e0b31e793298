"""The report list, the new-report form and the editor page."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure
from daibiao.people.queries import author_of
from daibiao.reports.binding.search import search_figures
from daibiao.reports.counting import counts_of
from daibiao.reports.drafting import NoSuchRecord
from daibiao.reports.drafts.draft import chip
from daibiao.reports.drafts.language_model import cached_model_results, queue_model_check
from daibiao.reports.drafts.review import OpenPlace, review
from daibiao.reports.drafts.serialization import from_stored
from daibiao.reports.editing_lock import holder_of
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts
from daibiao.reports.forms import BY_SLUG, FORMS
from daibiao.reports.forms.form import parts_in
from daibiao.reports.models import Report
from daibiao.reports.offers import sentences_for
from daibiao.reports.queries import (
    draft_of_report,
    kept_of,
    period_of,
    places_of,
    reports_of,
    reports_of_other_years,
    templates_of,
    wanted_of,
)
from daibiao.reports.starting import start_report
from daibiao.reports.values import format_value
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.report.access import desk_and_report, number
from daibiao.web.desk.report.document import document_of
from daibiao.web.desk.report.forms import NewReport
from daibiao.web.desk.report.paragraphs import decisions_context
from daibiao.web.desk.report.proved import proved_in
from daibiao.web.desk.report.screen import evidence_in, sheet_of
from daibiao.web.desk.report.side import offers, side_of
from daibiao.web.kept import typed_before
from daibiao.web.past_report import tell_of_the_past
from daibiao.web.subjects import SUBJECTS, subject_of

MAX_LISTED = 100


@require_safe
def reports(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    context = {
        "desk": desk,
        "reports": reports_of(desk.town, desk.year)[:MAX_LISTED],
        "others": reports_of_other_years(desk.town, desk.year)[:MAX_LISTED],
        "templates": templates_of(desk.town)[:MAX_LISTED],
    }
    return render(request, "desk/report/list.html", context)


@require_http_methods(["GET", "POST"])
def new(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    templates = list(templates_of(desk.town)[:MAX_LISTED])
    posted = request.POST or typed_before(request)
    source = (posted or request.GET).get("source", "")
    form = NewReport(posted, request.FILES or None, desk=desk, templates=templates, asked=source)
    if request.method == "POST":
        if not desk.may_write:
            raise PermissionDenied("您的账号只能看，不能起草报告。")
        if form.is_valid() and (report := _start(request, form)):
            return redirect("report-page", report.pk)
    context = {
        "desk": desk,
        "form": form,
        "templates": templates,
        "kinds": [kind for kind in FORMS if kind.scope == "town" or kind.slug == "bulletin"],
    }
    return render(request, "desk/report/new.html", context, status=422 if form.errors else 200)


def _start(request: HttpRequest, form: NewReport) -> Report | None:
    by = author_of(request.user)
    start = form.start(by)
    try:
        report = start_report(start=start, by=by)
    except NoSuchRecord as error:
        form.add_error("record", str(error))
        return None
    messages.success(request, f"已起草《{report.name}》，数字取自台账。")
    tell_of_the_past(request, start, form.past)
    return report


@require_safe
def page(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = desk_and_report(request, report)
    typed = typed_before(request, reverse("report-text", args=[row.pk]))
    return render(request, "desk/report/page.html", _editor_context(desk, row) | {"typed": typed})


@require_safe
def side(request: HttpRequest, report: int) -> HttpResponse:
    """Render the sidebar for htmx after a save, otherwise the whole page."""
    desk, row = desk_and_report(request, report)
    is_full_page = "HX-Request" not in request.headers
    name = "desk/report/page.html" if is_full_page else "desk/report/sidebar.html"
    return render(request, name, _editor_context(desk, row))


def _editor_context(desk: Desk, report: Report) -> dict[str, Any]:
    facts = Facts(Scope.of_report(report))
    counted, kept_findings = wanted_of(report, facts=facts), kept_of(report)
    draft = from_stored(report.paragraphs)
    unread = queue_model_check(draft.text)  # first, so that late results show next time
    reviewed = review(draft, counted, kept_findings, cached_model_results(draft.text))
    sheet = sheet_of(report, evidence_in(report), reviewed)
    pressed = report.pressed if report.pressed.get("version") == report.version else None
    return {
        "desk": desk,
        "report": report,
        "reviewed": reviewed,
        "document": document_of(report),
        **decisions_context(report, reviewed, facts),
        "unread": unread,
        "sheet": sheet,
        "side": side_of(reviewed, sheet.anchors, counted, kept_findings),
        "proved": proved_in(reviewed.draft, counted),
        "parts": parts_in(report.form, BY_SLUG, reviewed.draft.text),
        "pressed": pressed,
        "holder": holder_of(report, desk.author),
        "edition": report.editions.only("number", "version").first(),
        "may_write": report.is_written_by(desk.author),
    }


@require_safe
def place(request: HttpRequest, report: int) -> HttpResponse:
    """Offer figures for a place that has none."""
    desk, row = desk_and_report(request, report)
    counted = wanted_of(row)
    reviewed = review(from_stored(row.paragraphs), counted)
    start = number(request.GET.get("start", ""))
    open_place = next((p for p in (*reviewed.open, *reviewed.loose) if p.start == start), None)
    if open_place is None and start >= 0:
        raise Http404
    context = {
        "desk": desk,
        "report": row,
        "place": open_place or OpenPlace(0, 0, "", "请从正文里点一处"),
        "offers": list(offers(open_place, counted)) if open_place else [],
        "choices": choices(),
        "may_write": row.is_written_by(desk.author),
        "back": reverse("report-page", args=[row.pk]),
    }
    is_htmx = "HX-Request" in request.headers
    name = "desk/report/blank_part.html" if is_htmx else "desk/report/blank.html"
    return render(request, name, context)


@require_safe
def find(request: HttpRequest, report: int) -> HttpResponse:
    """Return as JSON the figures and sentences that match the editor's search box."""
    _, row = desk_and_report(request, report)
    matches = search_figures(request.GET.get("words", ""), places_of(row.place))
    counted = counts_of(row.place, period_of(row), matches)
    values = {figure: format_value(counted[figure.code].value) for figure in matches}
    figures = [_offer(figure, words) for figure, words in values.items() if words]
    offered = sentences_for(
        request.GET.get("words", "").strip(), draft_of_report(row), Facts(Scope.of_report(row))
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


def choices() -> list[tuple[str, list[tuple[str, str]]]]:
    """Return all figures as select options grouped by subject."""
    subjects: dict[str, list[tuple[str, str]]] = {name: [] for name, _, _ in SUBJECTS}
    for figure in FIGURES:
        unit = f"（{unit_of(figure)}）" if unit_of(figure) else ""
        subjects[subject_of(figure)].append((figure.code, f"{figure.name}{unit}"))
    return [(name, figures) for name, figures in subjects.items() if figures]
