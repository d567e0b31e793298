"""Preview and download the town's one-page poster of the year."""

from __future__ import annotations

from io import BytesIO

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.documents.pdf import NoChineseFont
from daibiao.documents.posters import POSTER_SIZES, preview_poster, write_poster
from daibiao.walls.year import poster_of
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.homes.files import pdf
from daibiao.web.site import site_of


@require_safe
def poster(request: HttpRequest) -> HttpResponse:
    return render(request, "desk/report/poster.html", {"desk": desk_of(request)})


@require_safe
def poster_picture(request: HttpRequest) -> HttpResponseBase:
    """Return a PNG preview."""
    desk = desk_of(request)
    try:
        png = preview_poster(poster_of(desk.town, desk.period, site_of(request)))
    except NoChineseFont as error:
        return HttpResponse(str(error), status=422, content_type="text/plain; charset=utf-8")
    return FileResponse(BytesIO(png), content_type="image/png")


@require_safe
def poster_file(request: HttpRequest, size: str) -> HttpResponseBase:
    """Print-ready; `size` is a3, a2 or a1."""
    desk = desk_of(request)
    if size not in POSTER_SIZES:
        raise Http404
    content = poster_of(desk.town, desk.period, site_of(request))
    try:
        data = write_poster(content, POSTER_SIZES[size])
    except NoChineseFont as error:
        return HttpResponse(str(error), status=422, content_type="text/plain; charset=utf-8")
    return pdf(data, f"{desk.town}{desk.year}年一页海报{size.upper()}")
