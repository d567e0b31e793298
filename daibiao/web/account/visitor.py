"""Helpers for the account pages, which any logged-in user may open."""

from __future__ import annotations

from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest

from daibiao.people.models import User
from daibiao.people.queries import scope_of
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.entering import NotLoggedIn, act_as_chosen


def holder_of(request: HttpRequest) -> User:
    """Return the logged-in user. Raises NotLoggedIn."""
    if not isinstance(request.user, User):
        raise NotLoggedIn
    return request.user


def surroundings(request: HttpRequest) -> dict[str, Any]:
    """Return the base context: the desk layout if the user has a desk, else a bare one."""
    user = holder_of(request)
    act_as_chosen(request, user)
    desk = _desk_or_none(request)
    return {
        "desk": desk,
        "layout": "desk/base.html" if desk else "web/account/standalone_base.html",
        "holder": user,
        "scope": desk.scope if desk else scope_of(user),
    }


def _desk_or_none(request: HttpRequest) -> Desk | None:
    try:
        return desk_of(request)
    except NotLoggedIn:
        raise
    except PermissionDenied:
        return None
