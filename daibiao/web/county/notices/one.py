"""One county notice: its text, read receipts and reminders."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST, require_safe

from daibiao.rollup.asking_tables import added_up
from daibiao.rollup.circulars import note_told, remind
from daibiao.rollup.queries import can_read_here, circulars_of, receipts_of
from daibiao.web.county.access import county_of


@require_safe
def notice(request: HttpRequest, pk: int) -> HttpResponse:
    office = county_of(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    reached = can_read_here(office.county)
    receipts = list(receipts_of(circular))
    waiting = [receipt for receipt in receipts if receipt.read_at is None]
    form = next((enclosure for enclosure in circular.enclosures.all() if enclosure.is_form), None)
    context = {
        "here": office,
        "notice": circular,
        "kept_at": "county-notice-file",
        "form": form,
        "returned": [receipt for receipt in receipts if hasattr(receipt, "returned")],
        "lacking": [receipt for receipt in receipts if not hasattr(receipt, "returned")],
        "added": added_up(circular) if form else None,
        "read": [receipt for receipt in receipts if receipt.read_at],
        "waiting": [receipt for receipt in waiting if receipt.township_id in reached],
        "away": [receipt for receipt in waiting if receipt.township_id not in reached],
    }
    return render(request, "county/notices/detail.html", context)


@require_POST
def press(request: HttpRequest, pk: int) -> HttpResponse:
    """Remind the towns that have not read the notice."""
    office = county_of(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    if towns := remind(circular=circular, by=office.author):
        messages.success(request, f"已提醒{'、'.join(town.name for town in towns)}。")
    else:
        messages.info(request, "今天已提醒过，或者均已阅知，没有再发。急事请打电话。")
    return redirect("county-notice", pk=pk)


@require_POST
def mark_told(request: HttpRequest, pk: int) -> HttpResponse:
    """Record that a town was informed by telephone or on paper."""
    office = county_of(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    town_code = request.POST.get("town", "")
    receipts = receipts_of(circular).select_related("township", "circular")
    receipt = get_object_or_404(receipts, township__code=town_code)
    try:
        note_told(receipt=receipt, heard=request.POST.get("heard", ""), by=office.author)
    except ValidationError as error:
        messages.error(request, f"{receipt.township}：{error.messages[0]}")
    else:
        messages.success(request, f"记下了：{receipt.township}已告诉{receipt.reader}。")
    return redirect("county-notice", pk=pk)
