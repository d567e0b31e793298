"""The official order of the townships, which the county sets once."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.places.changing import order_townships
from daibiao.places.models import Township
from daibiao.web.county.access import CountyOffice, county_of

HTTP_UNPROCESSABLE = 422
NO_NUMBER = "{town}的序号“{said}”不是数字，请写 1、2、3 这样的数。"


@require_http_methods(["GET", "HEAD", "POST"])
def order(request: HttpRequest) -> HttpResponse:
    office = county_of(request)
    numbers = {town.pk: request.POST.get(f"at-{town.pk}", "").strip() for town in office.towns}
    error_message = ""
    if request.method == "POST":
        try:
            moved = order_townships(
                county=office.county, towns=_sort_towns(office, numbers), by=office.author
            )
            messages.success(
                request, f"顺序已定，{moved}个乡镇换了位置。" if moved else "顺序没有变。"
            )
            return redirect("county")
        except ValidationError as error:
            error_message = error.messages[0]
    rows = [
        (town, numbers[town.pk] if error_message else number)
        for number, town in enumerate(office.towns, 1)
    ]
    context = {"here": office, "rows": rows, "wrong": error_message}
    return render(
        request,
        "county/town_order.html",
        context,
        status=HTTP_UNPROCESSABLE if error_message else 200,
    )


def _sort_towns(office: CountyOffice, positions: dict[int, str]) -> list[Township]:
    """Sort stably by the typed positions. Raises ValidationError if one is not a number."""
    for town in office.towns:
        if not (positions[town.pk].isascii() and positions[town.pk].isdecimal()):
            raise ValidationError(NO_NUMBER.format(town=town, said=positions[town.pk][:10]))
    return sorted(office.towns, key=lambda town: int(positions[town.pk][:9]))
