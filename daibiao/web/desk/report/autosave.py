"""Save a report's text, from the editor or from a plain text box without JavaScript."""

import json
from contextlib import suppress
from http import HTTPStatus

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.assistant.revisions.draft_merge import (
    MergeClash,
    MergedDraft,
    merge_drafts,
)
from daibiao.papers.reports.drafts.diff import ComparedText, compared_words
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.typed_text import NoDraft, as_lines, from_page
from daibiao.papers.reports.editing.editing_lock import acquire_lock as take_hold
from daibiao.papers.reports.editing.editing_lock import release_lock
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.editor_payload import (
    build_editor_payload,
    editor_tree,
    wants_json,
)
from daibiao.web.desk.report.text_forms import (
    ClashChoicesForm,
    ComparedVersionForm,
    EditLockForm,
    ReportTextForm,
)
from daibiao.web.form_input import (
    cleaned_or_refused,
    describe_errors,
    status_of,
)

SETTLED = "#settled"  # tells the editor to drop its copy of the unsaved text


@require_http_methods(["GET", "POST"])
def save_report_text(request: HttpRequest, report: int) -> HttpResponse:
    """Show a report's whole text for editing, or save it on a POST.

    The editor gets JSON, with a notice of the values that the records changed. Without JavaScript
    it is one text box.
    """
    desk, row = get_desk_and_report(request, report)
    if request.method == "POST":
        return _save(request, desk, row)
    if wants_json(request):
        context = {"report": row, "pressed": row.moved}
        notice = render_to_string("desk/report/edit_result.html", context, request)
        return JsonResponse(build_editor_payload(row) | {"notice": notice})
    draft = draft_of_report(row)
    initial = {"version": row.version, "base": _as_json(draft), "text": as_lines(draft)}
    return _text_page(request, desk, row, ReportTextForm(initial=initial))


@require_POST
def update_edit_lock(request: HttpRequest, report: int) -> JsonResponse:
    """Take or release (`leave`) the edit lock; respond with the name of any other holder."""
    _, row = get_desk_and_report(request, report)
    by, wish = author_of(request.user), cleaned_or_refused(EditLockForm(request.POST))
    try:
        if wish["leave"]:
            release_lock(report=row, by=by)
            return JsonResponse({"who": ""})
        other = take_hold(report=row, by=by, is_taken=wish["take"])
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    return JsonResponse({"who": other.name if other else "", "version": row.version})


def _save(request: HttpRequest, desk: Desk, report: Report) -> HttpResponse:
    form = ReportTextForm(request.POST, request.FILES)
    try:
        report.must_be_written_by(desk.author)
        if form.is_valid():
            return _write(request, desk, report, form)
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    except Refused as error:
        form.add_error(None, str(error))
    if wants_json(request):
        return JsonResponse({"why": describe_errors(form)}, status=HTTPStatus.UNPROCESSABLE_ENTITY)
    return _text_page(request, desk, report, form)


def _write(request: HttpRequest, desk: Desk, report: Report, form: ReportTextForm) -> HttpResponse:
    """Save the text, merged with what others have written since. Raises Refused."""
    current = draft_of_report(report)
    edited = form.edited(current)
    draft = sent = edited.draft
    is_stale = form.cleaned_data["version"] != report.version
    if is_stale and form.cleaned_data["holds_base"]:
        return JsonResponse({"needsBase": True})
    if is_stale:
        base = form.base_draft(current)
        merged = merge_drafts(base, current, sent)
        choices = _clash_choices(request, report, merged)
        if (merged.clashes or base is None) and not choices.is_valid():
            return _conflict_response(request, desk, report, form, choices)
        draft = merged.settled([choices.cleaned_data[name] for name in choices.fields])
    try:
        if not is_stale or draft != current:
            save_text(
                report=report, version=report.version, draft=draft, by=desk.author, edited=edited
            )
    except DraftConflict as error:  # another save got in since this request read the report
        return _write(request, desk, error.report, form)
    if wants_json(request):
        is_corrected = draft_of_report(report) != sent
        payload = build_editor_payload(report)
        return JsonResponse(payload | {"corrected": is_corrected, "merged": is_stale})
    messages.success(request, "正文已存，别处的修改已合并。" if is_stale else "正文已存。")
    return redirect(reverse("report-page", args=[report.pk]) + (SETTLED if is_stale else ""))


def _clash_choices(request: HttpRequest, report: Report, merged: MergedDraft) -> ClashChoicesForm:
    """Return the form for resolving edit conflicts, bound only if it is for the current text."""
    seen = ComparedVersionForm(request.POST)
    is_current = seen.is_valid() and seen.cleaned_data["compared"] == report.version
    return ClashChoicesForm(request.POST if is_current else None, clashes=len(merged.clashes))


def _text_page(
    request: HttpRequest, desk: Desk, report: Report, form: ReportTextForm
) -> HttpResponse:
    lines = form["text"].value() or ""
    if sent := form["draft"].value():
        with suppress(NoDraft):  # the form's own error says so
            lines = as_lines(from_page(sent).draft)
    context = {
        "desk": desk,
        "report": report,
        "form": form,
        "lines": lines,
        "why": describe_errors(form),
        "may_write": report.is_written_by(desk.author),
    }
    return render(request, "desk/report/text.html", context, status=status_of(form))


def _conflict_response(
    request: HttpRequest,
    desk: Desk,
    report: Report,
    form: ReportTextForm,
    choices: ClashChoicesForm,
) -> HttpResponse:
    """Show both versions of each paragraph that both changed, so that the later writer chooses."""
    why = str(DraftConflict(report))
    if wants_json(request):
        return JsonResponse({"why": why}, status=HTTPStatus.CONFLICT)
    theirs = draft_of_report(report)
    ours = form.edited(theirs).draft
    clashes = merge_drafts(form.base_draft(theirs), theirs, ours).clashes
    context = {
        "desk": desk,
        "report": report,
        "why": why,
        "form": form,
        "draft": _as_json(ours),
        "clashes": [
            (_sides(clash), choice) for clash, choice in zip(clashes, choices, strict=True)
        ],
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if choices.errors else HTTPStatus.CONFLICT
    return render(request, "desk/report/edit_conflict.html", context, status=status)


def _sides(clash: MergeClash) -> list[list[ComparedText]]:
    """Return the other writer's and this user's text of a conflict, with differences marked."""
    theirs, ours = Draft(clash.theirs).text, Draft(clash.ours).text
    sides = zip((theirs, ours), compared_words(theirs, ours), strict=True)
    return [words if text else [] for text, words in sides]


def _as_json(draft: Draft) -> str:
    return json.dumps(editor_tree(Document(draft)), ensure_ascii=False, separators=(",", ":"))
