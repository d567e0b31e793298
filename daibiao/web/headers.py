"""The security and cache headers for which Django has no setting."""

from collections.abc import Callable

from django.contrib.auth import SESSION_KEY
from django.http import HttpRequest, HttpResponse

# The phone pages record audio and take photos; location is never requested.
PERMISSIONS_POLICY = "camera=(self), microphone=(self), geolocation=(), payment=(), usb=()"

# Back shows nothing after logout; the phone pages use their own cache.
NO_STORE = "no-store, private"

View = Callable[[HttpRequest], HttpResponse]


def _is_behind_login(request: HttpRequest) -> bool:
    """Return whether the response was made from the session of a logged-in user."""
    # Static files are served before there is a session, and loading an unused one costs a query.
    return (
        hasattr(request, "session") and request.session.accessed and SESSION_KEY in request.session
    )


def strict_headers(get_response: View) -> View:
    """Middleware: add the permissions policy, and keep pages behind a login out of caches."""

    def with_headers(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        response.headers.setdefault("Permissions-Policy", PERMISSIONS_POLICY)
        if _is_behind_login(request):
            response.headers.setdefault("Cache-Control", NO_STORE)
        return response

    return with_headers
