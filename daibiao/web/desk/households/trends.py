"""联系户发展: incomes and trades over the years, and wishes beside the trainings that meet them."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.households.trends import compute_income_trends, find_requested_trainings
from daibiao.web.desk.access import get_desk


@require_safe
def show_trends(request: HttpRequest) -> HttpResponse:
    """Show only means and counts, which identify no household."""
    desk = get_desk(request)
    years, trades = compute_income_trends(desk.town)
    context = {
        "desk": desk,
        "years": years,
        "trades": trades,
        "wishes": find_requested_trainings(desk.town, desk.period),
    }
    return render(request, "desk/households/trends.html", context)
