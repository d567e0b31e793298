"""The panel that shows how a statistic is counted: definition, rows, filters and alternatives."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.core.places.models import County, Township
from daibiao.core.registers.columns import Column
from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.codes import (
    as_number,
    base_of,
    figure_of,
    filter_columns,
    filtered_code,
    filters_of,
    parts_of,
    require_figure,
)
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.count import FigureResult, count
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.rows import list_counted_rows, recount_rows
from daibiao.figures.series import BreakdownPart, by_part
from daibiao.figures.subperiods import TIME, Stretch
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import listed
from daibiao.papers.reports.drafts.blanks import NAME_FIGURES
from daibiao.papers.reports.drafts.draft import Chip, Draft, PlacedChip
from daibiao.papers.reports.drafts.list_rows import is_of_table
from daibiao.papers.reports.drafts.rounding import says_truly
from daibiao.papers.reports.drafts.sentences import written_spans
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.phrase_meanings import remembered_figures
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import valid_citation
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.models import Report, towns_of
from daibiao.papers.reports.queries import draft_of_report, period_of
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.phrases import phrase_at
from daibiao.papers.reports.totals.count_assessment import confirmed_in, stated_totals
from daibiao.papers.reports.totals.counting import assess_counts, counts_of, totals_of
from daibiao.web.desk.access import Desk, get_reporting_desk
from daibiao.web.desk.figures.evidence import page_of_rows
from daibiao.web.desk.report.access import get_desk_and_report, get_span, parse_number
from daibiao.web.desk.report.citations import citation_context, table_cell_context
from daibiao.web.desk.report.county_scope import town_shares
from daibiao.web.desk.report.inserting import figure_choices
from daibiao.web.desk.report.page import render_part

MAX_COLUMNS = 6
ALWAYS_OFFERED = frozenset({"topic", "area", "event__campaign", "event__industry"})
PREFERRED_KINDS = (Holds.VILLAGE, Holds.HOME, Holds.PERSON, Holds.PERSONS, Holds.UNIT, Holds.CHOICE)

FIRST_ROWS = 5
MAX_ALTERNATIVES = 5
MAX_ROWS_TO_RECOUNT = 5_000


# The filters offered for a figure: its register's columns with their values in the period.


@dataclass(frozen=True)
class PartChoice:
    """One value of a filter on a statistic; `number` is the filtered count, or None for a rate."""

    value: str
    label: str
    number: Number | None
    is_chosen: bool


@dataclass(frozen=True)
class ColumnFilter:
    field: str
    heading: str
    choices: Sequence[PartChoice]


def build_filters(figure: Figure, towns: QuerySet[Township], period: Period) -> list[ColumnFilter]:
    """Return a figure's filters, time, places and people first, without single-valued columns."""
    if len(parts_of(figure.code)) > 1 or AGAINST in figure.code:
        return []  # each of its figures has columns of its own
    figure = require_figure(as_number(figure.code))
    whole = require_figure(base_of(figure.code))
    kinds = [*PREFERRED_KINDS, *Holds]
    columns = sorted(filter_columns(whole), key=lambda c: (c != TIME, kinds.index(c.kind)))
    chosen = [only.column for only in filters_of(figure.code)]
    shown = [
        c
        for n, c in enumerate(columns)
        if n < MAX_COLUMNS or c in chosen or c.field in ALWAYS_OFFERED
    ]
    candidates = ((c, list(_choices(figure, c, towns, period))) for c in shown)
    return [
        ColumnFilter(column.field, column.heading, choices)
        for column, choices in candidates
        if len(choices) > 1 or any(choice.is_chosen for choice in choices)
    ]


def _choices(
    figure: Figure, column: Column, towns: QuerySet[Township], period: Period
) -> Iterator[PartChoice]:
    """Yield the column's values, counted under the filters on the other columns."""
    filters = {only.column.field: only for only in filters_of(figure.code)}
    chosen = filters.pop(column.field, None)
    within = require_figure(
        filtered_code(figure.code, {name: only.value for name, only in filters.items()})
    )
    if column == TIME:
        yield from _time_choices(within, chosen.value if chosen else "", towns, period)
        return
    is_rate = within.kind is Kind.RATE
    sides = map(require_figure, (within.denominator, within.numerator)) if is_rate else [within]
    side = next(side for side in sides if column in filter_columns(side))
    parts = by_part(side, towns, period, column)
    by_value = {_value(column, part): part for part in parts if part.key is not None}
    if chosen and chosen.value not in by_value:
        yield PartChoice(chosen.value, chosen.label, None if is_rate else 0, is_chosen=True)
    for value, part in by_value.items():
        is_chosen = chosen is not None and chosen.value == value
        yield PartChoice(value, part.label, None if is_rate else part.value, is_chosen)


