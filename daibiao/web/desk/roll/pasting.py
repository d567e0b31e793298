"""粘贴接龙 from the home page: paste the sign-up list, then choose its event."""

from __future__ import annotations

from datetime import timedelta

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.catalogue import BY_SLUG
from daibiao.entries.tallies import books_near
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.rows.asking import CHAIN, must_write
from daibiao.web.kept import typed_before

NEARBY_WINDOW = timedelta(days=21)
NEW_EVENT_REGISTERS = ("trainings", "activities", "presidium-meetings", "inspections")
CHAIN_SAVED = "接龙已保存。登记这次活动后，继续识别姓名并点名。"


@require_http_methods(["GET", "POST"])
def paste(request: HttpRequest) -> HttpResponse:
    """Hold the list for a new event; an existing event's button posts to its roll directly."""
    desk = desk_of(request)
    must_write(desk)
    text = (request.POST or typed_before(request) or request.GET).get("chain", "").strip()
    slug = request.POST.get("new", "")
    if text and slug in NEW_EVENT_REGISTERS:
        request.session[CHAIN] = text
        messages.info(request, CHAIN_SAVED)
        return redirect("row-new", slug=slug)
    today = timezone.localdate()
    context = {
        "desk": desk,
        "text": text,
        "wrong": request.method == "POST" and not text,
        "near": books_near(desk.town, today - NEARBY_WINDOW, today + NEARBY_WINDOW),
        "new": [BY_SLUG[slug] for slug in NEW_EVENT_REGISTERS],
    }
    return render(
        request, "desk/roll/paste_signup.html", context, status=422 if context["wrong"] else 200
    )
