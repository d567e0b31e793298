"""待反馈: who is called, what is read out in the village, what is posted on its wall."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.matters.kinds.opinion_choices import Told
from daibiao.matters.models import Opinion
from daibiao.matters.pending_feedback import find_awaiting_feedback, mark_informed
from daibiao.places.models import Village
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.rows.asking import must_write
from daibiao.web.desk.rows.spoken import call_of


@dataclass(frozen=True)
class VillageAnnouncement:
    """Results announced to a whole village, without names."""

    village: Village
    opinions: Sequence[Opinion]


@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    today = timezone.localdate()
    waiting = find_awaiting_feedback(desk.town)
    if request.method == "POST":
        village = request.POST.get("village", "")
        selected = [
            announcement
            for announcement in _announcements(waiting)
            if str(announcement.village.pk) == village
        ]
        for announcement in selected:
            mark_informed(
                opinions=announcement.opinions, told_by=Told.WALL, on=today, by=desk.author
            )
            messages.success(
                request,
                f"{announcement.village}的 {len(announcement.opinions)} 条已记下：张榜或广播。",
            )
        return redirect("telling")
    context = {
        "desk": desk,
        "today": today,
        "calls": [call for opinion in waiting if (call := call_of(desk, opinion)).phone],
        "aloud": _announcements(waiting),
        "rest": [
            opinion for opinion in waiting if not opinion.village_id and not _reachable(opinion)
        ],
    }
    return render(request, "desk/opinions/pending_feedback.html", context)


def _reachable(opinion: Opinion) -> bool:
    return bool(opinion.phone or opinion.hidden_phone)


def _announcements(waiting: Sequence[Opinion]) -> list[VillageAnnouncement]:
    """Group opinions without a phone number by village; secret ones are never announced."""
    by_village: dict[Village, list[Opinion]] = {}
    for opinion in waiting:
        if opinion.village is not None and not _reachable(opinion) and not opinion.secret:
            by_village.setdefault(opinion.village, []).append(opinion)
    return [VillageAnnouncement(village, opinions) for village, opinions in by_village.items()]
