"""The rows of one register as a town sent them."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from daibiao.rollup.queries import content_of, taken_by
from daibiao.web.county.access import county_of
from daibiao.web.paging import Page

ROWS_A_PAGE = 50


@require_safe
def rows(request: HttpRequest, pk: int, slug: str) -> HttpResponse:
    office = county_of(request)
    received = get_object_or_404(taken_by(office.county).filter(trusted=True), pk=pk)
    books = content_of(received).books or []
    book = next((book for book in books if book.slug == slug), None)
    if book is None:
        raise Http404
    page = Page.asked(request, len(book.rows), ROWS_A_PAGE)
    context = {
        "here": office,
        "taken": received,
        "book": book,
        "rows": list(book.rows.values())[page.stretch],
        "page": page,
    }
    return render(request, "county/files/rows.html", context)
