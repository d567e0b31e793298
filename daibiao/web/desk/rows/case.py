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
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.rows.asking import get_row, may_unmask, must_write
from daibiao.web.desk.rows.case_papers import PAPERS, required_documents

REGISTER_SLUG = "disputes"
NOT_THEIRS = "当事人的情况只有办理纠纷的人能看。"


@require_POST
def download_document(request: HttpRequest, pk: int, kind: str) -> FileResponse:
    """Download the paper; like any view of the parties, this is logged."""
    desk = get_desk(request)
    must_write(desk)
    if not may_unmask(desk, REGISTER_SLUG):
        raise PermissionDenied(NOT_THEIRS)
    entry = get_row(desk, REGISTER_SLUG, pk)
    if kind not in dict(required_documents(entry.row)):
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
