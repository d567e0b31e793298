"""Possible duplicates of one matter or across a register, for a person to judge."""

from __future__ import annotations

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.matters.merging import OPEN_STATES
from daibiao.matters.models import Opinion
from daibiao.matters.similarity import TABLES, find_duplicates, find_similar, query_for
from daibiao.matters.steps.opinions import state_of_opinion
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.rows.access import get_register, get_row, title_of


@require_safe
def list_similar_rows(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """List matters similar to a row; the row's page embeds the list from this one."""
    desk = get_desk(request)
    entry = get_row(desk, slug, pk)
    if slug not in TABLES:
        raise Http404
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "same": find_similar(query_for(entry.row)),
        "joins": pk if desk.may_write and _may_join(entry.row) else None,
    }
    return render(request, "desk/rows/similar.html", context)


def _may_join(row: object) -> bool:
    return isinstance(row, Opinion) and state_of_opinion(row) in OPEN_STATES


@require_safe
def list_duplicates(request: HttpRequest, slug: str) -> HttpResponse:
    desk, register = get_desk(request), get_register(slug)
    if slug not in TABLES:
        raise Http404
    context = {"desk": desk, "register": register, "pairs": find_duplicates(desk.town, slug)}
    return render(request, "desk/rows/similar_pairs.html", context)
