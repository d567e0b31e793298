"""The letters of a suggestion, as the office sends them."""

from __future__ import annotations

from django.http import FileResponse, Http404, HttpRequest
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.matters.models import Suggestion
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.rows.asking import get_row, must_write
from daibiao.web.handling.letters import build_letter


@require_safe
def download_letter(request: HttpRequest, slug: str, pk: int, kind: str) -> FileResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    if not isinstance(entry.row, Suggestion):
        raise Http404
    return build_letter(entry.row, kind, timezone.localdate())
