"""A paper of a dispute as a Word file: it names the parties, so only the handling group gets it."""

from __future__ import annotations

import io

from django.core.exceptions import PermissionDenied
from django.http import FileResponse, Http404, HttpRequest
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.documents.docx import write
from daibiao.entries.actions import open_row
from daibiao.files.rules import MEDIA, FileKind
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.rows.asking import may_open, must_write, row_of
from daibiao.web.desk.rows.case_papers import PAPERS, papers_of

REGISTER_SLUG = "disputes"
NOT_THEIRS = "当事人的情况只有办理纠纷的人能看。"


@require_POST
def paper(request: HttpRequest, pk: int, kind: str) -> FileResponse:
    """Download the paper; like any view of the parties, this is logged."""
    desk = desk_of(request)
    must_write(desk)
    if not may_open(desk, REGISTER_SLUG):
        raise PermissionDenied(NOT_THEIRS)
    entry = row_of(desk, REGISTER_SLUG, pk)
    if kind not in dict(papers_of(entry.row)):
        raise Http404
    name, make = PAPERS[kind]
    open_row(entry=entry, by=desk.author)
    content = write(make(entry.row, timezone.localdate()))
    return FileResponse(
        io.BytesIO(content),
        as_attachment=True,
        filename=f"{name}（第{pk}号）.docx",
        content_type=MEDIA[FileKind.WORD],
    )
