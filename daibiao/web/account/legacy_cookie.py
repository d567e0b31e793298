"""Middleware that migrates the session cookie from its old name under HTTPS.

A deputy's phone, let in once by a code, stays logged in: its session goes on under the new
name. Everybody else logs in again.
"""

from __future__ import annotations

from collections.abc import Callable

from django.conf import settings
from django.contrib.sessions.backends.db import SessionStore
from django.http import HttpRequest, HttpResponse

from daibiao.web.account.sessions import STAMP, Device, session_limits

LEGACY_COOKIE_NAME = "sessionid"
View = Callable[[HttpRequest], HttpResponse]


def migrate_session_cookie(get_response: View) -> View:
    """Middleware that migrates the cookie; it must run before the session is read."""

    def with_cookie(request: HttpRequest) -> HttpResponse:
        cookie_name, legacy_key = (
            settings.SESSION_COOKIE_NAME,
            request.COOKIES.get(LEGACY_COOKIE_NAME),
        )
        if cookie_name == LEGACY_COOKIE_NAME or legacy_key is None:
            return get_response(request)
        stamp = None if cookie_name in request.COOKIES else SessionStore(legacy_key).get(STAMP)
        is_phone = stamp is not None and stamp[2] == Device.PHONE
        if is_phone:
            request.COOKIES[cookie_name] = legacy_key
        response = get_response(request)
        response.delete_cookie(LEGACY_COOKIE_NAME)
        if is_phone and cookie_name not in response.cookies:
            _set_session_cookie(response, cookie_name, legacy_key)
        return response

    return with_cookie


def _set_session_cookie(response: HttpResponse, name: str, key: str) -> None:
    max_age = session_limits(Device.PHONE).longest
    response.set_cookie(name, key, max_age=max_age, secure=True, httponly=True, samesite="Lax")
