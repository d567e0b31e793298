"""The county's figures beside its sheet: the export, one figure, and what is missing."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from io import BytesIO
from typing import Any
from urllib.parse import urlencode

from django.db.models import Q
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.core.places.models import County, FigureSource, Township, TownshipKind
from daibiao.county.county_sheet import CountySheet, build_county_sheet
from daibiao.county.county_table import CountyFigures, TownCell, build_county_table
from daibiao.county.escalated_opinions import held_by, with_status
from daibiao.county.given_values import load_given
from daibiao.county.overdue import find_backlogs
from daibiao.county.queries import tables_to_review
from daibiao.county.sheet_items import SheetItem, item_of_key
from daibiao.county.shortfalls import Minimum, find_shortfalls
from daibiao.county.submitted_figures import (
    find_files_left_out,
    load_submitted_figures,
)
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import require_figure
from daibiao.figures.figure import Figure, Kind
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.lib.sheets.table import Cell, CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.papers.binder.queries import checklists_for, items_in_force
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.values import as_cell
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.queries import CALLED
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.county.workbooks import NOT_APPLICABLE, NOT_REPORTED
from daibiao.web.figure_subjects import KIND_LABELS, SUBJECTS, subject_of
from daibiao.web.formatting import format_chinese_day

MAIN = (
    "deputies.persons",
    "homes.built",
    "homes.accepted",
    "reception.visitors",
    "opinions.received",
    "opinions.concluded",
    "suggestions.received",
    "suggestions.replied",
    "training.sessions",
    "visits.household_visits",
    "disputes.found",
    "disputes.settled",
)

ELECTION = ("voters", "took_part", "turnout", "seats", "elected", "women", "grassroots")

MAX_TABLE_COLUMNS = 12  # as many figures as fit a desktop window or an A4 sheet
MONTHS_PER_YEAR = 12
MAX_HELD = 3
WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


# The groups of figures shown together: the main ones, then one group per subject.


@dataclass(frozen=True)
class FigureGroup:
    slug: str
    name: str
    figures: Sequence[Figure]


NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]
GROUPS = (
    FigureGroup("main", f"主要{len(MAIN)}项", [BY_CODE[code] for code in MAIN]),
    FigureGroup("election", "换届选举", [BY_CODE[f"elections.{name}"] for name in ELECTION]),
    *(
        FigureGroup(prefixes[0], name, [figure for figure in NUMBERS if subject_of(figure) == name])
        for name, _, prefixes in SUBJECTS
    ),
)


def find_group(slug: str) -> FigureGroup:
    """Return the group with this slug, by default the main figures."""
    return next((group for group in GROUPS if group.slug == slug), GROUPS[0])


# The county's table as a workbook: a line for each figure, a column for each township.


def build_sheet(county: County, period: Period, table: CountyFigures) -> SheetTable:
    """Build the sheet, townships in official order; unreported values read 未报, never 0."""
    days = f"{format_chinese_day(period.first)}—{format_chinese_day(period.last)}"
    return SheetTable(
        tab="各乡镇数字",
        title=f"{county}{period.last.year}年各乡镇人大工作数字",
        lines=(f"{days}；由各乡镇台账逐条统计；{NOT_REPORTED}：这本台账期内没有登记，或总数不详",),
        columns=(
            SheetColumn(heading="内容", width=14),
            SheetColumn(heading="名称", width=24),
            SheetColumn(heading="单位", width=6),
            *(
                SheetColumn(heading=str(town), cell_format=CellFormat.NUMBER, width=9)
                for town, _ in table.rows
            ),
            SheetColumn(heading="全县", cell_format=CellFormat.NUMBER, width=10),
            SheetColumn(heading="已报乡镇", cell_format=CellFormat.NUMBER, width=8),
            SheetColumn(heading="怎么数", width=48),
        ),
        rows=_lines(table),
    )


def _lines(table: CountyFigures) -> Iterator[SheetRow]:
    for at, figure in enumerate(table.figures):
        town_cells = [_town_cell(cells[at]) for _, cells in table.rows]
        total = table.totals[at]
        whole = as_cell(total.value, total.basis) if total.towns else NOT_REPORTED
        names = (subject_of(figure), figure.name, figure.unit)
        yield SheetRow(cells=(*names, *town_cells, whole, total.towns, figure.counts))


def _town_cell(cell: TownCell) -> Cell:
    if not cell.applies:
        return NOT_APPLICABLE
    return as_cell(cell.value, cell.counted.basis) if cell.is_reported else NOT_REPORTED


# Comparison pages: all townships side by side, and one figure across them.


def _signed_reports(office: CountyContext) -> list[tuple[Township, list[Edition]]]:
    """Return each town with the latest edition of its signed reports on the year; one query."""
    editions = Edition.objects.filter(
        report__township__in=office.townships, report__year=office.year, report__book=""
    )
    rows = editions.select_related("report").only("name", "number", "signed_at", "report__township")
    latest = {edition.report_id: edition for edition in rows.order_by("report", "number")}
    return [
        (town, [one for one in latest.values() if one.report.township_id == town.pk])
        for town in office.towns_here
    ]


def _session_days(office: CountyContext) -> list[tuple[Township, list[Event]]]:
    """Return each town with its sessions from the chosen year on, held or planned; one query."""
    sessions = Event.objects.filter(
        township__in=office.townships,
        kind=EventKind.SESSION,
        standing__in=CALLED,
        held_on__year__gte=office.year,
    )
    return [
        (town, [session for session in sessions if session.township_id == town.pk])
        for town in office.towns_here
        if town.kind != TownshipKind.STREET
    ]


def home_context(office: CountyContext) -> dict[str, Any]:
    """Return what the county's first page shows beside the sheet."""
    return {
        "held": with_status(held_by(office.county)[:MAX_HELD]),
        "held_count": held_by(office.county).count(),
        "to_review": tables_to_review(office.county),
        "signed": _signed_reports(office),
        "sessions": _session_days(office),
    }


