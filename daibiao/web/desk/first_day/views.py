"""The onboarding page: from an empty office to the first report."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.web.desk.access import get_desk
from daibiao.web.desk.first_day.steps import get_progress

HIDDEN_COOKIE = "first_day_away"
A_YEAR = 365 * 24 * 60 * 60


@require_http_methods(["GET", "HEAD", "POST"])
def show_onboarding(request: HttpRequest) -> HttpResponse:
    """Show the steps; a POST hides or restores the home-page hint on this device."""
    desk = get_desk(request)
    if request.method == "POST":
        return _toggle_hint(request, desk.town.code)
    context = {
        "desk": desk,
        "progress": get_progress(desk.town),
        "is_away": request.COOKIES.get(HIDDEN_COOKIE) == desk.town.code,
    }
    return render(request, "desk/first_day/page.html", context)


def _toggle_hint(request: HttpRequest, town: str) -> HttpResponse:
    if "back" in request.POST:
        response = redirect("first-day")
        response.delete_cookie(HIDDEN_COOKIE)
        return response
    messages.success(request, "起步的提示收起来了，随时可以从左边“起步”再打开。")
    response = redirect("home")
    response.set_cookie(HIDDEN_COOKIE, town, max_age=A_YEAR, httponly=True, samesite="Lax")
    return response
