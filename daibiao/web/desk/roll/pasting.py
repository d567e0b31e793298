"""粘贴接龙 from the first page: first the words, then the happening they belong to."""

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

AROUND = timedelta(days=21)
NEW = ("trainings", "activities", "presidium-meetings", "inspections")
WAITS = "接龙已保存。登记这次活动后，继续识别姓名并点名。"


@require_http_methods(["GET", "POST"])
def paste(request: HttpRequest) -> HttpResponse:
    """A happening that is registered takes the chain itself: its button sends it there."""
    desk = desk_of(request)
    must_write(desk)
    text = (request.POST or typed_before(request) or request.GET).get("chain", "").strip()
    slug = request.POST.get("new", "")
    if text and slug in NEW:
        request.session[CHAIN] = text
        messages.info(request, WAITS)
        return redirect("row-new", slug=slug)
    today = timezone.localdate()
    context = {
        "desk": desk,
        "text": text,
        "wrong": request.method == "POST" and not text,
        "near": books_near(desk.town, today - AROUND, today + AROUND),
        "new": [BY_SLUG[slug] for slug in NEW],
    }
    return render(request, "desk/roll/chain.html", context, status=422 if context["wrong"] else 200)