@require_safe
def export_figures(request: HttpRequest) -> FileResponse:
    """Download all numeric figures and the county's own items, whichever are on screen."""
    office = get_county_context(request)
    given = load_given(office.county, office.period)
    table = build_county_table(office.townships, office.period, NUMBERS, given.files, given.totals)
    sheet = build_sheet(office.county, office.period, table)
    rows: list[SheetRow] = []
    if own_items := [item for item in given.items if item.figure is None]:
        rows += _own_lines(build_county_sheet(office.townships, office.period, own_items, given))
    left_out = map(str, find_files_left_out(office.county, office.year, given.towns_with_files))
    stating = (town.name for town in office.towns if any(t == town.pk for t, _ in given.stated))
    stated = [f"{names}有县里手填的数"] if (names := "、".join(stating)) else []
    lines = (*sheet.lines, *stated, *left_out)
    workbook = BytesIO(write(replace(sheet, lines=lines, rows=[*sheet.rows, *rows])))
    name = f"{office.county}{office.year}年各乡镇数字.xlsx"
    return FileResponse(workbook, as_attachment=True, filename=name, content_type=WORKBOOK)


def _own_lines(sheet: CountySheet) -> Iterator[SheetRow]:
    for at, total in enumerate(sheet.totals):
        item, cells = total.item, [own[at] for _, own in sheet.rows]
        values = [_as_number(cell.text or NOT_REPORTED, item) for cell in cells]
        reporting = sum(bool(cell.text) for cell in cells)
        names = ("县里的项目", item.name, item.unit)
        yield SheetRow(cells=(*names, *values, _as_number(total.text, item), reporting, ""))


def _as_number(text: str, item: SheetItem) -> Cell:
    number = item.number_in(text) if item.adds_up else None
    return text if number is None else number


@require_safe
def show_figure(request: HttpRequest, code: str) -> HttpResponse:
    """What one figure counts, and every township's value beside that of a year before."""
    office, item = get_county_context(request), item_of_key(code)
    if item is None or (shown := item.figure) is None:
        raise Http404
    before = Period(
        *(months_after(day, -MONTHS_PER_YEAR) for day in (office.period.first, office.period.last))
    )
    given = {days: load_given(office.county, days) for days in (office.period, before)}
    now, last = (
        build_county_table(office.townships, days, [shown], told.files, told.totals)
        for days, told in given.items()
    )
    context = {
        "here": office,
        "figure": shown,
        "kind": KIND_LABELS[shown.kind],
        "subject": subject_of(shown),
        "parts": [require_figure(part) for part in (shown.numerator, shown.denominator) if part],
        "rows": list(zip(now.column(code), last.column(code), strict=True)),
        "total": now.totals[0],
        "total_before": last.totals[0],
        "before": before,
        "days": period_query(office),
    }
    return render(request, "county/figure.html", context)


@require_safe
def list_missing_data(request: HttpRequest) -> HttpResponse:
    """Show each township's shortfalls, overdue items and empty registers."""
    office = get_county_context(request)
    files = load_submitted_figures(office.county, office.period)
    known = office.townships.filter(Q(figure_source=FigureSource.HERE) | Q(pk__in=files))
    rows, late = find_backlogs(known, office.period, files)
    heads = [(total, subject_of(total.figure)) for total in late]
    context = {"here": office, "rows": rows, "late": heads, "days": period_query(office)}
    context["shortfalls"] = _shortfalls(office)
    return render(request, "county/overdue.html", context)


def _shortfalls(office: CountyContext) -> list[tuple[Township, list[str]]]:
    """The rules are of a year, so they are held against the year whatever period is shown."""
    county, year = office.county, office.spans[0].period
    checklists = checklists_for(county)
    minimums = [
        Minimum(item.heading, item.least, item.unit, item.proofs)
        for item in (items_in_force(checklists, county) if checklists else ())
        if item.least and item.proofs and all(proof in BY_SLUG for proof in item.proofs)
    ]
    found = find_shortfalls(office.townships, year, load_given(county, year), minimums)
    return [(town, found[town.pk]) for town in office.towns if found[town.pk]]


def period_query(office: CountyContext) -> str:
    """Return the query string that makes a township's page count the same period."""
    return urlencode(
        {"year": office.year, "from": office.period.first, "until": office.period.last}
    )
