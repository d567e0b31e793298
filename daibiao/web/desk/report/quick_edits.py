"""One-click actions that edit a report's text or dismiss a finding."""

from __future__ import annotations

from collections.abc import Callable
from http import HTTPStatus

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.figures.codes import filtered_code, require_figure
from daibiao.lib.refusal import Refused
from daibiao.people.queries import author_of
from daibiao.registers.author import Author, NotAllowed
from daibiao.reports import actions
from daibiao.reports.drafts.draft import MARKS
from daibiao.reports.models import Report
from daibiao.reports.renewing.last_years import KIND
from daibiao.web.desk.report.access import get_desk_and_report, parse_number
from daibiao.web.desk.report.editor_payload import build_editor_payload, wants_json

FILTER_PREFIX = "only."
MAX_FILL_LENGTH = 60
DISMISSED_MESSAGES = {
    "kept": "“{}”已保留，去掉了标记。",
}
DELETED_MESSAGE = "已删去“{}”，可以撤回。"
QuickEdit = Callable[[HttpRequest, Report, Author], str]


def run_quick_edit(request: HttpRequest, key: int, press: QuickEdit) -> HttpResponse:
    """Run the action. Return the new text as JSON to the editor, or redirect a plain form back."""
    _, report = get_desk_and_report(request, key)
    by = author_of(request.user)
    try:
        report.must_be_written_by(by)
        message, is_done = press(request, report, by), True
    except NotAllowed as error:
        raise PermissionDenied(str(error)) from error
    except ValidationError as error:
        message, is_done = "；".join(error.messages), False
    except Refused as error:
        message, is_done = str(error), False
    if wants_json(request):
        return (
            _editor_response(request, report, message)
            if is_done
            else JsonResponse({"why": message}, status=HTTPStatus.UNPROCESSABLE_ENTITY)
        )
    messages.add_message(request, messages.SUCCESS if is_done else messages.ERROR, message)
    anchor = request.POST.get("at", "")
    fragment = f"#{anchor}" if anchor[:1] in {"p", "f", "o", "l"} and anchor[1:].isdecimal() else ""
    return redirect(reverse("report-page", args=[report.pk]) + fragment)


def _editor_response(request: HttpRequest, report: Report, message: str) -> HttpResponse:
    is_written = report.version != _version(request)
    context = {
        "report": report,
        "pressed": is_written and report.pressed,
        "words": message,
        "may_write": True,
    }
    notice = render_to_string("desk/report/edit_result.html", context, request)
    is_signed = report.editions.filter(version=report.version).exists()
    return JsonResponse(build_editor_payload(report) | {"notice": notice, "is_signed": is_signed})


def _version(request: HttpRequest) -> int:
    return parse_number(request.POST.get("version", ""))


def _posted_span(request: HttpRequest) -> actions.VersionedSpan:
    start, end = (
        parse_number(request.POST.get("start", "")),
        parse_number(request.POST.get("end", "")),
    )
    return actions.VersionedSpan(_version(request), start, end)


@require_POST
def apply_fix(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _apply_fix)


def _apply_fix(request: HttpRequest, report: Report, by: Author) -> str:
    identity, stays = request.POST.get("identity", ""), request.POST.get("stays", "")
    if stays == "changed":
        return "请在正文里修改这一句，改动以后标记就会去掉。"
    remark = actions.mend(
        report=report, version=_version(request), identity=identity, by=by, stays=bool(stays)
    )
    quote = MARKS.sub("", remark.finding.quote)[:20]
    otherwise = DELETED_MESSAGE if remark.finding.kind == KIND else "“{}”已经改好，可以撤回。"
    return DISMISSED_MESSAGES.get(stays, otherwise).format(quote)


@require_POST
def bind_figure(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _bind_figure)


def _bind_figure(request: HttpRequest, report: Report, by: Author) -> str:
    code = _posted_figure_code(request.POST)
    chip = actions.bind_place(report=report, place=_posted_span(request), code=code, by=by)
    return f"这里现在取自台账：{require_figure(code).name} {chip.text}。"


@require_POST
def fill_placeholder(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _fill_placeholder)


def _fill_placeholder(request: HttpRequest, report: Report, by: Author) -> str:
    typed = request.POST.get("said", "")[:MAX_FILL_LENGTH]
    typed = actions.fill_place(report=report, place=_posted_span(request), typed_text=typed, by=by)
    return f"已填上“{typed}”，可以撤回。"


def _posted_figure_code(query: QueryDict) -> str:
    """Return the figure code with the posted filters, such as `only.village`."""
    code = query.get("code", "")
    if "whole" in query:
        return filtered_code(code, {})
    filters = {
        name[5:]: str(value) for name, value in query.dict().items() if name[:5] == FILTER_PREFIX
    }
    return filtered_code(code, filters) if filters else code


@require_POST
def unbind_figure(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _unbind_figure)


def _unbind_figure(request: HttpRequest, report: Report, by: Author) -> str:
    actions.unbind(report=report, place=_posted_span(request), by=by)
    return "这里不再取自台账，已标为待核。"


@require_POST
def refresh_figures(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _refresh_figures)


def _refresh_figures(request: HttpRequest, report: Report, by: Author) -> str:
    changed = actions.refresh(report=report, version=_version(request), by=by)
    return f"重新数过，有{changed}处变了。" if changed else "重新数过，数字都没有变。"


@require_POST
def undo_edit(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _undo_edit)


def _undo_edit(request: HttpRequest, report: Report, by: Author) -> str:
    return f"已撤回：{actions.take_back(report=report, version=_version(request), by=by)}。"


@require_POST
def dismiss_finding(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _dismiss_finding)


def _dismiss_finding(request: HttpRequest, report: Report, by: Author) -> str:
    identity, reason = request.POST.get("identity", ""), request.POST.get("reason", "")
    dismissed = actions.keep_finding(report=report, identity=identity, reason=reason, by=by)
    return f"“{dismissed.quote[:20]}”保留原文，理由已记录。"


@require_POST
def restore_finding(request: HttpRequest, report: int) -> HttpResponse:
    return run_quick_edit(request, report, _restore_finding)


def _restore_finding(request: HttpRequest, report: Report, by: Author) -> str:
    actions.heed_finding(report=report, identity=request.POST.get("identity", ""), by=by)
    return "这一处重新列入校对。"
