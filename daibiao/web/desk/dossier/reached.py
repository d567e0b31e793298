"""Who has not been reached this year; for the office only, never for display."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.activities.models import Campaign
from daibiao.dossier.reached import Way, reached
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.dossier.access import year_period


@require_safe
def list_unreached(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    requested = request.GET.get("by", "")
    way = Way(requested) if requested in Way.values else Way.ANY
    confirmed = Campaign.objects.filter(township=desk.town, standing=Standing.CONFIRMED)
    campaigns = list(confirmed.values_list("name", flat=True))
    campaign = request.GET.get("campaign", "")
    if campaign not in campaigns:
        campaign = ""
    context = {
        "desk": desk,
        "ways": Way.choices,
        "way": way.value,
        "campaigns": campaigns,
        "campaign": campaign,
        "wholes": reached(desk.town, year_period(desk, timezone.localdate()), way, campaign),
    }
    return render(request, "desk/dossier/unreached.html", context)
