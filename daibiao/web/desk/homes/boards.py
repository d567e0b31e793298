"""Record that a home's boards hang, adopt its rules, and print and replace its QR codes."""

from functools import partial

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.places.models import Door, Home, HomeState
from daibiao.core.registers.standing import Standing
from daibiao.papers.walls.actions import change_code, create_wall_codes, hang_prints
from daibiao.papers.walls.qr_labels import build_home_labels
from daibiao.records.homes.actions import adopt_rule_templates
from daibiao.web.desk.access import get_desk, must_write
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.homes.downloads import SetForm
from daibiao.web.desk.homes.pdf_responses import labels_response
from daibiao.web.form_input import describe_errors

NO_HOME = "还没有建成的代表之家，没有门牌码可印。"
NO_CODE = "还没有门牌码，请人大干事在这一页点“印全部门牌码”。"

CHANGED = "旧码已停用，新码已经有了。请打印出来，换下墙上的。"
HAD_ENDED = "这个码先前已经停用了，没有再换。"


class OldCodeForm(forms.Form):
    code = forms.CharField(widget=forms.HiddenInput)


@require_POST
def mark_boards_hung(request: HttpRequest, home: int) -> HttpResponse:
    """Record that the newest printings of the selected wall boards now hang in the home."""
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = SetForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
    elif hung := hang_prints(
        home=home_row, kinds=form.kinds, on=timezone.localdate(), by=desk.author
    ):
        names = "、".join(f"{board.board}{board.version}" for board in hung)
        messages.success(request, f"{names}已登记上墙，原来的记为撤下。")
    else:
        messages.warning(request, "勾选的展板里没有下载了还未上墙的。")
    return redirect("home-inspection", home=home_row.pk)


@require_POST
def adopt_rules(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    if rules := adopt_rule_templates(home=home_row, on=timezone.localdate(), by=desk.author):
        messages.success(request, f"已照范本登记{len(rules)}项制度，各家通用。请按本地情况修改。")
    return redirect("home-inspection", home=home_row.pk)


@require_http_methods(["GET", "HEAD", "POST"])
def print_door_codes(request: HttpRequest) -> HttpResponseBase:
    """Print the door codes of all open homes; a POST first creates the missing ones."""
    desk = get_desk(request)
    homes = Home.objects.filter(township=desk.town).exclude(state=HomeState.CLOSED)
    if request.method == "POST":
        must_write(desk)
        built = homes.exclude(state=HomeState.PLANNED).exclude(standing=Standing.VOID)
        create_wall_codes(homes=built, by=desk.author)
    name = f"{desk.town}代表之家门牌码"
    response = labels_response(request, partial(build_home_labels, homes), name, reverse("homes"))
    if response is None:
        messages.warning(request, NO_HOME if request.method == "POST" else NO_CODE)
    return response or redirect("homes")


@require_http_methods(["GET", "HEAD", "POST"])
def replace_qr_code(request: HttpRequest, home: int) -> HttpResponse:
    """Show a home's door QR code; a POST replaces it.

    The form names the old code, so that posting twice does not replace the new one.
    """
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    if request.method == "POST":
        form, on = OldCodeForm(request.POST), timezone.localdate()
        if not form.is_valid():
            messages.error(request, describe_errors(form))
        elif change_code(home=home_row, old=form.cleaned_data["code"], on=on, by=desk.author):
            messages.success(request, CHANGED)
        else:
            messages.warning(request, HAD_ENDED)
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
    """Download a home's door QR label as a PDF. Raises Http404 if it has no code yet."""
    _, home_row = get_desk_and_home(request, home)
    back = reverse("one-home", args=[home_row.pk])
    response = labels_response(
        request, partial(build_home_labels, [home_row]), f"{home_row}门牌码", back
    )
    if response is None:
        raise Http404
    return response
