"""Preview and download the town's one-page poster of the year."""

from http import HTTPStatus
from io import BytesIO

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.papers.walls.annual_poster import build_poster
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.posters import POSTER_SIZES, preview_poster, write_poster
from daibiao.web.desk.access import get_reporting_desk
from daibiao.web.desk.homes.pdf_responses import pdf_response
from daibiao.web.site import site_url


@require_safe
def show_poster(request: HttpRequest) -> HttpResponse:
    return render(request, "desk/report/poster.html", {"desk": get_reporting_desk(request)})


@require_safe
def serve_poster_preview(request: HttpRequest) -> HttpResponseBase:
    """Return a PNG preview of the town's yearly poster."""
    desk = get_reporting_desk(request)
    try:
        png = preview_poster(build_poster(desk.town, desk.period, site_url(request)))
    except PdfUnavailable as error:
        return HttpResponse(
            str(error),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
            content_type="text/plain; charset=utf-8",
        )
    return FileResponse(BytesIO(png), content_type="image/png")


@require_safe
def download_poster(request: HttpRequest, size: str) -> HttpResponseBase:
    """Download the town's yearly poster as a print-ready PDF; `size` is a3, a2 or a1."""
    desk = get_reporting_desk(request)
    if size not in POSTER_SIZES:
        raise Http404
    content = build_poster(desk.town, desk.period, site_url(request))
    try:
        data = write_poster(content, POSTER_SIZES[size])
    except PdfUnavailable as error:
        return HttpResponse(
            str(error),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
            content_type="text/plain; charset=utf-8",
        )
    return pdf_response(data, f"{desk.town}{desk.year}年一页海报{size.upper()}")
