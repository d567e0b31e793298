"""The notification inbox, for accounts of every role."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.messages.actions import mark_read
from daibiao.messages.queries import MAX_DELIVERIES, inbox, unread
from daibiao.web.account.visitor import base_context, require_user


@require_http_methods(["GET", "HEAD", "POST"])
def show_inbox(request: HttpRequest) -> HttpResponse:
    """The inbox; POST marks everything as read."""
    holder = require_user(request)
    if request.method == "POST":
        mark_read(user=holder)
        return redirect("notices")
    context = {
        **base_context(request),
        "notices": inbox(holder)[:MAX_DELIVERIES],
        "unread": unread(holder),
    }
    return render(request, "web/account/notices.html", context)
