"""Print a receipt for a walk-in visitor, and unmask a secret opinion's speaker."""

from __future__ import annotations

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.entries.actions import open_row
from daibiao.slips.actions import issue
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.opinions.merging import BOOK, opinion_of
from daibiao.web.desk.rows.asking import must_write, remember_opened, row_of
from daibiao.web.desk.rows.spoken import may_see_secret

ONLY_THE_CLERK = "反映人要求保密，只有本乡镇人大干事能看。"


@require_POST
def paper(request: HttpRequest, pk: int) -> HttpResponse:
    """Issue the receipt and open its page for printing. Only its holder can rate."""
    desk = desk_of(request)
    must_write(desk)
    slip = issue(opinion=opinion_of(desk, pk), by=desk.author)
    return redirect(f"{reverse('slip', args=[slip.code])}?paper")


@require_POST
def speaker(request: HttpRequest, pk: int) -> HttpResponse:
    """Unmask the speaker for ten minutes, and log who did."""
    desk = desk_of(request)
    must_write(desk)
    entry, opinion = row_of(desk, BOOK, pk), opinion_of(desk, pk)
    if opinion.secret:
        if not may_see_secret(desk, opinion):
            raise PermissionDenied(ONLY_THE_CLERK)
        open_row(entry=entry, by=desk.author)
        remember_opened(request, entry)
    return redirect("row", slug=BOOK, pk=pk)
