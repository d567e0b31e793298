"""All figures of the year beside last year's, the rows behind one, and charts."""

from __future__ import annotations

from itertools import count

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.safestring import mark_safe
from django.views.decorators.http import require_safe

from daibiao.audit.versions import versions
from daibiao.figures.figure import Figure
from daibiao.figures.narrowing import figure_of, the_figure
from daibiao.figures.rows import ALL, counted_by
from daibiao.figures.unfilled import unfilled_warnings
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.walls.queries import first_door
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.numbers import sheets
from daibiao.web.desk.numbers.charts import BY_SLUG, TOPICS, drawn
from daibiao.web.desk.numbers.comparing import (
    SubjectCompared,
    by_subject,
    compared,
    speaks_of,
    written_as,
)
from daibiao.web.desk.numbers.days import in_asked_days, kept_days
from daibiao.web.desk.numbers.evidence import page_of_rows
from daibiao.web.desk.numbers.once import until_a_write
from daibiao.web.desk.numbers.parts import control_sum, months_of, parts_of
from daibiao.web.draw_once import draw_once
from daibiao.web.paging import Page
from daibiao.web.subjects import KIND_WORDS, subject_of

ROWS_A_PAGE = 50


@require_safe
def figures(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    before = desk.period_last_year
    words = request.GET.get("q", "").strip()[:40]
    key = ("figures", desk.town.pk, desk.period, timezone.localdate(), before, words)
    counted = until_a_write(key, lambda: _render_tables(desk.town, desk.period, before, words))
    context = {"desk": desk, "before": before, "words": words, **counted}
    return render(request, "desk/numbers/figures.html", context)


def _render_tables(
    town: Township, now: Period, before: Period | None, search: str
) -> dict[str, object]:
    """Return the rendered tables, which are the same for every account."""
    lines = compared(town, now, before, versions=versions())
    shown = [line for line in lines if speaks_of(line, search)]
    subjects = by_subject(shown)
    return {
        "subjects": [{"name": subject.name} for subject in subjects],
        "tables": mark_safe("".join(map(_table, subjects, count(1)))),  # noqa: S308 - templates
        "number": len(shown),
        "total": len(lines),
    }


def _table(subject: SubjectCompared, place: int) -> str:
    """The table of one subject; only lines whose numbers changed are drawn anew."""
    key = (place, subject.name, *map(written_as, subject.lines))
    lines = (
        draw_once("desk/numbers/line.html", written_as(line), line=line) for line in subject.lines
    )
    return draw_once("desk/numbers/subject.html", key, subject=subject, place=place, lines=lines)


@require_safe
def export(request: HttpRequest) -> FileResponse:
    desk = desk_of(request)
    lines = compared(desk.town, desk.period, desk.period_last_year)
    return sheets.download(sheets.all_figures(desk, lines), f"{desk.town}{desk.year}年统计数据")


@require_safe
def rows(request: HttpRequest, code: str) -> HttpResponse:
    desk, figure = in_asked_days(desk_of(request), request.GET), _figure(code)
    towns = Township.objects.filter(pk=desk.town.pk)
    before = desk.period_last_year
    line = compared(desk.town, desk.period, before, [figure])[0]
    page = Page.asked(request, line.now.rows, ROWS_A_PAGE)
    shown = counted_by(figure)
    context = {
        "desk": desk,
        "line": line,
        "before": before,
        "kind": KIND_WORDS[figure.kind],
        "subject": subject_of(figure),
        "sum": control_sum(figure, line.now, towns, desk.period),
        "unfilled": unfilled_warnings([line.now], towns, desk.period).get(figure.code),
        "months": months_of(figure, towns, desk.period),
        "parted": parts_of(figure, towns, desk.period),
        "page": page,
        "rows": page_of_rows(figure, towns, desk.period, page.stretch),
        "days": kept_days(request.GET),
        "has_days": bool(shown.source.day),
        "parts": [the_figure(part) for part in (figure.numerator, figure.denominator) if part],
    }
    return render(request, "desk/numbers/figure.html", context)


@require_safe
def export_rows(request: HttpRequest, code: str) -> FileResponse:
    desk, figure = in_asked_days(desk_of(request), request.GET), _figure(code)
    towns = Township.objects.filter(pk=desk.town.pk)
    counted = compared(desk.town, desk.period, None, [figure])[0].now
    behind = page_of_rows(figure, towns, desk.period, ALL)
    table = sheets.rows_behind(desk, counted, behind)
    return sheets.download(table, f"{desk.town}{desk.year}年{figure.name}的依据")


@require_safe
def charts(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    topic = BY_SLUG.get(request.GET.get("topic", ""), TOPICS[0])
    before = desk.period_last_year
    context = {
        "desk": desk,
        "before": before,
        "topics": TOPICS,
        "topic": topic,
        "charts": drawn(topic, desk.town, desk.period, before),
        "door": first_door(desk.town),
    }
    return render(request, "desk/numbers/charts.html", context)


def _figure(code: str) -> Figure:
    figure = figure_of(code)
    if figure is None:
        raise Http404
    return figure
