"""Access checks of the account management views."""

from __future__ import annotations

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest

from daibiao.people.keeping import Keeper, accounts_of, keeper_of
from daibiao.people.models import User
from daibiao.web.desk.access import Desk, desk_of

NO_KEEPER = "您现在的身份不能管理账号。开通、停用账号请找本乡镇人大干事或系统管理员。"


def keeper_at(request: HttpRequest) -> tuple[Desk, Keeper]:
    """Return the desk and account manager. Raises PermissionDenied for other identities."""
    desk = desk_of(request)
    keeper = keeper_of(desk.author)
    if keeper is None:
        raise PermissionDenied(NO_KEEPER)
    return desk, keeper


def theirs(keeper: Keeper, account: int) -> User:
    """Return the account, or raise Http404 if it is missing or hidden from this manager."""
    user = accounts_of(keeper).filter(pk=account).first()
    if user is None:
        raise Http404
    return user
