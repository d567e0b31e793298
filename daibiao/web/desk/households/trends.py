"""联系户发展: incomes and trades over the years, and wishes beside the trainings that meet them."""

from __future__ import annotations

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.households.trends import earned, wishes
from daibiao.web.desk.access import desk_of


@require_safe
def trends(request: HttpRequest) -> HttpResponse:
    """Show only means and counts, which identify no household."""
    desk = desk_of(request)
    years, trades = earned(desk.town)
    context = {
        "desk": desk,
        "years": years,
        "trades": trades,
        "wishes": wishes(desk.town, desk.period),
    }
    return render(request, "desk/households/trends.html", context)
