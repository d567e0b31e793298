"""Print a receipt for a walk-in visitor, and unmask a secret opinion's speaker."""

from __future__ import annotations

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.entries.actions import open_row
from daibiao.slips.actions import issue
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.opinions.merging import REGISTER_SLUG, get_opinion
from daibiao.web.desk.rows.asking import get_row, must_write, remember_unmasked
from daibiao.web.desk.rows.spoken import may_see_secret

ONLY_THE_CLERK = "反映人要求保密，只有本乡镇人大干事能看。"


@require_POST
def issue_receipt(request: HttpRequest, pk: int) -> HttpResponse:
    """Issue the receipt and open its page for printing. Only its holder can rate."""
    desk = get_desk(request)
    must_write(desk)
    slip = issue(opinion=get_opinion(desk, pk), by=desk.author)
    return redirect(f"{reverse('slip', args=[slip.code])}?paper")


@require_POST
def reveal_speaker(request: HttpRequest, pk: int) -> HttpResponse:
    """Unmask the speaker for ten minutes, and log who did."""
    desk = get_desk(request)
    must_write(desk)
    entry, opinion = get_row(desk, REGISTER_SLUG, pk), get_opinion(desk, pk)
    if opinion.secret:
        if not may_see_secret(desk, opinion):
            raise PermissionDenied(ONLY_THE_CLERK)
        open_row(entry=entry, by=desk.author)
        remember_unmasked(request, entry)
    return redirect("row", slug=REGISTER_SLUG, pk=pk)
