"""The user's account page: active identity and open logins."""

from __future__ import annotations

from django.contrib import messages
from django.contrib.auth import logout
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST, require_safe

from daibiao.people import factors
from daibiao.people.logins import end_logins, end_single_login, open_logins
from daibiao.people.queries import identities_of
from daibiao.web.account.visitor import base_context as surroundings
from daibiao.web.account.visitor import require_user
from daibiao.web.entering import (
    BY_CODE,
    IDENTITY,
    MustChangePassword,
    get_user_scope,
    start_page_url,
)

MAX_LOGINS_SHOWN = 20


@require_safe
def show_account(request: HttpRequest) -> HttpResponse:
    base_context = surroundings(request)
    holder = base_context["holder"]
    if holder.must_change and BY_CODE not in request.session:
        raise MustChangePassword
    context = {
        **base_context,
        "factor_on": factors.is_enabled(holder),
        "codes_left": factors.codes_left(holder),
        "here": request.session.session_key,
        "open": open_logins(holder)[:MAX_LOGINS_SHOWN],
        "past": holder.logins.filter(ended_at__isnull=False)[:MAX_LOGINS_SHOWN],
    }
    return render(request, "web/account/account.html", context)


@require_POST
def switch_identity(request: HttpRequest) -> HttpResponse:
    """Switch this session to another of the user's identities."""
    user, _ = get_user_scope(request)
    identity_key = request.POST.get("identity", "")
    chosen = {str(identity.pk): identity for identity in identities_of(user)}.get(identity_key)
    if chosen is None:
        messages.error(request, "这个身份已经收回，没有切换。")
        return redirect("account")
    request.session[IDENTITY] = chosen.pk
    for remembered in ("town", "year"):
        request.session.pop(remembered, None)
    messages.info(request, f"现在的身份：{chosen}。")
    start_url = start_page_url(request)
    return redirect(
        start_url if start_url != "/" or get_user_scope(request)[1].reads else "account"
    )


@require_POST
def end_login(request: HttpRequest) -> HttpResponse:
    """End one other login, all others, or all including this one."""
    holder, which = require_user(request), request.POST.get("login", "")
    session_key = request.session.session_key or ""
    if which == "all":
        end_logins(user=holder)
        logout(request)
        return redirect("login")
    ended = (
        end_logins(user=holder, but=session_key)
        if which == "others"
        else end_single_login(holder, which)
    )
    messages.info(request, f"已让{ended}处登录退出。" if ended else "那里已经退出了。")
    return redirect("account")
