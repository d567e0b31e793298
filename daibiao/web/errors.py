"""Error pages, each with an explanation and a way back."""

import sys
from http import HTTPStatus
from urllib.parse import urlencode, urlsplit

from django.core.exceptions import (
    PermissionDenied,
    RequestDataTooBig,
    SuspiciousOperation,
    TooManyFieldsSent,
    TooManyFilesSent,
)
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render

from daibiao.core.people.models import User
from daibiao.lib.storage_faults import Fault
from daibiao.ops.error_messages import diagnose
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.prose.name_tagger.names import TaggerUnavailable
from daibiao.web.account.login import LoginAttempt, render_login_page
from daibiao.web.database_busy import is_busy, render_busy_page, resubmit_context
from daibiao.web.desk.access import get_desk
from daibiao.web.identity import (
    MustChangePassword,
    NoDesk,
    NotLoggedIn,
    OutOfOffice,
    start_page_url,
)
from daibiao.web.negotiation import is_script_request
from daibiao.web.public.qr_codes import CodeRevoked, render_revoked_code
from daibiao.web.saved_input import SavedInput, capture_input

SESSION_EXPIRED = "登录已经过期。您填的还在这一页上：按保存，登录以后接着做。"
# Advice for the user, by kind of fault.
FAULTS = {
    Fault.FULL: "服务器的磁盘满了，请告诉系统管理员清理磁盘。"
    "装在自己电脑上的，再双击一次桌面图标，按提示腾出空间。",
    Fault.UNWRITABLE: "服务器的数据文件夹写不进去，请告诉系统管理员。",
    Fault.DAMAGED: "数据库有损坏，请马上告诉系统管理员，先不要再录入。"
    "装在自己电脑上的，再双击一次桌面图标，按提示恢复。",
    Fault.DISK: "服务器的磁盘读写出错，请马上告诉系统管理员，先不要再录入。",
}
STALE = "页面放得太久，或者不是从本系统打开的。请回上一页刷新后再试。"


def permission_denied(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Handle 403: ask anonymous users to log in; send deskless users from / to their start."""
    if isinstance(exception, NotLoggedIn):
        return _ask_to_log_in(request)
    if isinstance(exception, MustChangePassword):
        return redirect("own-password")
    if isinstance(exception, NoDesk) and request.path == "/" and not is_script_request(request):
        start_page = start_page_url(request)
        if start_page != "/":
            return redirect(start_page)
    if isinstance(exception, OutOfOffice):
        context = {"person": exception.person}
        return render(request, "web/out_of_office.html", context, status=HTTPStatus.FORBIDDEN)
    why = str(exception) if isinstance(exception, PermissionDenied) else ""
    return render(
        request,
        "web/403.html",
        {
            "why": why,
            "start_page": start_page_url(request),
            "has_desk": not isinstance(exception, NoDesk),
            **_layout_context(request),
        },
        status=HTTPStatus.FORBIDDEN,
    )


def _ask_to_log_in(request: HttpRequest) -> HttpResponse:
    """Return the login page, or a plain 401 for a script's request."""
    if is_script_request(request):
        return HttpResponse(
            SESSION_EXPIRED,
            status=HTTPStatus.UNAUTHORIZED,
            content_type="text/plain; charset=utf-8",
        )
    unsaved = capture_input(request)
    if unsaved is None:
        return redirect(f"/login/?{urlencode({'next': request.get_full_path()})}")
    return render_login_page(
        request, LoginAttempt.with_saved_input(unsaved), status=HTTPStatus.FORBIDDEN
    )


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Handle a CSRF failure; input from one of our own pages is preserved."""
    del reason
    unsaved = capture_input(request, alone=True) if _is_same_origin(request) else None
    if unsaved is not None and not is_script_request(request) and request.path != "/login/":
        return _offer_input_back(request, unsaved)
    return render(
        request,
        "web/403.html",
        {"why": STALE, "has_desk": True, **_layout_context(request)},
        status=HTTPStatus.FORBIDDEN,
    )


def _offer_input_back(request: HttpRequest, unsaved: SavedInput) -> HttpResponse:
    """The form predates the last login; offer its input to the user who typed it."""
    if not isinstance(request.user, User):
        return render_login_page(
            request, LoginAttempt.with_saved_input(unsaved), status=HTTPStatus.FORBIDDEN
        )
    return render(
        request,
        "web/stale_form.html",
        {"kept": unsaved.signed, "lost_files": unsaved.files, **_layout_context(request)},
        status=HTTPStatus.FORBIDDEN,
    )


def _is_same_origin(request: HttpRequest) -> bool:
    origin = request.headers.get("Origin") or request.headers.get("Referer", "")
    return bool(origin) and urlsplit(origin).netloc == request.get_host()


def page_not_found(request: HttpRequest, exception: Exception) -> HttpResponse:
    if isinstance(exception, CodeRevoked):
        return render_revoked_code(request, exception.home)
    return render(request, "web/404.html", _layout_context(request), status=HTTPStatus.NOT_FOUND)


def _layout_context(request: HttpRequest) -> dict[str, object]:
    """Return the desk's bar and menu, if the user has a desk."""
    bare_request = HttpRequest()
    bare_request.user, bare_request.session = request.user, request.session
    try:
        return {"desk": get_desk(bare_request), "layout": "desk/plain.html"}
    except PermissionDenied:
        return {}


def server_error(request: HttpRequest) -> HttpResponse:
    if is_busy(sys.exception()):
        return render_busy_page(request)
    try:
        retry_context = resubmit_context(request)
    except OSError, SuspiciousOperation:  # the upload was interrupted or too large
        retry_context = {}
    fault = diagnose(sys.exception())
    why = FAULTS.get(fault, "") if fault else ""
    if isinstance(error := sys.exception(), PdfUnavailable | TaggerUnavailable):
        why = str(error)
    return render(
        request,
        "web/500.html",
        {"why": why, **retry_context},
        status=HTTPStatus.INTERNAL_SERVER_ERROR,
    )


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Handle 400, or 413 for an oversized form, which app.js normally holds back on its page."""
    if isinstance(exception, RequestDataTooBig | TooManyFieldsSent | TooManyFilesSent):
        return render(
            request, "web/400.html", {"is_long": True}, status=HTTPStatus.REQUEST_ENTITY_TOO_LARGE
        )
    return render(request, "web/400.html", status=HTTPStatus.BAD_REQUEST)
