"""The notification inbox, for accounts of every role."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.messages.actions import mark_read
from daibiao.messages.queries import MAX_DELIVERIES, inbox, unread
from daibiao.web.account.visitor import holder_of, surroundings


@require_http_methods(["GET", "HEAD", "POST"])
def notices(request: HttpRequest) -> HttpResponse:
    """The inbox; POST marks everything as read."""
    holder = holder_of(request)
    if request.method == "POST":
        mark_read(user=holder)
        return redirect("notices")
    context = {
        **surroundings(request),
        "notices": inbox(holder)[:MAX_DELIVERIES],
        "unread": unread(holder),
    }
    return render(request, "web/account/notices.html", context)
