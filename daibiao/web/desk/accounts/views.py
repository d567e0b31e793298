"""List and create accounts, grant and revoke identities, and unlock users."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.db.models import Max, Q, QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.people import actions, factors
from daibiao.core.people.account_permissions import accounts_of, get_account_manager
from daibiao.core.people.entry_codes import why_no_code
from daibiao.core.people.lockout import locked_among
from daibiao.core.people.logins import open_logins
from daibiao.core.people.models import Identity, Role, User
from daibiao.core.people.passwords import generate_password
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.records.congress.account_handover import find_account_handover
from daibiao.records.matters.notifications import relaying_for
from daibiao.web.desk.access import Desk
from daibiao.web.desk.accounts.access import get_managed_account, require_account_manager
from daibiao.web.desk.accounts.forms import AccountForm, IdentityForm, NameForm, RevokeIdentityForm
from daibiao.web.desk.accounts.grants import list_grants, revoke_lapsed_links
from daibiao.web.form_input import describe_errors, posted_data, status_of
from daibiao.web.paging import requested_page

STATES = (("", "全部"), ("open", "在用"), ("locked", "已锁定"), ("closed", "已停用"))

ROWS_A_PAGE = 50


@transaction.atomic
def _reopen(*, user: User, by: Author) -> None:
    revoke_lapsed_links(user=user, by=by)
    actions.reopen_account(user=user, by=by)


@transaction.atomic
def _grant(*, identity: Identity, by: Author) -> None:
    revoke_lapsed_links(user=identity.user, by=by)
    actions.grant(identity=identity, by=by)


# URL verb: (action, success message)
VERBS: dict[str, tuple[Callable[..., object], str]] = {
    "close": (
        actions.close_account,
        "账号 {login} 已停用，正在用的登录已退出，发出的令牌和小条随之失效。",
    ),
    "reopen": (_reopen, "账号 {login} 已恢复，{way_in}。"),
    "unlock": (actions.unlock_account, "账号 {login} 已解锁，可以马上再试。"),
    "factor": (actions.reset_second_factor, "账号 {login} 的动态口令已停用，登录只要密码。"),
}


# Rows of the account list, built in a fixed number of queries.


@dataclass(frozen=True)
class AccountRow:
    user: User
    identities: tuple[Identity, ...]
    last: datetime | None
    locked: bool
    second_factor: bool


def filter_accounts(accounts: QuerySet[User], search: str, state: str) -> QuerySet[User]:
    """Filter accounts by name or username, and by state."""
    if search:
        accounts = accounts.filter(Q(username__icontains=search) | Q(name__icontains=search))
    if state in {"open", "closed"}:
        return accounts.filter(is_active=state == "open")
    if state == "locked":
        logins = list(accounts.values_list("username", flat=True))
        return accounts.filter(username__in=locked_among(logins))
    return accounts


def build_account_rows(accounts: QuerySet[User], stretch: slice) -> list[AccountRow]:
    users = list(accounts.annotate(last=Max("logins__at"))[stretch])
    identities = identities_by_user(users)
    locked = locked_among([user.username for user in users])
    protected = factors.users_with_second_factor([user.pk for user in users])
    return [
        AccountRow(
            user=user,
            identities=tuple(identities.get(user.pk, ())),
            last=getattr(user, "last", None),
            locked=user.username in locked,
            second_factor=user.pk in protected,
        )
        for user in users
    ]


def identities_by_user(users: Iterable[User]) -> dict[int, list[Identity]]:
    linked = Identity.objects.filter(user__in=[user.pk for user in users])
    by_user: dict[int, list[Identity]] = {}
    for identity in linked.select_related("county", "township", "unit").order_by("pk"):
        by_user.setdefault(identity.user_id, []).append(identity)
    return by_user


@require_safe
def list_accounts(request: HttpRequest) -> HttpResponse:
    desk, manager = require_account_manager(request)
    search = request.GET.get("q", "").strip()[:40]
    state = request.GET.get("state", "")
    shown = filter_accounts(accounts_of(manager), search, state)
    page = requested_page(request, shown.count(), ROWS_A_PAGE)
    context = {
        "desk": desk,
        "lines": build_account_rows(shown, page.bounds),
        "page": page,
        "words": search,
        "state": state,
        "states": STATES,
        "handover": find_account_handover(desk.town, timezone.localdate())
        if Role.DEPUTY in manager.roles
        else None,
    }
    return render(request, "desk/accounts/list.html", context)


@never_cache
@require_http_methods(["GET", "POST"])
def create_account(request: HttpRequest) -> HttpResponse:
    desk, manager = require_account_manager(request)
    form = AccountForm(manager, desk.town, posted_data(request))
    form.initial = {name: request.GET.get(name, "") for name in ("role", "name")}
    if request.method == "POST" and form.is_valid():
        password = generate_password()
        user = _create_account(desk, form, password)
        if user is not None:
            return _slip(request, desk, user, password)
    return render(
        request, "desk/accounts/new.html", {"desk": desk, "form": form}, status=status_of(form)
    )


@require_safe
def show_account(request: HttpRequest, account: int) -> HttpResponse:
    desk, manager = require_account_manager(request)
    user = get_managed_account(manager, account)
    return _render_account(
        request,
        desk,
        user,
        IdentityForm(manager, desk.town, None),
    )


@require_POST
def correct_name(request: HttpRequest, account: int) -> HttpResponse:
    desk, manager = require_account_manager(request)
    user, form = get_managed_account(manager, account), NameForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
    elif _try_action(
        request, actions.rename_account, user=user, **form.cleaned_data, by=desk.author
    ):
        messages.success(request, f"姓名已改为{user.name}。")
    return redirect("one-account", account)


@require_POST
def add_identity(request: HttpRequest, account: int) -> HttpResponse:
    desk, manager = require_account_manager(request)
    user = get_managed_account(manager, account)
    form = IdentityForm(manager, desk.town, request.POST)
    if not form.is_valid():
        return _render_account(request, desk, user, form)
    identity = form.identity(user)
    if _try_action(request, _grant, identity=identity, by=desk.author):
        messages.info(request, f"{user}多了一个身份：{identity}。")
    return redirect("one-account", account)


@require_POST
def revoke_identity(request: HttpRequest, account: int) -> HttpResponse:
    desk, manager = require_account_manager(request)
    user = get_managed_account(manager, account)
    form = RevokeIdentityForm(user, request.POST)
    if not form.is_valid():
        raise Http404
    identity = form.cleaned_data["identity"]
    search = str(identity)
    with relaying_for(user):
        if _try_action(request, actions.revoke, identity=identity, by=desk.author):
            messages.info(request, f"{user}的身份“{search}”已收回，马上生效。")
    if "back" in request.GET or not accounts_of(manager).filter(pk=account).exists():
        return redirect("accounts")
    return redirect("one-account", account)


@never_cache
@require_POST
def reset_account_password(request: HttpRequest, account: int) -> HttpResponse:
    """Reset the password and render its slip directly, because it cannot be shown again."""
    desk, manager = require_account_manager(request)
    user = get_managed_account(manager, account)
    try:
        new_password = actions.give_first_password(user=user, by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    return _slip(request, desk, user, new_password)


@require_POST
def run_account_action(request: HttpRequest, account: int, verb: str) -> HttpResponse:
    desk, manager = require_account_manager(request)
    user = get_managed_account(manager, account)
    if verb not in VERBS:
        raise Http404
    action, message = VERBS[verb]
    with relaying_for(user):
        if _try_action(request, action, user=user, by=desk.author):
            messages.info(request, message.format(login=user.username, way_in=_way_in(user)))
    return redirect("one-account", account)


def _way_in(user: User) -> str:
    return "用原来的密码登录" if user.has_usable_password() else "请再给本人一张登录小条"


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
            actions.require_password_change(user=user, by=by)
            actions.grant(identity=form.identity(user), by=by)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except ValidationError as error:
        form.add_error(None, error.messages)
        return None
    return user


def _render_account(
    request: HttpRequest, desk: Desk, user: User, form: IdentityForm
) -> HttpResponse:
    shown = build_account_rows(User.objects.filter(pk=user.pk), slice(0, 1))[0]
    manager = get_account_manager(desk.author)
    is_managed = manager is not None and manager.manages(user)
    context = {
        "desk": desk,
        "line": shown,
        "account": user,
        "whole": is_managed,
        "mine": [i.pk for i in shown.identities if manager is not None and manager.may_grant(i)],
        "logins": user.logins.all()[:5],
        "failed": user.failed_logins.all()[:5],
        "devices": open_logins(user).filter(by_code=True),
        "grants": list_grants(user) if is_managed else [],
        "no_code": why_no_code(user),
        "form": form,
        "naming": NameForm(initial={"name": user.name}),
    }
    return render(request, "desk/accounts/detail.html", context, status=status_of(form))


def _slip(request: HttpRequest, desk: Desk, user: User, password: str) -> HttpResponse:
    identities = Identity.objects.filter(user=user).select_related("county", "township", "unit")
    context = {"desk": desk, "account": user, "password": password, "identities": identities}
    return render(request, "desk/accounts/first_password.html", context)
