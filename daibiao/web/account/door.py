"""The login page, and the state carried between the steps of a login."""

from __future__ import annotations

from dataclasses import dataclass, replace

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.http import url_has_allowed_host_and_scheme

from daibiao.web import kept
from daibiao.web.kept import SavedInput

MAX_LOGIN_LENGTH = 150


@dataclass(frozen=True, kw_only=True)
class LoginAttempt:
    """A login attempt: its redirect target, signed unsaved input and error messages."""

    target: str = "/"
    signed_input: str = ""
    input_too_long: bool = False  # what was typed is too long to be carried
    is_private_device: bool = False  # this computer is used by one person only
    login: str = ""
    wrong: str = ""
    locked: str = ""

    @classmethod
    def from_request(cls, request: HttpRequest) -> LoginAttempt:
        next_url = request.POST.get("next") or request.GET.get("next") or "/"
        is_safe = url_has_allowed_host_and_scheme(next_url, {request.get_host()})
        return cls(
            target=next_url if is_safe else "/",
            signed_input=request.POST.get(kept.FIELD, ""),
            is_private_device="keep" in request.POST,
            login=request.POST.get("username", "").strip(),
        )

    @property
    def is_malformed(self) -> bool:
        """Whether the username is too long or has unprintable characters."""
        return len(self.login) > MAX_LOGIN_LENGTH or not self.login.isprintable()

    @classmethod
    def with_saved_input(cls, typed: SavedInput) -> LoginAttempt:
        signed = typed.signed
        fits = len(signed) <= kept.MAX_SIGNED_LENGTH
        return cls(target=typed.page, signed_input=signed if fits else "", input_too_long=not fits)

    def with_error(self, *, wrong: str = "", locked: str = "") -> LoginAttempt:
        return replace(self, wrong=wrong, locked=locked)


def render_login_page(
    request: HttpRequest, attempt: LoginAttempt, status: int = 200
) -> HttpResponse:
    """Render the login page."""
    response = render(request, "web/login.html", {"knock": attempt}, status=status)
    add_never_cache_headers(response)  # it may carry what somebody typed
    return response
