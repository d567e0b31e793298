"""The component gallery, available only with the demo county."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.demo.told import is_told
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.design.samples import samples
from daibiao.web.icons import icons


@require_safe
def design(request: HttpRequest) -> HttpResponse:
    """Its samples look like real matters, so a real office has no such page."""
    desk = desk_of(request)
    if not is_told():
        raise Http404
    return render(request, "desk/design.html", {"desk": desk, "icons": icons(), **samples()})
