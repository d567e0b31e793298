"""One-click actions that edit a report's text or dismiss a finding."""

from collections.abc import Callable
from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.figures.codes import require_figure
from daibiao.lib.refusal import Refused
from daibiao.papers.reports import actions
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.filling.papers_for_each import reopen_changed_copies
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.uploads.renewing.last_years import KIND
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.edit_forms import (
    AnchorForm,
    DismissalForm,
    FigureForm,
    FindingForm,
    FixesForm,
    FixForm,
    NotesForm,
    SpanForm,
    VersionForm,
)
from daibiao.web.desk.report.editor_payload import build_editor_payload, wants_json
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import (
    describe_errors,
    status_of,
)


def run_quick_edit[EditForm: forms.Form](
    request: HttpRequest,
    key: int,
    form_class: type[EditForm],
    press: Callable[[EditForm, Report, Author], str],
) -> HttpResponse:
    """Validate a one-click edit's form, apply `press` to the report `key`, and respond.

    Return the new text as JSON to the editor, or redirect a plain form back. A plain form with
    invalid typed input is shown again.
    """
    desk, report = get_desk_and_report(request, key)
    form, by, version = form_class(request.POST), author_of(request.user), report.version
    try:
        report.must_be_written_by(by)
        if not wants_json(request) and any(field.errors for field in form.visible_fields()):
            context = {"desk": desk, "report": report, "form": form}
            return render_part(request, "retry_form", context, status_of(form))
        is_done = form.is_valid()
        message = press(form, report, by) if is_done else describe_errors(form)
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    except ValidationError as error:
        message, is_done = "；".join(error.messages), False
    except Refused as error:
        message, is_done = str(error), False
    if wants_json(request):
        return (
            _editor_response(request, report, message, is_written=report.version != version)
            if is_done
            else JsonResponse({"why": message}, status=HTTPStatus.UNPROCESSABLE_ENTITY)
        )
    messages.add_message(request, messages.SUCCESS if is_done else messages.ERROR, message)
    anchor = AnchorForm(request.POST)
    fragment = f"#{anchor.cleaned_data['at']}" if anchor.is_valid() else ""
    return redirect(reverse("report-page", args=[report.pk]) + fragment)


def _editor_response(
    request: HttpRequest, report: Report, message: str, *, is_written: bool
) -> HttpResponse:
    context = {
        "report": report,
        "pressed": is_written and report.pressed,
        "words": message,
        "may_write": True,
    }
    notice = render_to_string("desk/report/edit_result.html", context, request)
    return JsonResponse(build_editor_payload(report) | {"notice": notice})


def apply_fix(form: FixForm, report: Report, by: Author) -> str:
    version, identity, stays = (form.cleaned_data[n] for n in ("version", "identity", "stays"))
    remark = actions.mend(
        report=report, version=version, identity=identity, by=by, stays=bool(stays)
    )
    quote = MARKS.sub("", remark.finding.quote)[:20]
    if stays:
        return f"“{quote}”已保留，去掉了标记。"
    done = f"已删去“{quote}”" if remark.finding.kind == KIND else f"“{quote}”已经改好"
    return f"{done}，可以撤回。"


def apply_fixes(form: FixesForm, report: Report, by: Author) -> str:
    version, identities = form.cleaned_data["version"], form.cleaned_data["identity"]
    count = actions.mend_all(report=report, version=version, identities=identities, by=by)
    return f"已改好{count}处，可以撤回。"


def bind_figure(form: FigureForm, report: Report, by: Author) -> str:
    code = form.cleaned_data["code"]
    chip = actions.bind_place(report=report, place=form.span, code=code, by=by)
    return f"这里现在取自台账：{require_figure(code).name} {chip.text}。"


def unbind_figure(form: SpanForm, report: Report, by: Author) -> str:
    actions.unbind(report=report, place=form.span, by=by)
    return "这里不再取自台账，已标为待核。"


def refresh_figures(form: VersionForm, report: Report, by: Author) -> str:
    changed = refresh(report=report, version=form.cleaned_data["version"], by=by)
    changed = changed or reopen_changed_copies(report=report, version=report.version, by=by)
    return f"已按台账更新{changed}处。" if changed else "没有可以更新的内容，正文没有改动。"


def undo_edit(form: VersionForm, report: Report, by: Author) -> str:
    undone = actions.take_back(report=report, version=form.cleaned_data["version"], by=by)
    return f"已撤回：{undone}。"


def dismiss_finding(form: DismissalForm, report: Report, by: Author) -> str:
    identity, reason = form.cleaned_data["identity"], form.cleaned_data["reason"]
    dismissed = actions.keep_finding(report=report, identity=identity, reason=reason, by=by)
    return f"“{dismissed.quote[:20]}”保留原文，理由已记录。"


def settle_notes(form: NotesForm, report: Report, by: Author) -> str:
    settled = actions.settle_notes(report=report, identities=form.cleaned_data["identity"], by=by)
    return f"已确认{settled}处。"


def restore_finding(form: FindingForm, report: Report, by: Author) -> str:
    actions.heed_finding(report=report, identity=form.cleaned_data["identity"], by=by)
    return "这一处重新列入校对。"
