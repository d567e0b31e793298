"""The component gallery, available only with the demo county."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.demo.told import is_demo_installed
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.design.samples import sample_context
from daibiao.web.icons import icon_names


@require_safe
def show_gallery(request: HttpRequest) -> HttpResponse:
    """Its samples look like real matters, so a real office has no such page."""
    desk = get_desk(request)
    if not is_demo_installed():
        raise Http404
    return render(
        request, "desk/design.html", {"desk": desk, "icons": icon_names(), **sample_context()}
    )
