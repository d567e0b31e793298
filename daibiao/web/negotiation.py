"""Choose between a page and JSON for views that answer both a form and a script."""

from __future__ import annotations

from django.http import HttpRequest


def wants_json(request: HttpRequest) -> bool:
    """Whether the Accept header prefers JSON to HTML."""
    return request.get_preferred_type(["text/html", "application/json"]) == "application/json"
