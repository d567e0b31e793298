"""Save a report's text, from the editor or from a plain text box without JavaScript."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.lib.refusal import Refused
from daibiao.people.queries import author_of
from daibiao.registers.author import NotAllowed
from daibiao.reports.actions import save_text
from daibiao.reports.drafts.diff import diff_drafts
from daibiao.reports.drafts.draft import Draft
from daibiao.reports.drafts.serialization import from_lines, from_page
from daibiao.reports.editing_lock import acquire_lock as take_hold
from daibiao.reports.editing_lock import release_lock
from daibiao.reports.models import Report
from daibiao.reports.queries import draft_of_report
from daibiao.reports.storage import Conflict
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report, parse_number
from daibiao.web.desk.report.editor_payload import build_editor_payload, wants_json
from daibiao.web.saved_input import pop_saved_input


@require_http_methods(["GET", "POST"])
def save_report_text(request: HttpRequest, report: int) -> HttpResponse:
    """The whole text in one box, a counted number as 【14#training.sessions】."""
    desk, row = get_desk_and_report(request, report)
    if request.method == "POST":
        return _save(request, desk, row)
    typed: Mapping[str, str] = pop_saved_input(request) or {}
    lines = "\n".join(paragraph.tokens for paragraph in draft_of_report(row).paragraphs)
    context = {"desk": desk, "report": row, "lines": typed.get("text", lines)}
    context["version"] = typed.get("version", row.version)
    context["may_write"] = row.is_written_by(desk.author)
    return render(request, "desk/report/text.html", context)


@require_POST
def update_edit_lock(request: HttpRequest, report: int) -> JsonResponse:
    """Take or release (`leave`) the edit lock; respond with the name of any other holder."""
    _, row = get_desk_and_report(request, report)
    by = author_of(request.user)
    try:
        if "leave" in request.POST:
            release_lock(report=row, by=by)
            return JsonResponse({"who": ""})
        other = take_hold(report=row, by=by, is_taken="take" in request.POST)
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    return JsonResponse({"who": other.name if other else "", "version": row.version})


def _save(request: HttpRequest, desk: Desk, report: Report) -> HttpResponse:
    version, current = parse_number(request.POST.get("version", "")), draft_of_report(report)
    by, submitted = author_of(request.user), None
    try:
        report.must_be_written_by(by)
        submitted = _posted_draft(request, current)
        save_text(report=report, version=version, draft=submitted, by=by)
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    except Conflict as error:
        return _conflict_response(request, desk, error, submitted or current)
    except Refused as error:
        return _refusal_response(request, desk, report, error)
    return _saved_response(request, report, submitted)


def _posted_draft(request: HttpRequest, current: Draft) -> Draft:
    if "draft" in request.POST:
        return from_page(request.POST["draft"])
    return from_lines(request.POST.get("text", ""), current)


def _saved_response(request: HttpRequest, report: Report, sent: Draft) -> HttpResponse:
    if not wants_json(request):
        messages.success(request, "正文已存。")
        return redirect("report-page", report.pk)
    return JsonResponse(
        build_editor_payload(report) | {"corrected": draft_of_report(report) != sent}
    )


def _refusal_response(
    request: HttpRequest, desk: Desk, report: Report, error: Refused
) -> HttpResponse:
    if wants_json(request):
        return JsonResponse({"why": str(error)}, status=HTTPStatus.UNPROCESSABLE_ENTITY)
    context = {
        "desk": desk,
        "report": report,
        "lines": request.POST.get("text", ""),
        "version": parse_number(request.POST.get("version", "")),
        "may_write": True,
        "why": str(error),
    }
    return render(request, "desk/report/text.html", context, status=HTTPStatus.UNPROCESSABLE_ENTITY)


def _conflict_response(
    request: HttpRequest, desk: Desk, error: Conflict, submitted: Draft
) -> HttpResponse:
    """Show the differences side by side, so that the later writer can choose."""
    if wants_json(request):
        return JsonResponse({"why": str(error)}, status=HTTPStatus.CONFLICT)
    theirs = draft_of_report(error.report)
    context = {
        "desk": desk,
        "report": error.report,
        "why": str(error),
        "pairs": diff_drafts(theirs, submitted),
        "lines": "\n".join(paragraph.tokens for paragraph in submitted.paragraphs),
    }
    return render(request, "desk/report/edit_conflict.html", context, status=HTTPStatus.CONFLICT)
