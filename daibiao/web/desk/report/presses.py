"""One-click actions that edit a report's text or dismiss a finding."""

from __future__ import annotations

from collections.abc import Callable

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.figures.narrowing import filtered_code, the_figure
from daibiao.lib.refusal import Refused
from daibiao.people.queries import author_of
from daibiao.registers.author import Author, NotAllowed
from daibiao.reports import actions
from daibiao.reports.drafts.draft import MARKS
from daibiao.reports.models import Report
from daibiao.reports.renewing.last_years import KIND
from daibiao.web.desk.report.access import desk_and_report, number
from daibiao.web.desk.report.document import document_of, wants_json

FILTER_PREFIX = "only."
MAX_FILL_LENGTH = 60
KEPT_MESSAGES = {
    "kept": "“{}”已保留，去掉了标记。",
}
DELETED_MESSAGE = "已删去“{}”，可以撤回。"
Press = Callable[[HttpRequest, Report, Author], str]


def handle_press(request: HttpRequest, key: int, press: Press) -> HttpResponse:
    """Run the action. Return the new text as JSON to the editor, or redirect a plain form back."""
    _, report = desk_and_report(request, key)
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
            else JsonResponse({"why": message}, status=422)
        )
    messages.add_message(request, messages.SUCCESS if is_done else messages.ERROR, message)
    anchor = request.POST.get("at", "")
    fragment = f"#{anchor}" if anchor[:1] in {"p", "f", "o", "l"} and anchor[1:].isdecimal() else ""
    return redirect(reverse("report-page", args=[report.pk]) + fragment)


def _editor_response(request: HttpRequest, report: Report, words: str) -> HttpResponse:
    is_written = report.version != _version(request)
    context = {
        "report": report,
        "pressed": is_written and report.pressed,
        "words": words,
        "may_write": True,
    }
    notice = render_to_string("desk/report/edit_result.html", context, request)
    is_signed = report.editions.filter(version=report.version).exists()
    return JsonResponse(document_of(report) | {"notice": notice, "is_signed": is_signed})


def _version(request: HttpRequest) -> int:
    return number(request.POST.get("version", ""))


def _posted_span(request: HttpRequest) -> actions.VersionedSpan:
    start, end = number(request.POST.get("start", "")), number(request.POST.get("end", ""))
    return actions.VersionedSpan(_version(request), start, end)


@require_POST
def mend(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _mend)


def _mend(request: HttpRequest, report: Report, by: Author) -> str:
    identity, stays = request.POST.get("identity", ""), request.POST.get("stays", "")
    if stays == "changed":
        return "请在正文里修改这一句，改动以后标记就会去掉。"
    remark = actions.mend(
        report=report, version=_version(request), identity=identity, by=by, stays=bool(stays)
    )
    quote = MARKS.sub("", remark.finding.quote)[:20]
    otherwise = DELETED_MESSAGE if remark.finding.kind == KIND else "“{}”已经改好，可以撤回。"
    return KEPT_MESSAGES.get(stays, otherwise).format(quote)


@require_POST
def bind(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _bind)


def _bind(request: HttpRequest, report: Report, by: Author) -> str:
    code = _posted_figure_code(request.POST)
    chip = actions.bind_place(report=report, place=_posted_span(request), code=code, by=by)
    return f"这里现在取自台账：{the_figure(code).name} {chip.text}。"


@require_POST
def fill(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _fill)


def _fill(request: HttpRequest, report: Report, by: Author) -> str:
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
def unbind(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _unbind)


def _unbind(request: HttpRequest, report: Report, by: Author) -> str:
    actions.unbind(report=report, place=_posted_span(request), by=by)
    return "这里不再取自台账，已标为待核。"


@require_POST
def refresh(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _refresh)


def _refresh(request: HttpRequest, report: Report, by: Author) -> str:
    changed = actions.refresh(report=report, version=_version(request), by=by)
    return f"重新数过，有{changed}处变了。" if changed else "重新数过，数字都没有变。"


@require_POST
def undo(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _undo)


def _undo(request: HttpRequest, report: Report, by: Author) -> str:
    return f"已撤回：{actions.take_back(report=report, version=_version(request), by=by)}。"


@require_POST
def keep(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _keep)


def _keep(request: HttpRequest, report: Report, by: Author) -> str:
    identity, reason = request.POST.get("identity", ""), request.POST.get("reason", "")
    kept = actions.keep_finding(report=report, identity=identity, reason=reason, by=by)
    return f"“{kept.quote[:20]}”保留原文，理由已记录。"


@require_POST
def heed(request: HttpRequest, report: int) -> HttpResponse:
    return handle_press(request, report, _heed)


def _heed(request: HttpRequest, report: Report, by: Author) -> str:
    actions.heed_finding(report=report, identity=request.POST.get("identity", ""), by=by)
    return "这一处重新列入校对。"
