"""Authenticate a bearer token and check its scope."""

from typing import cast

from django.http import HttpRequest
from django.utils import timezone
from ninja.security import HttpBearer

from daibiao.api.actions import digest_of
from daibiao.api.models import Scope, Token


class NotInScope(Exception):
    """The token is valid but lacks the required scope."""

    def __init__(self, scope: Scope) -> None:
        super().__init__(f"这个令牌不能{scope.label}。需要的话请人大办公室重新发放。")


class Bearer(HttpBearer):
    def authenticate(self, request: HttpRequest, token: str) -> Token | None:
        """Return the token if it is valid today and its issuer has not left; None is 401."""
        issued_token = (
            Token.objects.select_related("township").filter(digest=digest_of(token)).first()
        )
        if issued_token is None or not issued_token.holds_on(timezone.localdate()):
            return None
        return issued_token if issued_token.has_issuer() else None


def require_token(request: HttpRequest, scope: Scope) -> Token:
    """Return the request's token. Raises NotInScope."""
    token = cast(Token, request.auth)  # type: ignore[attr-defined]
    if scope not in token.scopes:
        raise NotInScope(scope)
    return token
