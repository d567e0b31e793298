"""Pages of the year's figures: comparison with last year, the rows behind one, and charts.

Computed values are cached until the next write. Every write extends the audit chain in the same
transaction, so an unchanged last digest means unchanged rows, whichever process wrote them.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from urllib.parse import urlencode

from django import forms
from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.safestring import mark_safe
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.audit.versions import versions
from daibiao.core.places.models import Township
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.everyday import common_figures
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.leads import Leads
from daibiao.figures.rows import ALL, counted_by
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.figure_answers import AnsweredValue, FigureAnswer, sentence_to_copy
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.walls.queries import first_door
from daibiao.web.desk.access import Desk, get_reporting_desk, must_write
from daibiao.web.desk.figures import workbooks
from daibiao.web.desk.figures.breakdowns import column_breakdowns, control_sum, monthly_breakdown
from daibiao.web.desk.figures.charts import BY_SLUG, TOPICS, compute_charts, usual_charts
from daibiao.web.desk.figures.comparison import (
    FigureComparison,
    SubjectComparison,
    by_subject,
    cache_key,
    compare_figures,
    matches_search,
)
from daibiao.web.desk.figures.evidence import page_of_rows
from daibiao.web.figure_subjects import KIND_LABELS, subject_of
from daibiao.web.fragment_cache import render_cached
from daibiao.web.paging import requested_page
from daibiao.web.write_cache import cached_until_write

PERIOD_PARAMS = ("from", "until")

ROWS_A_PAGE = 50


# Override the desk's period with `?from=` and `?until=`.


def with_requested_period(desk: Desk, asked: Mapping[str, str]) -> Desk:
    """Return the desk with the URL's period, which the county's pages add to their links."""
    try:
        first, last = (date.fromisoformat(asked.get(name, "")) for name in PERIOD_PARAMS)
        return replace(desk, period=Period(first, last), looks_back=False)
    except ValueError:
        return desk


def period_query(asked: Mapping[str, str]) -> str:
    """Return the query string that preserves the period, or ""."""
    days = {name: asked[name] for name in PERIOD_PARAMS if asked.get(name)}
    return f"?{urlencode(days)}" if days else ""


# The pages.


@require_safe
def list_figures(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    before = desk.period_last_year
    search = request.GET.get("q", "").strip()[:40]
    key = ("figures", desk.period, timezone.localdate(), before, search)
    counted = cached_until_write(
        desk.town.pk, key, lambda: _render_tables(desk.town, desk.period, before, search)
    )
    context = {"desk": desk, "before": before, "words": search, **counted}
    return render(request, "desk/numbers/figures.html", context)


def _render_tables(
    town: Township, now: Period, before: Period | None, search: str
) -> dict[str, object]:
    """Return the rendered tables, which are the same for every account."""
    lines = compare_figures(town, now, before, versions=versions([town.pk]))
    if town.is_street:
        lines = [line for line in lines if line.now.value or not line.figure.needs_congress]
    shown = [line for line in lines if matches_search(line, search)]
    tables = (_table(subject, is_open=bool(search)) for subject in by_subject(shown))
    by_code = {line.figure.code: line for line in lines}
    common = [
        AnsweredValue.of(by_code[one.code].now) for one in common_figures() if one.code in by_code
    ]
    return {
        "common": [] if search else common,
        "reply": sentence_to_copy(
            [FigureAnswer("", now, (v,), is_sure=True) for v in common], town
        ),
        "charts": [] if search else usual_charts(town, now, before, lines),
        "tables": mark_safe("".join(tables)),  # noqa: S308 - templates
        "number": len(shown),
        "total": len(lines),
    }


def _table(subject: SubjectComparison, *, is_open: bool) -> str:
    """The table of one subject; only lines whose numbers changed are drawn anew."""
    key = (is_open, subject.name, *map(cache_key, subject.lines))
    lines = (
        render_cached("desk/numbers/line.html", cache_key(line), line=line)
        for line in subject.lines
    )
    return render_cached(
        "desk/numbers/subject.html", key, subject=subject, is_open=is_open, lines=lines
    )


@require_safe
def export_figures(request: HttpRequest) -> FileResponse:
    desk = get_reporting_desk(request)
    lines = compare_figures(desk.town, desk.period, desk.period_last_year)
    return workbooks.workbook_response(
        workbooks.export_all_figures(desk, lines), f"{desk.town}{desk.year}年统计数据"
    )


@require_safe
def list_figure_rows(request: HttpRequest, code: str) -> HttpResponse:
    desk, figure = with_requested_period(get_reporting_desk(request), request.GET), _figure(code)
    towns = Township.objects.filter(pk=desk.town.pk)
    before = desk.period_last_year
    line = compare_figures(desk.town, desk.period, before, [figure])[0]
    page = requested_page(request, line.now.rows, ROWS_A_PAGE)
    shown, leads = counted_by(figure), Leads(towns, desk.period)
    likely = leads.to_likely_rows(line.now)
    context = {
        "desk": desk,
        "line": line,
        "before": before,
        "kind": KIND_LABELS[figure.kind],
        "subject": subject_of(figure),
        "may_confirm": _may_confirm_zero(desk, line) and not (likely or period_query(request.GET)),
        "leads": likely or [*leads.to_missing_values(line.now)],
        "page": page,
        "rows": page_of_rows(figure, towns, desk.period, page.bounds),
        "days": period_query(request.GET),
        "has_days": bool(shown.source.day),
        "parts": [require_figure(part) for part in (figure.numerator, figure.denominator) if part],
    }
    if line.now.basis is Basis.COUNTED:  # otherwise a part without records is unknown, not 0
        context |= {
            "sum": control_sum(figure, line.now, towns, desk.period),
            "months": monthly_breakdown(figure, towns, desk.period),
            "parted": column_breakdowns(figure, towns, desk.period),
        }
    return render(request, "desk/numbers/figure.html", context)


class ZeroForm(forms.Form):
    shown_year = forms.IntegerField()
    withdraw = forms.BooleanField(required=False)


def _may_confirm_zero(desk: Desk, line: FigureComparison) -> bool:
    """Whether the year's count is a zero that is unknown, or that was confirmed before."""
    figure, total, scope = line.figure, line.now, ReportScope(desk.town, desk.period)
    if figure.code not in BY_CODE or figure.kind is Kind.RATE or line.counted.value != 0:
        return False
    return total.basis is not Basis.COUNTED and not total.value and scope.takes_statements


