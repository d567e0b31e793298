"""The pages that say no: in words, with a way back."""

from __future__ import annotations

import sys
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

from daibiao.lib.faults import Fault, fault_of
from daibiao.people.models import User
from daibiao.web.account.door import Knock, show_door
from daibiao.web.busy import busy, form_again, is_busy
from daibiao.web.desk.access import desk_of
from daibiao.web.entering import MustChangePassword, NoDesk, NotLoggedIn, first_page
from daibiao.web.kept import Typed, typed_in
from daibiao.web.public.qr_codes import CodeRevoked, render_revoked_code

ENDED = "登录已经过期。您填的还在这一页上：按保存，登录以后接着做。"
# what whoever sits at the page can do about it
FAULTS = {
    Fault.FULL: "服务器的磁盘满了，请告诉系统管理员清理磁盘。",
    Fault.UNWRITABLE: "服务器的数据文件夹写不进去，请告诉系统管理员。",
    Fault.DAMAGED: "数据库有损坏，请马上告诉系统管理员，先不要再录入。"
    "装在自己电脑上的，再双击一次桌面图标，按提示恢复。",
    Fault.DISK: "服务器的磁盘读写出错，请马上告诉系统管理员，先不要再录入。",
}
STALE = "页面放得太久，或者不是从本系统打开的。请回上一页刷新后再试。"


def refused(request: HttpRequest, exception: Exception) -> HttpResponse:
    """403; who is not logged in is asked to, who has no desk goes on from / to their own door."""
    if isinstance(exception, NotLoggedIn):
        return _door(request)
    if isinstance(exception, MustChangePassword):
        return redirect("own-password")
    if isinstance(exception, NoDesk) and request.path == "/" and not _is_part(request):
        door = first_page(request)
        if door != "/":
            return redirect(door)
    why = str(exception) if isinstance(exception, PermissionDenied) else ""
    return render(
        request,
        "web/403.html",
        {"why": why, "has_desk": not isinstance(exception, NoDesk), **_around(request)},
        status=403,
    )


def _door(request: HttpRequest) -> HttpResponse:
    """The login page, or for a script's request a sentence that the login has ended."""
    if _is_part(request):
        return HttpResponse(ENDED, status=401, content_type="text/plain; charset=utf-8")
    typed = typed_in(request)
    if typed is None:
        return redirect(f"/login/?{urlencode({'next': request.get_full_path()})}")
    return show_door(request, Knock.with_typed(typed), status=403)


def forged(request: HttpRequest, reason: str = "") -> HttpResponse:
    """403 for a form that was not ours or waited too long; ours is not lost."""
    del reason
    typed = typed_in(request, alone=True) if _from_ourselves(request) else None
    if typed is not None and not _is_part(request) and request.path != "/login/":
        return _stale(request, typed)
    return render(
        request, "web/403.html", {"why": STALE, "has_desk": True, **_around(request)}, status=403
    )


def _stale(request: HttpRequest, typed: Typed) -> HttpResponse:
    """The form was opened before the last login: it is given back to whoever typed it."""
    if not isinstance(request.user, User):
        return show_door(request, Knock.with_typed(typed), status=403)
    return render(request, "web/stale.html", {"kept": typed.signed, **_around(request)}, status=403)


def _from_ourselves(request: HttpRequest) -> bool:
    """Whether the browser says that a page of this site sent the form."""
    origin = request.headers.get("Origin") or request.headers.get("Referer", "")
    return bool(origin) and urlsplit(origin).netloc == request.get_host()


def _is_part(request: HttpRequest) -> bool:
    """Whether a script inside a page asked, not somebody who followed a link or sent a form."""
    mode = request.headers.get("Sec-Fetch-Mode", "navigate")
    return "HX-Request" in request.headers or mode != "navigate"


def missing(request: HttpRequest, exception: Exception) -> HttpResponse:
    if isinstance(exception, CodeRevoked):
        return render_revoked_code(request, exception.home)
    return render(request, "web/404.html", _around(request), status=404)


def _around(request: HttpRequest) -> dict[str, object]:
    """The desk's bar and menu for who has a desk of their own to go on from."""
    asked = HttpRequest()
    asked.user, asked.session = request.user, request.session
    try:
        return {"desk": desk_of(asked), "layout": "desk/plain.html"}
    except PermissionDenied:
        return {}


def failed(request: HttpRequest) -> HttpResponse:
    if is_busy(sys.exception()):
        return busy(request)
    try:
        again = form_again(request)
    except (OSError, SuspiciousOperation):  # the line was cut, or it was too much to be read
        again = {}
    fault = fault_of(sys.exception())
    why = FAULTS.get(fault, "") if fault else ""
    return render(request, "web/500.html", {"why": why, **again}, status=500)


def bad(request: HttpRequest, exception: Exception) -> HttpResponse:
    """More than one form may hold is 413; its own page keeps the words, app.js sends none of it."""
    if isinstance(exception, RequestDataTooBig | TooManyFieldsSent | TooManyFilesSent):
        return render(request, "web/400.html", {"is_long": True}, status=413)
    return render(request, "web/400.html", status=400)
