"""Fill a year's plan in one step, from legal and local requirements or from last year's."""

from __future__ import annotations

from datetime import date

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.places.limits import limits_of
from daibiao.plans.actions import plan_year
from daibiao.plans.duties import PlanContext, build_statutory_items
from daibiao.plans.kinds.plan_items import PlanItem
from daibiao.plans.queries import copy_previous_items, find_missing_items, owners_of, year_plan
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.plans.views import requested_year
from daibiao.web.desk.settings.rows import must_write

LAST = "last"


@require_http_methods(["GET", "HEAD", "POST"])
def start_plan(request: HttpRequest) -> HttpResponse:
    """The items are shown ticked; those left ticked are written."""
    desk = get_desk(request)
    must_write(desk)
    year = requested_year(request, desk)
    is_last = request.GET.get("from") == LAST
    items = proposed_items(desk, year, is_last=is_last)
    if request.method == "POST":
        ticked = set(request.POST.getlist("item"))
        chosen = [item for number, item in enumerate(items) if str(number) in ticked]
        plan_year(items=chosen, township=desk.town.pk, by=desk.author)
        message = f"{year}年计划已添加 {len(chosen)} 项。" if chosen else "没有勾选，计划没有变。"
        messages.success(request, message)
        return redirect(f"{reverse('plans')}?of={year}")
    context = {"desk": desk, "year": year, "items": items, "is_last": is_last}
    return render(request, "desk/plans/start.html", context)


def proposed_items(desk: Desk, year: int, *, is_last: bool) -> list[PlanItem]:
    """Return the proposed items that the year's plan does not have yet."""
    if is_last:
        items = copy_previous_items(desk.town, year)
    else:
        groups, homes = owners_of(desk.town)
        limits = limits_of(desk.town, date(year, 12, 31))
        items = build_statutory_items(PlanContext(desk.town, limits, groups, homes), year)
    return find_missing_items(items, year_plan(desk.town, date(year, 1, 1), year))