@require_POST
def confirm_zero(request: HttpRequest, code: str) -> HttpResponse:
    """State that there truly was none in the year, or with `withdraw` take that back."""
    desk = get_reporting_desk(request)
    must_write(desk)
    line = compare_figures(desk.town, desk.period, None, [_figure(code)])[0]
    form = ZeroForm(request.POST)
    # The year may have been switched in another tab since the page was shown.
    is_same_year = form.is_valid() and form.cleaned_data["shown_year"] == desk.year
    if is_same_year and _may_confirm_zero(desk, line):
        value = "" if form.cleaned_data["withdraw"] else "0"
        state_facts(scope=ReportScope(desk.town, desk.period), values={code: value}, by=desk.author)
        messages.success(request, "已确认为0。" if value else "已撤销确认。")
    else:
        messages.warning(request, "年度或台账已有变化，这次没有保存，请核对现在的数。")
    return redirect("figure", code)


@require_safe
def export_rows(request: HttpRequest, code: str) -> FileResponse:
    desk, figure = with_requested_period(get_reporting_desk(request), request.GET), _figure(code)
    towns = Township.objects.filter(pk=desk.town.pk)
    counted = compare_figures(desk.town, desk.period, None, [figure])[0].now
    behind = page_of_rows(figure, towns, desk.period, ALL)
    table = workbooks.export_counted_rows(desk, counted, behind)
    return workbooks.workbook_response(table, f"{desk.town}{desk.year}年{figure.name}的依据")


@require_safe
def show_charts(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    topic = BY_SLUG.get(request.GET.get("topic", ""), TOPICS[0])
    before = desk.period_last_year
    context: dict[str, object] = {
        "desk": desk,
        "before": before,
        "topics": TOPICS,
        "topic": topic,
        "charts": compute_charts(topic, desk.town, desk.period, before),
        "door": first_door(desk.town),
    }
    # Without a year in its address, the screen moves on with the reporting year.
    if desk.is_year_chosen and desk.year != year_reported_on(desk.town.pk, timezone.localdate()):
        context["screen_year"] = desk.year
    return render(request, "desk/numbers/charts.html", context)


def _figure(code: str) -> Figure:
    figure = figure_of(code)
    if figure is None:
        raise Http404
    return figure
