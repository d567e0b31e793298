"""The rows of one register as a town sent them."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from daibiao.rollup.queries import content_of, taken_by
from daibiao.web.county.access import get_county_context
from daibiao.web.paging import Page

ROWS_A_PAGE = 50


@require_safe
def list_sent_rows(request: HttpRequest, pk: int, slug: str) -> HttpResponse:
    office = get_county_context(request)
    received = get_object_or_404(taken_by(office.county).filter(trusted=True), pk=pk)
    registers = content_of(received).books or []
    register = next((register for register in registers if register.slug == slug), None)
    if register is None:
        raise Http404
    page = Page.asked(request, len(register.rows), ROWS_A_PAGE)
    context = {
        "here": office,
        "taken": received,
        "book": register,
        "rows": list(register.rows.values())[page.stretch],
        "page": page,
    }
    return render(request, "county/files/rows.html", context)
