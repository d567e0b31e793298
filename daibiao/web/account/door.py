"""The login page, and the state carried between the steps of a login."""

from __future__ import annotations

from dataclasses import dataclass, replace

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.http import url_has_allowed_host_and_scheme

from daibiao.web import kept
from daibiao.web.kept import Typed

MAX_LOGIN_LENGTH = 150


@dataclass(frozen=True, kw_only=True)
class Knock:
    """A login attempt: its redirect target, signed unsaved input (`kept`) and error messages."""

    target: str = "/"
    kept: str = ""
    lost: bool = False  # what was typed is too long to be carried
    mine: bool = False  # this computer is used by one person only
    login: str = ""
    wrong: str = ""
    locked: str = ""

    @classmethod
    def of(cls, request: HttpRequest) -> Knock:
        next_url = request.POST.get("next") or request.GET.get("next") or "/"
        is_safe = url_has_allowed_host_and_scheme(next_url, {request.get_host()})
        return cls(
            target=next_url if is_safe else "/",
            kept=request.POST.get(kept.FIELD, ""),
            mine="keep" in request.POST,
            login=request.POST.get("username", "").strip(),
        )

    @property
    def is_odd(self) -> bool:
        """Whether the username is too long or has unprintable characters."""
        return len(self.login) > MAX_LOGIN_LENGTH or not self.login.isprintable()

    @classmethod
    def with_typed(cls, typed: Typed) -> Knock:
        signed = typed.signed
        fits = len(signed) <= kept.LONGEST
        return cls(target=typed.page, kept=signed if fits else "", lost=not fits)

    def refused(self, *, wrong: str = "", locked: str = "") -> Knock:
        return replace(self, wrong=wrong, locked=locked)


def show_door(request: HttpRequest, knock: Knock, status: int = 200) -> HttpResponse:
    """Render the login page."""
    response = render(request, "web/login.html", {"knock": knock}, status=status)
    add_never_cache_headers(response)  # it may carry what somebody typed
    return response
