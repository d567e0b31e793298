"""The page of the one search box."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.web.desk.access import get_desk
from daibiao.web.desk.registers.asking import MAX_SEARCH_LENGTH, MAX_SEARCH_TERMS
from daibiao.web.desk.search.found import search_all


@require_safe
def show_results(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    terms = (
        request.GET.get("q", "").replace("\0", "")[:MAX_SEARCH_LENGTH].split()[:MAX_SEARCH_TERMS]
    )
    groups = search_all(desk.town, terms) if terms else []
    context = {"desk": desk, "words": " ".join(terms), "groups": groups}
    return render(request, "desk/search/page.html", context)
