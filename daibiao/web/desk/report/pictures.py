"""A picture of a report: whoever may see the report may see it."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from daibiao.reports.pictures import picture_files
from daibiao.web.attached import attachment_response
from daibiao.web.desk.report.access import get_desk_and_report


@require_safe
def serve_picture(request: HttpRequest, report: int, key: str) -> HttpResponse:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    _, row = get_desk_and_report(request, report)
    file = picture_files(row).get(key)
    if file is None:
        raise Http404
    return attachment_response(request, file)
