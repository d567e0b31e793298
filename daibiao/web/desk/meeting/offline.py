"""Offline support of the meeting day: the service worker and the outbox's session check."""

from __future__ import annotations

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from daibiao.web.desk.access import get_desk
from daibiao.web.worker import CacheManifest, service_worker_response

# Every file that the day page and hall screen load; a test checks this list.
FILES = (
    "built/base.css",
    *(f"{name}.css" for name in ("tokens", "icons", "app", "parts", "desk", "pages")),
    *(f"{name}.css" for name in ("rows", "roll", "meeting", "screen", "hall")),
    "built/htmx.min.js",
    *(f"{name}.js" for name in ("theme", "app", "desk", "outbox", "rounds", "meeting", "screen")),
    "logo.svg",
)


@require_safe
def serve_service_worker(request: HttpRequest) -> HttpResponse:
    """Serve the service worker; an uncached page falls back to its meeting's day page."""
    del request
    under = reverse("meeting-worker").rpartition("/")[0] + "/"
    config = CacheManifest(under=under, store="desk", files=FILES, otherwise=rf"^{under}\d+/")
    return service_worker_response(config)


@never_cache
@require_safe
def check_outbox_session(request: HttpRequest) -> HttpResponse:
    """Return the user and a CSRF token for queued posts, or 401."""
    try:
        desk = get_desk(request)
    except PermissionDenied:
        return JsonResponse({"who": None}, status=401)
    return JsonResponse({"who": f"desk-{desk.user.pk}", "token": get_token(request)})
