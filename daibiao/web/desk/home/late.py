"""The menu's overdue and unread badges, loaded after the page."""

from __future__ import annotations

from collections import Counter

from django.core.cache import cache
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.audit.queries import newest_entry
from daibiao.messages.queries import unread
from daibiao.places.limits import limits_of
from daibiao.plans.queries import year_plan
from daibiao.registers.due import Urgency
from daibiao.reminders.queries import dues_of
from daibiao.web.desk.access import Desk, get_desk


@require_safe
def get_menu_badges(request: HttpRequest) -> HttpResponse:
    """Return badge texts by URL; overdue counts are cached until the next write."""
    desk = get_desk(request)
    key = f"late:{desk.town.pk}:{desk.year}:{timezone.localdate()}:{newest_entry()}"
    late = cache.get_or_set(key, lambda: _overdue_badges(desk)) or {}
    new = unread(desk.user)
    return JsonResponse(late | ({reverse("notices"): f"{new} 新"} if new else {}))


def _overdue_badges(desk: Desk) -> dict[str, str]:
    today = timezone.localdate()
    plan = year_plan(desk.town, today)
    dues = dues_of(desk.town, today, plan, desk.period, limits_of(desk.town, today))
    counts = Counter(due.register for due in dues if due.urgency(today) is Urgency.LATE)
    badges = {reverse("register", args=[slug]): f"{n} 逾期" for slug, n in counts.items()}
    return badges | ({reverse("dues"): f"{counts.total()} 逾期"} if counts else {})
