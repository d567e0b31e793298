"""The letters of a suggestion, as the office sends them."""

from __future__ import annotations

from django.http import FileResponse, Http404, HttpRequest
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.matters.models import Suggestion
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.rows.asking import must_write, row_of
from daibiao.web.handling.letters import letter_of


@require_safe
def letter(request: HttpRequest, slug: str, pk: int, kind: str) -> FileResponse:
    desk = desk_of(request)
    must_write(desk)
    entry = row_of(desk, slug, pk)
    if not isinstance(entry.row, Suggestion):
        raise Http404
    return letter_of(entry.row, kind, timezone.localdate())
