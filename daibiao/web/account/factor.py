"""Set up or disable the user's second factor, and renew its recovery codes."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.safestring import mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.lib import qr
from daibiao.people import factors
from daibiao.people.actions import confirm_second_factor, new_recovery_codes, stop_second_factor
from daibiao.people.models import User
from daibiao.web.account.visitor import holder_of, surroundings
from daibiao.web.entering import scope_in

WRONG_CODE = "口令不对。请核对手机时间，等下一组数字再试。"
WRONG_PASSWORD = "密码不对，没有改动。"  # noqa: S105 - a sentence
NOT_ON = "动态口令没有开，没有改动。"


@never_cache
@require_http_methods(["GET", "POST"])
def set_up(request: HttpRequest) -> HttpResponse:
    """Show the key as a QR code, and enable it once the user enters a valid six-digit code."""
    scope_in(request)
    base_context = surroundings(request)
    user, error = base_context["holder"], ""
    if factors.is_on(user):
        messages.info(request, "动态口令已经开了。换手机请先停用，再重新开。")
        return redirect("account")
    if request.method == "POST":
        codes = confirm_second_factor(user=user, code=request.POST.get("otp", ""))
        if codes:
            return _show_codes(request, codes)
        error = WRONG_CODE
    key = factors.new_key(user)
    picture = mark_safe(qr.svg(key.address, "动态口令的二维码"))  # noqa: S308 - our own drawing
    context = {**base_context, "key": key, "picture": picture, "wrong": error}
    return render(request, "web/account/two_factor_setup.html", context)


@sensitive_post_parameters("password")
@never_cache
@require_POST
def codes(request: HttpRequest) -> HttpResponse:
    """Replace the recovery codes with ten new ones."""
    holder = _reauthenticate(request)
    if holder is None:
        return redirect("account")
    return _show_codes(request, new_recovery_codes(user=holder))


@sensitive_post_parameters("password")
@never_cache
@require_POST
def stop(request: HttpRequest) -> HttpResponse:
    holder = _reauthenticate(request)
    if holder is not None:
        stop_second_factor(user=holder)
        messages.info(request, "动态口令已停用，以后登录只要密码。")
    return redirect("account")


def _reauthenticate(request: HttpRequest) -> User | None:
    """Return the user if the password is right and the factor is on; else report why not."""
    user = holder_of(request)
    if not user.check_password(request.POST.get("password", "")):
        messages.error(request, WRONG_PASSWORD)
        return None
    if not factors.is_on(user):
        messages.error(request, NOT_ON)
        return None
    return user


def _show_codes(request: HttpRequest, codes: list[str]) -> HttpResponse:
    return render(
        request, "web/account/recovery_codes.html", {**surroundings(request), "codes": codes}
    )
