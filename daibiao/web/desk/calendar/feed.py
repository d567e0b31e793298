"""The calendar feed for phones: a secret URL without login or private data."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from daibiao.lib.ical import CalendarEntry
from daibiao.lib.ical import calendar as written
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.plans.agenda import list_events, open_items
from daibiao.plans.linking import close_links, open_link, township_of
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.site import origin_of, site_url

BEFORE = timedelta(days=60)
AFTER = timedelta(days=400)


@never_cache
@require_POST
def manage_feed_url(request: HttpRequest) -> HttpResponse:
    """Create a secret URL and show it once, or revoke the old one."""
    desk = get_desk(request)
    must_write(desk)
    today = timezone.localdate()
    if request.POST.get("do") == "revoke":
        close_links(township=desk.town, user=desk.user, today=today, by=desk.author)
        messages.success(request, "日历链接已收回，手机上不会再更新。")
        return redirect("calendar")
    token = open_link(township=desk.town, user=desk.user, today=today, by=desk.author)
    # Without an address for phones, a calendar program on this computer can still subscribe.
    address = (site_url(request) or origin_of(request)) + reverse("calendar-feed", args=[token])
    return render(request, "desk/calendar/link.html", {"desk": desk, "address": address})


@never_cache
@require_safe
def serve_feed(request: HttpRequest, word: str) -> HttpResponse:
    """Serve the feed to anyone with the URL; an unknown or revoked token gives 404."""
    town = township_of(word)
    if town is None:
        raise Http404
    data = written(f"{town}人大日历", build_feed_entries(town), timezone.now())
    return HttpResponse(data, content_type="text/calendar; charset=utf-8")


def build_feed_entries(town: Township) -> Iterator[CalendarEntry]:
    today = timezone.localdate()
    period = Period(today - BEFORE, today + AFTER)
    for event in list_events(town, period):
        key = f"event-{event.event.pk}@{town.code}"
        yield CalendarEntry(key, event.first, event.last, event.public, event.event.place)
    for planned in open_items(town, period, today):
        when, item = planned.when, planned.item
        if when:
            key, summary = f"plan-{item.pk}@{town.code}", f"计划到期：{item.content}"
            yield CalendarEntry(key, when.last, when.last, summary)
