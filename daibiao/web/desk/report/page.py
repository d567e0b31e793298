"""Render a paper's editor page, and the dialogs and panels that open on it."""

from functools import cache, partial
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.views.decorators.http import require_safe

from daibiao.core.files.rules import FileKind
from daibiao.core.registers.personal_data import PersonalData
from daibiao.papers.reports.assistant.fact_sheets import form_of, has_fact_sheet
from daibiao.papers.reports.assistant.returned_texts import is_as_drafted
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.editing.editing_lock import holder_of
from daibiao.papers.reports.editing.from_records.case_choice import takes_cases
from daibiao.papers.reports.editing.from_records.news_piece import account_of, has_unanswered_masks
from daibiao.papers.reports.export.word_files import (
    has_formulas,
    word_file_of,
)
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.following import PREVIEW_VERSIONS
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import describe_period
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.approval import may_approve
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.draft_html import evidence_url_builder, render_draft
from daibiao.web.desk.report.editor_payload import build_editor_payload

FIRST_ROWS = 150


@require_safe
def show_page(request: HttpRequest, report: int) -> HttpResponse:
    """Show a report's editor page; its side pane of to-do items is fetched afterwards."""
    desk, row = get_desk_and_report(request, report)
    return render_page(request, desk, row, {})


def render_page(
    request: HttpRequest,
    desk: Desk,
    report: Report,
    parts: dict[str, str],
    status: int = HTTPStatus.OK,
) -> HttpResponse:
    """Render the page. `parts` may have the HTML of its `pane`, or of a `dialog` that is open."""
    scope, draft = ReportScope.of_report(report), draft_of_report(report)
    rows = [index for index, paragraph in enumerate(draft.paragraphs) if paragraph.kind == "row"]
    # The script draws the rest, as the reader scrolls.
    first_part = Draft(draft.paragraphs[: rows[FIRST_ROWS]]) if rows[FIRST_ROWS:] else draft
    own_file = cache(partial(word_file_of, report))
    context = {
        "desk": desk,
        "report": report,
        "scope": scope,
        "period_name": describe_period(scope.period),
        "document": build_editor_payload(report),
        "sheet": render_draft(report, first_part, evidence_url_builder(report)),
        "hidden_rows": len(draft.paragraphs) - len(first_part.paragraphs),
        "is_preview": report.version in PREVIEW_VERSIONS,
        "has_fact_sheet": has_fact_sheet(report),
        "has_formulas": bool(rows) and has_formulas(report),
        "pressed": report.pressed if report.pressed.get("version") == report.version else None,
        "edition": report.editions.only("number", "version").first(),
        "holder": holder_of(report, desk.author),
        "may_write": report.is_written_by(desk.author),
        "may_approve": may_approve(report, desk.author),
        "takes_sheet": form_of(report) is not None,
        "takes_cases": takes_cases(report),
        "is_as_drafted": partial(is_as_drafted, report),
        "has_own_file": lambda: own_file() is not None,
        "is_workbook": lambda: (file := own_file()) is not None and file.kind == FileKind.SHEET,
        **_account_context(desk, report),
        **parts,
    }
    return render(request, "desk/report/page.html", context, status=status)


def render_part(
    request: HttpRequest, part: str, context: dict[str, Any], status: int | None = None
) -> HttpResponse:
    """Render a report's dialog or panel: alone for htmx, otherwise within the whole page.

    `context` has the `desk` and the `report`. Without a `status`, a `why` in it gives 422.
    """
    if status is None:
        status = HTTPStatus.UNPROCESSABLE_ENTITY if context.get("why") else HTTPStatus.OK
    html = render_to_string(f"desk/report/{part}.html", context, request)
    if "HX-Request" in request.headers:
        return HttpResponse(html, status=status)
    return render_page(request, context["desk"], context["report"], {"dialog": html}, status)


def _account_context(desk: Desk, report: Report) -> dict[str, Any]:
    """Return the context for questions on the news item behind a paper; {} if none or forbidden."""
    note = account_of(report)
    if note is None or not (desk.may_write and desk.may_see(PersonalData.WORKBOOK)):
        return {}
    row = BY_SLUG[note.book].model._default_manager.filter(pk=note.row).first()
    return {
        "asks_about_account": not note.is_released or has_unanswered_masks(report),
        "other_day": note.other_day(getattr(row, "event", None)),
    }
