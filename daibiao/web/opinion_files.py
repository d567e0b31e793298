"""The attachments of an opinion, for the unit or deputy who handles it."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse

from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.matters.models import Opinion
from daibiao.people.visibility import may_see
from daibiao.registers.author import Author
from daibiao.registers.personal_data import PersonalData
from daibiao.web.downloads import attachment_response


def visible_files(opinion: Opinion, viewer: Author) -> list[Attachment]:
    """Return the attachments, without those that could identify a confidential speaker."""
    files = files_of(opinion)
    if not opinion.secret or may_see(
        viewer, PersonalData.CONFIDENTIAL_SPEAKER, opinion.township_id
    ):
        return files
    return [file for file in files if file.shows_result]


def serve_file(request: HttpRequest, opinion: Opinion, key: int, viewer: Author) -> HttpResponse:
    """Serve one of the visible attachments. Raises Http404 for any other."""
    for file in visible_files(opinion, viewer):
        if file.pk == key:
            return attachment_response(request, file)
    raise Http404