def _time_choices(
    within: Figure, chosen: str, towns: QuerySet[Township], period: Period
) -> Iterator[PartChoice]:
    """Yield a filter choice for each part of the period that has rows, and for the chosen one."""
    codes = {
        value: filtered_code(within.code, _filters_with_time(within, value))
        for value in Stretch.values
    }
    counted = count(towns, period, [require_figure(code) for code in codes.values()])
    for value, code in codes.items():
        part = counted[code]
        if part.rows or value == chosen:
            number = part.value if isinstance(part.value, int | Decimal) else None
            shown = None if within.kind is Kind.RATE else number
            yield PartChoice(value, str(Stretch(value).label), shown, value == chosen)


def _filters_with_time(within: Figure, stretch: str) -> dict[str, str]:
    return {only.column.field: only.value for only in filters_of(within.code)} | {
        TIME.field: stretch
    }


def _value(column: Column, part: BreakdownPart) -> str:
    return str(part.key) if column.kind is Holds.CHOICE else part.label


# The evidence panel.


@dataclass(frozen=True)
class MonthBar:
    name: str
    value: object
    share: int
    is_now: bool = False


@require_safe
def show_evidence(request: HttpRequest, code: str) -> HttpResponse:
    """Show how a statistic is counted, for the report's period or else the desk's.

    htmx gets only the side panel. With `?rows` only the first counted rows are shown, for a
    suggested value that is not in the text yet.
    """
    desk, report = _desk_and_optional_report(request)
    if report and (citation := valid_citation(code)):
        return _render_citation(request, desk, report, citation)
    if report and is_of_table(code):
        return render_part(request, "citation", table_cell_context(desk, report, code))
    figure = figure_of(code)
    if figure is None:
        raise Http404
    period = period_of(report) if report else _requested_period(request, desk)
    place = report.place if report else desk.town
    towns = towns_of(place)
    counts = counts_of(place, period, [figure])
    totals = assess_counts(counts, place, period)
    counted = counts[code]
    town_values = list(town_shares(report, figure)) if report else []
    context: dict[str, object] = {
        "desk": desk,
        "report": report,
        "period": period,
        "counted": counted,
        "total": totals[code],
        "only": filters_of(code),
        "by_town": town_values,
        "rows": [] if town_values else page_of_rows(figure, towns, period, slice(0, FIRST_ROWS)),
        "more": max(0, counted.rows - FIRST_ROWS),
    }
    if report and "rows" in request.GET:
        return render_part(request, "evidence_rows", context | {"is_brief": True})
    context |= {
        "sums": None if town_values else _recount(figure, counted, towns, period),
        "bars": _comparison_bars(figure, totals[code], place, period),
        "parts": [require_figure(part) for part in (figure.numerator, figure.denominator) if part],
        "sign": figure.from_two.sign if figure.from_two else "÷",
        "back": reverse("report-page", args=[report.pk]) if report else reverse("figures"),
    }
    if report:
        context |= _chip_context(request, desk, report, confirmed_in(totals).get(code, counted))
    if code in confirmed_in(totals):
        context["stated"] = next((s for s in stated_totals(towns, period) if s.code == code), None)
    if report:
        return render_part(request, "evidence_part", context)
    is_htmx = "HX-Request" in request.headers
    name = "desk/report/evidence_part.html" if is_htmx else "desk/report/evidence.html"
    return render(request, name, context)


def _render_citation(
    request: HttpRequest, desk: Desk, report: Report, citation: Citation
) -> HttpResponse:
    placed = _clicked_chip(request, draft_of_report(report), citation.code)
    context = {
        "desk": desk,
        "report": report,
        "placed": placed,
        "written": placed and placed.chip.text,
        "may_write": report.is_written_by(desk.author),
    }
    return render_part(
        request,
        "citation",
        context | citation_context(citation, recent_facts(ReportScope.of_report(report))),
    )


def _desk_and_optional_report(request: HttpRequest) -> tuple[Desk, Report | None]:
    key = parse_number(request.GET.get("report", ""))
    return get_desk_and_report(request, key) if key >= 0 else (get_reporting_desk(request), None)


