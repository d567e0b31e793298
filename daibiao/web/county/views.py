"""The figures of a county's townships side by side, and one figure over all of them."""

from __future__ import annotations

from io import BytesIO
from urllib.parse import urlencode

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.figure import Kind
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.lib.sheets.table import write
from daibiao.rollup.behind import behind
from daibiao.rollup.escalated import held_by, with_status
from daibiao.rollup.reported import Reported, reported
from daibiao.rollup.table import table_of
from daibiao.web.county.access import CountyOffice, county_of
from daibiao.web.county.groups import GROUPS, NUMBERS, group_of
from daibiao.web.county.sheet import sheet_of
from daibiao.web.subjects import KIND_WORDS, subject_of

MAX_TABLE_COLUMNS = 12  # as many figures as fit a desktop window or an A4 sheet
MONTHS_PER_YEAR = 12
MAX_HELD = 3
WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@require_safe
def towns(request: HttpRequest) -> HttpResponse:
    office = county_of(request)
    group = group_of(request.GET.get("of", ""))
    table = table_of(office.townships, office.period, group.figures, _offline_reports(office))
    context = {
        "here": office,
        "held": with_status(held_by(office.county)[:MAX_HELD]),
        "held_count": held_by(office.county).count(),
        "groups": GROUPS,
        "group": group,
        "tables": table.split(MAX_TABLE_COLUMNS),
        "days": _period_query(office),
    }
    return render(request, "county/towns.html", context)


@require_safe
def export(request: HttpRequest) -> FileResponse:
    """Download all numeric figures, whichever group is on screen."""
    office = county_of(request)
    table = table_of(office.townships, office.period, NUMBERS, _offline_reports(office))
    workbook = BytesIO(write(sheet_of(office.county, office.period, table)))
    name = f"{office.county}{office.year}年各乡镇数字.xlsx"
    return FileResponse(workbook, as_attachment=True, filename=name, content_type=WORKBOOK)


@require_safe
def figure(request: HttpRequest, code: str) -> HttpResponse:
    """What one figure counts, and every township's value beside that of a year before."""
    office, shown = county_of(request), BY_CODE.get(code)
    if shown is None or shown.kind is Kind.NAME:
        raise Http404
    before = Period(
        *(months_after(day, -MONTHS_PER_YEAR) for day in (office.period.first, office.period.last))
    )
    now, last = (
        table_of(office.townships, days, [shown], reported(office.county, days))
        for days in (office.period, before)
    )
    context = {
        "here": office,
        "figure": shown,
        "kind": KIND_WORDS[shown.kind],
        "subject": subject_of(shown),
        "parts": [BY_CODE[part] for part in (shown.numerator, shown.denominator) if part],
        "rows": list(zip(now.column(code), last.column(code), strict=True)),
        "total": now.totals[0],
        "total_before": last.totals[0],
        "before": before,
        "days": _period_query(office),
    }
    return render(request, "county/figure.html", context)


@require_safe
def missing(request: HttpRequest) -> HttpResponse:
    """Show each township's overdue items and empty registers."""
    office = county_of(request)
    rows, late = behind(office.townships, office.period, _offline_reports(office))
    heads = [(total, subject_of(total.figure)) for total in late]
    context = {"here": office, "rows": rows, "late": heads, "days": _period_query(office)}
    return render(request, "county/overdue.html", context)


def _offline_reports(office: CountyOffice) -> dict[int, Reported]:
    """Return what offline townships reported for the period."""
    return reported(office.county, office.period)


def _period_query(office: CountyOffice) -> str:
    """Return the query string that makes a township's page count the same period."""
    return urlencode(
        {"year": office.year, "from": office.period.first, "until": office.period.last}
    )
