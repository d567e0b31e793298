"""同一件事: merge opinions about one matter, so that they are handled together."""

from __future__ import annotations

from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.lib.months import months_after
from daibiao.matters.kinds import opinions
from daibiao.matters.kinds.opinion_choices import Route
from daibiao.matters.merging import NotMerged, merge, unmerge
from daibiao.matters.models import Opinion
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows.asking import must_write

REGISTER_SLUG = opinions.REGISTER.slug
MAX_CANDIDATES = 30
HTTP_UNPROCESSABLE = 422


def get_opinion(desk: Desk, pk: int) -> Opinion:
    """Raises Http404 for another town's."""
    return get_object_or_404(Opinion, pk=pk, township=desk.town)


@require_http_methods(["GET", "HEAD", "POST"])
def merge_opinions(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    opinion, error_message = get_opinion(desk, pk), ""
    if request.method == "POST":
        into = request.POST.get("into", "")
        if into.isdecimal():
            try:
                other, on = get_opinion(desk, int(into)), timezone.localdate()
                main = merge(opinion=opinion, into=other, on=on, by=desk.author)
            except NotMerged as error:
                error_message = str(error)
            else:
                messages.success(request, f"已并入第{main.pk}号：一起办理，分别反馈。")
                return redirect("row", slug=REGISTER_SLUG, pk=pk)
        else:
            error_message = "请选一条意见。"
    search = request.GET.get("q", "").strip()
    context = {
        "desk": desk,
        "opinion": opinion,
        "asked": search,
        "rows": _merge_candidates(opinion, search)[:MAX_CANDIDATES],
        "chosen": request.GET.get("into", ""),
        "wrong": error_message,
    }
    return render(
        request,
        "desk/opinions/merge.html",
        context,
        status=HTTP_UNPROCESSABLE if error_message else 200,
    )


def _merge_candidates(opinion: Opinion, search: str) -> QuerySet[Opinion]:
    """Offer the village's opinions from a year earlier on, or search the whole town's."""
    rows = Opinion.objects.filter(
        township=opinion.township_id, standing=Standing.CONFIRMED, merged_into=None
    )
    rows = rows.exclude(pk=opinion.pk).exclude(route__in=(Route.ON_SPOT, Route.PETITION))
    if search:
        rows = rows.filter(content__contains=search)
    elif opinion.village_id and opinion.received_on:
        since = months_after(opinion.received_on, -12)
        rows = rows.filter(village=opinion.village_id, received_on__gte=since)
    return rows.select_related("village").order_by("-received_on", "-pk")


@require_POST
def unmerge_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    unmerge(opinion=get_opinion(desk, pk), by=desk.author)
    messages.success(request, "已分出来，单独办理。")
    return redirect("row", slug=REGISTER_SLUG, pk=pk)
