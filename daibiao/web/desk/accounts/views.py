"""Create accounts, grant and revoke identities, and unlock users."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.people import actions
from daibiao.people.entry_codes import why_no_code
from daibiao.people.keeping import accounts_of, keeper_of
from daibiao.people.logins import open_logins
from daibiao.people.models import Identity, User
from daibiao.people.passwords import first_password
from daibiao.registers.author import NotAllowed
from daibiao.web.desk.access import Desk
from daibiao.web.desk.accounts.forms import AccountForm, IdentityForm
from daibiao.web.desk.accounts.keepers import keeper_at, theirs
from daibiao.web.desk.accounts.listing import STATES, lines, narrowed
from daibiao.web.kept import typed_before
from daibiao.web.paging import Page

ROWS_A_PAGE = 50
# URL verb: (action, success message)
VERBS: dict[str, tuple[Callable[..., object], str]] = {
    "close": (actions.close_account, "账号 {login} 已停用，正在用的登录已退出。"),
    "reopen": (actions.reopen_account, "账号 {login} 已恢复，用原来的密码登录。"),
    "unlock": (actions.unlock_account, "账号 {login} 已解锁，可以马上再试。"),
    "factor": (actions.reset_second_factor, "账号 {login} 的动态口令已停用，登录只要密码。"),
}


@require_safe
def accounts(request: HttpRequest) -> HttpResponse:
    desk, keeper = keeper_at(request)
    words = request.GET.get("q", "").strip()[:40]
    state = request.GET.get("state", "")
    shown = narrowed(accounts_of(keeper), words, state)
    page = Page.asked(request, shown.count(), ROWS_A_PAGE)
    context = {
        "desk": desk,
        "lines": lines(shown, page.stretch),
        "page": page,
        "words": words,
        "state": state,
        "states": STATES,
    }
    return render(request, "desk/accounts/list.html", context)


@never_cache
@require_http_methods(["GET", "POST"])
def new(request: HttpRequest) -> HttpResponse:
    desk, keeper = keeper_at(request)
    form = AccountForm(keeper, desk.town, request.POST or typed_before(request))
    if request.method == "POST" and form.is_valid():
        password = first_password()
        user = _create_account(desk, form, password)
        if user is not None:
            return _slip(request, desk, user, password)
    return render(request, "desk/accounts/new.html", {"desk": desk, "form": form})


@require_safe
def show_account(request: HttpRequest, account: int) -> HttpResponse:
    desk, keeper = keeper_at(request)
    user = theirs(keeper, account)
    return _render_account(
        request,
        desk,
        user,
        IdentityForm(keeper, desk.town, _unsaved_identity_input(request, account)),
    )


@require_POST
def add_identity(request: HttpRequest, account: int) -> HttpResponse:
    desk, keeper = keeper_at(request)
    user = theirs(keeper, account)
    form = IdentityForm(keeper, desk.town, request.POST)
    if not form.is_valid():
        return _render_account(request, desk, user, form)
    identity = form.identity(user)
    if _try_action(request, actions.grant, identity=identity, by=desk.author):
        messages.info(request, f"{user}多了一个身份：{identity}。")
    return redirect("one-account", account)


@require_POST
def take_identity(request: HttpRequest, account: int) -> HttpResponse:
    desk, keeper = keeper_at(request)
    user, key = theirs(keeper, account), request.POST.get("identity", "")
    identity = user.identities.filter(pk=key).first() if key.isdecimal() else None
    if identity is None:
        raise Http404
    words = str(identity)
    if _try_action(request, actions.revoke, identity=identity, by=desk.author):
        messages.info(request, f"{user}的身份“{words}”已收回，马上生效。")
    if not accounts_of(keeper).filter(pk=account).exists():
        return redirect("accounts")
    return redirect("one-account", account)


@never_cache
@require_POST
def password(request: HttpRequest, account: int) -> HttpResponse:
    """Reset the password and render its slip directly, because it cannot be shown again."""
    desk, keeper = keeper_at(request)
    user = theirs(keeper, account)
    try:
        new_password = actions.give_first_password(user=user, by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    return _slip(request, desk, user, new_password)


@require_POST
def act(request: HttpRequest, account: int, verb: str) -> HttpResponse:
    desk, keeper = keeper_at(request)
    user = theirs(keeper, account)
    if verb not in VERBS:
        raise Http404
    action, message = VERBS[verb]
    if _try_action(request, action, user=user, by=desk.author):
        messages.info(request, message.format(login=user.username))
    return redirect("one-account", account)


def _try_action(request: HttpRequest, action: Callable[..., object], **values: Any) -> bool:
    """Run the action; on a validation error, show it and return False."""
    try:
        action(**values)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except ValidationError as error:
        messages.error(request, "".join(error.messages))
        return False
    return True


def _create_account(desk: Desk, form: AccountForm, password: str) -> User | None:
    """Create the account and its first identity atomically; on error, add it to the form."""
    login, name = form.cleaned_data["login"], form.cleaned_data["name"]
    by, town = desk.author, desk.town
    try:
        with transaction.atomic():
            user = actions.open_account(
                login=login, password=password, name=name, by=by, township=town
            )
            actions.demand_new_password(user=user, by=by)
            actions.grant(identity=form.identity(user), by=by)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except ValidationError as error:
        form.add_error(None, error.messages)
        return None
    return user


def _unsaved_identity_input(request: HttpRequest, account: int) -> Any:
    return typed_before(request, f"/settings/accounts/{account}/identities/")


def _render_account(
    request: HttpRequest, desk: Desk, user: User, form: IdentityForm
) -> HttpResponse:
    shown = lines(User.objects.filter(pk=user.pk), slice(0, 1))[0]
    keeper = keeper_of(desk.author)
    context = {
        "desk": desk,
        "line": shown,
        "account": user,
        "whole": keeper is not None and keeper.keeps(user),
        "mine": [i.pk for i in shown.identities if keeper is not None and keeper.may_give(i)],
        "logins": user.logins.all()[:5],
        "failed": user.failed_logins.all()[:5],
        "devices": open_logins(user).filter(by_code=True),
        "no_code": why_no_code(user),
        "form": form,
    }
    return render(request, "desk/accounts/detail.html", context)


def _slip(request: HttpRequest, desk: Desk, user: User, password: str) -> HttpResponse:
    identities = Identity.objects.filter(user=user).select_related("county", "township", "unit")
    context = {"desk": desk, "account": user, "password": password, "identities": identities}
    return render(request, "desk/accounts/first_password.html", context)
