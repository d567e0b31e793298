"""接待日排班: proposed fairly, corrected by hand, written as planned days; swaps; the notice."""

from __future__ import annotations

from datetime import date

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.homes.belonging import members_of
from daibiao.homes.queries import coming_days, duties_of_year
from daibiao.homes.receiving import arrange_rota, swap_duty
from daibiao.homes.rota import assign_duties
from daibiao.places.queries import parameter
from daibiao.walls.notices import build_reception_notice
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.homes.files import pdf_response
from daibiao.web.desk.homes.forms import RotaDaysForm, RotaForm, SwapForm
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.desk.settings.writing import add_form_errors

NOTICE_DAYS = "reception.notice_days"


@require_http_methods(["GET", "HEAD", "POST"])
def plan_rota(request: HttpRequest, home: int) -> HttpResponse:
    """Choose the days, then the deputies; the first step's answers stay in the URL."""
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    today = timezone.localdate()
    persons = [member.person for member in members_of([home_row], today)[home_row.pk]]
    rule_form = RotaDaysForm(request.GET if "months" in request.GET else None, today=today)
    form = None
    if rule_form.is_valid() and persons:
        days = [day for day in rule_form.days() if day > today]
        rota = assign_duties(
            days, persons, duties_of_year(home_row, today), rule_form.cleaned_data["each"]
        )
        form = RotaForm(request.POST or None, rota=rota, persons=persons)
        if request.method == "POST" and form.is_valid():
            try:
                hours = rule_form.cleaned_data["hours"]
                new = arrange_rota(home=home_row, days=form.days(), hours=hours, by=desk.author)
            except ValidationError as error:
                add_form_errors(form, error)
            else:
                messages.success(request, f"排好了{len(new)}个接待日，到时候会在工作台提醒。")
                return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "wish": rule_form, "form": form, "persons": persons}
    return render(request, "desk/homes/rota.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def swap_duties(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = SwapForm(request.POST or None, days=coming_days(home_row, timezone.localdate()))
    if request.method == "POST" and form.is_valid():
        first, other = form.cleaned_data["one"], form.cleaned_data["other"]
        try:
            swap_duty(first=first, other=other, by=desk.author)
        except ValidationError as error:
            add_form_errors(form, error)
        else:
            messages.success(request, f"{first.person}和{other.person}的接待日已对调。")
            return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "form": form}
    return render(request, "desk/homes/swap.html", context)


@require_safe
def download_rota_notice(request: HttpRequest, home: int) -> HttpResponseBase:
    """Download the 公告, to be posted the configured number of days ahead."""
    desk, home_row = get_desk_and_home(request, home)
    days = coming_days(home_row, timezone.localdate())
    if not days:
        messages.warning(request, "还没有排接待日，排好以后才能出公告。")
        return redirect("one-home", home=home_row.pk)
    ahead = parameter(NOTICE_DAYS, desk.town, _first(days[0].event.held_on)).value or 0
    return pdf_response(build_reception_notice(home_row, days, ahead), f"{home_row}接待日公告")


def _first(day: date | None) -> date:
    return day or date.max