def _requested_period(request: HttpRequest, desk: Desk) -> Period:
    """Return the period named by `?span=`, by default the desk's."""
    span_key = request.GET.get("span", "")
    return get_span(desk, span_key).period if span_key else desk.period


def _recount(
    figure: Figure, counted: FigureResult, towns: QuerySet[Township], period: Period
) -> tuple[bool, Number] | None:
    """Return (matches, total) from adding up the rows; None for names or too many rows."""
    if figure.kind is Kind.NAME or counted.rows > MAX_ROWS_TO_RECOUNT:
        return None
    total = recount_rows(figure, list_counted_rows(figure, towns, period))
    return total == counted.of_rows, total


def _comparison_bars(
    figure: Figure, counted: FigureResult, place: Township | County, period: Period
) -> list[MonthBar]:
    """Return bars for this period, a year earlier and all of last year; [] without past rows."""
    if figure.kind is Kind.NAME or AGAINST in figure.code:
        return []
    year = period.first.year - 1
    same = totals_of(place, period.a_year_earlier, [figure])[figure.code]
    whole = totals_of(place, Period.year(year), [figure])[figure.code]
    if not same.rows and not whole.rows:
        return []
    shown = [("今年至今", counted), ("去年同期", same)]
    if figure.kind is not Kind.STOCK:
        shown.append(("去年全年", whole))
    largest = max(float(_numeric_value(c)) for _, c in shown) or 1.0
    return [
        MonthBar(name, c.value, round(100 * float(_numeric_value(c)) / largest), c is counted)
        for name, c in shown
    ]


def _numeric_value(counted: FigureResult) -> Number:
    return 0 if counted.value is None or isinstance(counted.value, str | list) else counted.value


def _chip_context(
    request: HttpRequest, desk: Desk, report: Report, counted: FigureResult
) -> dict[str, object]:
    """Return the context for a clicked live number: its filters and alternative statistics."""
    draft, town = draft_of_report(report), report.township
    figure = counted.figure
    placed, period = _clicked_chip(request, draft, figure.code), period_of(report)
    may_write = report.is_written_by(desk.author)
    context: dict[str, object] = {"placed": placed, "may_write": may_write}
    if placed is None or figure.code in NAME_FIGURES:
        return context
    # A sentence written from the records was not read, so there is no reading to show.
    is_written = any(start <= placed.start < end for start, end in written_spans(draft))
    binding = (
        None if is_written else _binding_at(draft.text, placed.start, ReportScope.of_report(report))
    )
    context["is_old"] = not placed.chip.per and not says_truly(
        placed.chip.text, Chip(figure.code, listed(counted))
    )
    if not may_write:
        return context
    context["narrows"] = build_filters(figure, report.towns, period)
    if figure.kind is Kind.NAME:
        return context
    remembered = (
        remembered_figures(town).get(phrase_at(draft.text, placed.start), {}) if town else {}
    )
    counts = totals_of(report.place, period, _alternative_figures(binding, figure.code, remembered))
    return context | {
        "others": [(c, remembered.get(code)) for code, c in counts.items() if c.value is not None],
        "choices": figure_choices(),
    }


def _binding_at(text: str, start: int, scope: ReportScope) -> NumberBinding | None:
    bindings = name_figures(text, town_setting(scope, recent_facts(scope).town_names, text))
    return next((b for b in bindings if b.slot.start <= start < b.slot.end), None)


def _clicked_chip(request: HttpRequest, draft: Draft, code: str) -> PlacedChip | None:
    """Return the live value at offset `?start=`, or at index `?n=` while editing; else None."""
    start, nth = parse_number(request.GET.get("start", "")), parse_number(request.GET.get("n", ""))
    candidates = (p for n, p in enumerate(draft.chips) if p.start == start or n == nth)
    return next((p for p in candidates if p.chip.code == code), None)


def _alternative_figures(
    binding: NumberBinding | None, code: str, remembered: Iterable[str]
) -> list[Figure]:
    """Return the statistics that could replace the one with this `code`, the likeliest first.

    Those without filters of their own get the filters of `code`.
    """
    offers = binding.codes if binding else ()
    filters = {part.column.field: part.value for part in filters_of(code)}
    codes = [
        *remembered,
        *(c if is_query(c) or "@" in c or "+" in c else filtered_code(c, filters) for c in offers),
    ]
    figures = (require_figure(c) for c in dict.fromkeys(codes) if c != code)
    return [figure for figure in figures if figure.kind is not Kind.NAME][:MAX_ALTERNATIVES]
