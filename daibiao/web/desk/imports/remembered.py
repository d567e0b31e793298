"""Imported workbooks, whose reading can be corrected, and what imports remember."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.exchange.background.replanning import reopen
from daibiao.exchange.importing.remembering import forget, list_remembered
from daibiao.exchange.importing.sources import current_sources
from daibiao.lib.refusal import Refused
from daibiao.web.desk.imports.access import get_writable_desk
from daibiao.web.paging import Page

SOURCES_A_PAGE = 20


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_sources(request: HttpRequest) -> HttpResponse:
    desk, by = get_writable_desk(request)
    current = current_sources(desk.town).select_related("batch")
    if (chosen := request.POST.get("source", "")[:18]).isdecimal():
        try:
            job = reopen(source=get_object_or_404(current, pk=int(chosen)), by=by)
        except Refused as error:
            messages.error(request, str(error))
        else:
            return redirect("import-job", pk=job.pk)
    elif key := request.POST.get("forget"):
        forget(township=desk.town, key=key, by=by)
        messages.success(request, "已删除，下次导入不再采用。已写入的记录不变。")
    if request.method == "POST":
        return redirect("import-sources")
    page = Page.asked(request, current.count(), SOURCES_A_PAGE)
    context = {
        "desk": desk,
        "page": page,
        "sources": current.defer("plans", "batch__answers")[page.stretch],
        "remembered": list(list_remembered(desk.town)),
    }
    return render(request, "desk/imports/sources.html", context)
