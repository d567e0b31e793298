"""视察路线: the stops of an inspection, a score sheet for each, and how the sheets add up."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.documents import pdf
from daibiao.documents.paper import Block, Kind, Paper, line
from daibiao.documents.pdf import NoChineseFont
from daibiao.supervision.actions import count_sheets, set_route
from daibiao.supervision.kinds.stops import FULL
from daibiao.supervision.models import Inspection, Stop
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.homes.pdf_responses import pdf_response as as_pdf
from daibiao.web.desk.rows.access import must_write
from daibiao.web.formatting import format_chinese_day

HEADINGS = ("视察点", "看什么", f"评分（满分{FULL}分）", "意见建议")
INSTRUCTIONS = "请在每个视察点看完后打分，不写姓名，视察结束时交给工作人员。"


def _inspection(desk: Desk, pk: int) -> Inspection:
    rows = Inspection.objects.select_related("event__township").filter(event__township=desk.town)
    return get_object_or_404(rows, pk=pk)


@require_http_methods(["GET", "HEAD", "POST"])
def edit_stops(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    inspection = _inspection(desk, pk)
    if request.method == "POST":
        must_write(desk)
        if "route" in request.POST:
            lines = request.POST["route"].splitlines()
            set_route(inspection=inspection, lines=lines, by=desk.author)
            messages.success(request, "视察路线已保存。")
            return redirect("stops", pk=pk)
        if not (errors := _save_scores(desk, inspection, request.POST)):
            messages.success(request, "评分已登记。")
            return redirect("stops", pk=pk)
        messages.error(request, errors)
    stops = list(inspection.stops.all())
    route = "\n".join(f"{stop}：{stop.look_at}" if stop.look_at else stop.name for stop in stops)
    typed = [(stop, *_score_inputs(stop, request.POST)) for stop in stops]
    context = {"desk": desk, "inspection": inspection, "lines": typed, "route": route}
    return render(request, "desk/supervision/stops.html", context)


def _score_inputs(stop: Stop, posted: QueryDict) -> tuple[object, object]:
    """Return (sheets, points) as posted, else as stored."""
    stored = {"sheets": stop.sheets, "points": stop.points}
    sheets, points = (posted.get(f"{name}-{stop.pk}", stored[name]) for name in stored)
    return sheets, points


def _save_scores(desk: Desk, inspection: Inspection, posted: QueryDict) -> str:
    """Save the valid scores, and return the errors of the others as one string."""
    errors = []
    for stop in Stop.objects.filter(inspection=inspection).select_related("inspection__event"):
        sheets, points = (
            posted.get(f"{name}-{stop.pk}", "").strip() for name in ("sheets", "points")
        )
        if not sheets and not points:
            continue
        if not (sheets.isdecimal() and points.isdecimal()):
            errors.append(f"{stop}：张数和总分都填整数。")
            continue
        try:
            count_sheets(stop=stop, sheets=int(sheets), points=int(points), by=desk.author)
        except ValidationError as error:
            errors.append(f"{stop}：{''.join(error.messages)}")
    return "".join(errors)


@require_safe
def download_score_sheet(request: HttpRequest, pk: int) -> HttpResponseBase:
    """The sheet that every deputy is given, without a name on it."""
    desk = get_desk(request)
    inspection = _inspection(desk, pk)
    stops = [(str(stop), stop.look_at, "", "") for stop in inspection.stops.all()]
    rows = tuple(tuple(line(cell) for cell in row) for row in (HEADINGS, *stops))
    event = inspection.event
    paper = Paper(
        title=line(f"{event.title}评分表"),
        subtitles=(line(f"（{format_chinese_day(event.held_on)}）"),),
        blocks=(Block(Kind.BODY, line(INSTRUCTIONS)), Block(Kind.TABLE, rows=rows)),
    )
    try:
        return as_pdf(pdf.write(paper), f"{event.title}评分表".replace("/", "、"))
    except NoChineseFont as error:
        messages.error(request, str(error))
        return redirect("stops", pk=pk)
