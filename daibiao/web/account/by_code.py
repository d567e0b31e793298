"""Passwordless login for deputies, by the code on a printed slip."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from daibiao.people.actions import use_code
from daibiao.people.lockout import may_try_codes, note_wrong_code
from daibiao.people.logins import note_failure
from daibiao.slips.rules import format_code, normalize_code
from daibiao.web.account.address import client_address
from daibiao.web.account.door import Knock
from daibiao.web.account.sessions import Device
from daibiao.web.account.views import let_in

WRONG_CODE = (
    "这个登录码不对，或者已经用过、过期了。一张小条只能用一次，三天内有效。"
    "请镇人大干事再给一张，马上就好。"
)
TOO_OFTEN = "这里连着输错太多次，过一刻钟再试。急用请打电话给镇人大干事。"
HTTP_UNPROCESSABLE = 422
HTTP_TOO_MANY_REQUESTS = 429


@sensitive_post_parameters("code")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def come_in(request: HttpRequest, code: str = "") -> HttpResponse:
    """Log in by code. Only POST consumes it, because chat apps prefetch the links they show."""
    if request.method != "POST":
        return _page(request, code)
    posted_code = normalize_code(request.POST.get("code", ""))
    if not may_try_codes(request):
        return _page(request, posted_code, TOO_OFTEN, HTTP_TOO_MANY_REQUESTS)
    user = use_code(code=posted_code, at=timezone.now())
    if user is None:
        if _is_logged_in(request):
            return redirect("/m/")
        note_wrong_code(request)
        agent = request.headers.get("User-Agent", "")
        note_failure(login="", address=client_address(request), agent=agent)
        return _page(request, "", WRONG_CODE, HTTP_UNPROCESSABLE)
    return let_in(request, user, Knock.of(request), Device.TELEPHONE)


def _is_logged_in(request: HttpRequest) -> bool:
    """Used so that a second click on the button does not count as a wrong code."""
    return bool(request.user.is_authenticated)


def _page(request: HttpRequest, code: str, wrong: str = "", status: int = 200) -> HttpResponse:
    context = {
        "code": normalize_code(code),
        "shown": format_code(normalize_code(code)),
        "wrong": wrong,
    }
    return render(request, "web/code_login.html", context, status=status)
