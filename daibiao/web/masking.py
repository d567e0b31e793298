"""Mask mobile numbers in free text for read-only users."""

from __future__ import annotations

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

from daibiao.lib.masks import mask_mobiles

View = Callable[[HttpRequest], HttpResponse]
READ_ONLY_FLAG = "daibiao.only_reads"  # a key of request.META


def mark_read_only(request: HttpRequest) -> None:
    """Flag the request as that of a user who may not write in the selected town."""
    request.META[READ_ONLY_FLAG] = True


def hide_mobiles(get_response: View) -> View:
    """Middleware: mask whole pages, since titles appear in lists, calendars and sidebars."""

    def with_masks(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        is_page = response.headers.get("Content-Type", "").startswith("text/html")
        if request.META.get(READ_ONLY_FLAG) and is_page and not response.streaming:
            response.content = mask_mobiles(response.content.decode()).encode()
        return response

    return with_masks
