"""Print a home's QR code, or replace it after misuse."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.places.models import Door
from daibiao.walls.actions import change_code
from daibiao.walls.codes import codes_of
from daibiao.web.desk.homes.access import desk_and_home
from daibiao.web.desk.homes.files import labels_pdf
from daibiao.web.desk.settings.rows import must_write

CHANGED = "旧码已停用，新码已经有了。请打印出来，换下墙上的。"
HAD_ENDED = "这个码先前已经停用了，没有再换。"


@require_http_methods(["GET", "HEAD", "POST"])
def code(request: HttpRequest, home: int) -> HttpResponse:
    """Replace the code. The form names the old one, so a double post spares the new one."""
    desk, home_row = desk_and_home(request, home)
    must_write(desk)
    if request.method == "POST":
        on, old = timezone.localdate(), request.POST.get("code", "")
        changed = change_code(home=home_row, old=old, on=on, by=desk.author)
        messages.success(request, CHANGED) if changed else messages.warning(request, HAD_ENDED)
        return redirect("home-code", home=home_row.pk)
    doors = Door.objects.filter(home=home_row)
    context = {
        "desk": desk,
        "home": home_row,
        "door": doors.filter(closed_on=None).order_by("pk").first(),
        "ended": doors.exclude(closed_on=None).order_by("-closed_on", "-pk"),
    }
    return render(request, "desk/homes/door_code.html", context)


@require_safe
def print_code(request: HttpRequest, home: int) -> HttpResponseBase:
    """Raises Http404 where the home has no code yet."""
    _, home_row = desk_and_home(request, home)
    back = reverse("one-home", args=[home_row.pk])
    response = labels_pdf(request, partial(codes_of, [home_row]), f"{home_row}门牌码", back)
    if response is None:
        raise Http404
    return response
