"""五年工作回顾: the figures of a whole five-year term, broken down by year."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal

from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.core.people.models import Term
from daibiao.core.people.term_change import term_to_review, terms_until
from daibiao.core.places.models import Township
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.certainty import PARTLY_RECORDED, assess, gaps_of_sum
from daibiao.figures.count import FigureResult, count_periods, sum_values
from daibiao.figures.figure import Kind
from daibiao.figures.series import parts_add_up
from daibiao.lib.periods import HALF_A_YEAR, Period
from daibiao.lib.sheets.table import Cell, CellFormat, SheetColumn, SheetRow, SheetTable
from daibiao.papers.reports.totals.count_assessment import as_totals
from daibiao.papers.reports.values import as_cell
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.figures.workbooks import workbook_response
from daibiao.web.figure_subjects import SUBJECTS, subject_of

SHOWN_KINDS = (Kind.FLOW, Kind.RATE)


@dataclass(frozen=True)
class FigureLine:
    """`adds_up` is False if an item counts in several years, or changed after a year's end."""

    whole: FigureResult
    years: tuple[FigureResult, ...]

    @property
    def adds_up(self) -> bool:
        if self.whole.figure.kind is not Kind.FLOW or not parts_add_up(self.whole.figure):
            return False
        numbers = [
            counted.value for counted in self.years if isinstance(counted.value, int | Decimal)
        ]
        return sum(map(Decimal, numbers)) == self.whole.value


def years_in(period: Period) -> list[Period]:
    """The calendar years of a term: together they are the whole of it, without gap or overlap."""
    years = []
    first = period.first
    while first <= period.last:
        last = min(period.last, date(first.year, 12, 31))
        years.append(Period(first, last))
        first = last + timedelta(days=1)
    return years


def count_term(town: Township, period: Period) -> list[FigureLine]:
    """Count the term and its years. Rates come from the term's sums, not from yearly rates."""
    figures = [figure for figure in FIGURES if figure.kind in SHOWN_KINDS]
    towns = Township.objects.filter(pk=town.pk)
    periods = years_in(period)
    whole, *years = count_periods(towns, [period, *periods], figures)
    totals = [as_totals(year, town, days) for year, days in zip(years, periods, strict=True)]
    lines = (
        _with_totals(
            FigureLine(counted, tuple(year[code] for year in years)),
            tuple(year[code] for year in totals),
            periods,
        )
        for code, counted in whole.items()
    )
    return [line for line in lines if line.whole.rows or line.whole.value]


def _with_totals(
    counted: FigureLine, years: tuple[FigureResult, ...], periods: Sequence[Period]
) -> FigureLine:
    """Put in what is known of each year; the term is a lower bound if one of them is not known.

    The few weeks with which a term begins or ends may well have no records.
    """
    whole = counted.whole
    expected = [
        year
        for year, days in zip(years, periods, strict=True)
        if not year.is_unrecorded or days.last - days.first > HALF_A_YEAR
    ]
    gaps = gaps_of_sum(expected)
    is_confirmed = any(year.basis is Basis.CONFIRMED for year in years)
    if not gaps and not is_confirmed:
        return FigureLine(whole, years)
    if whole.figure.kind is not Kind.RATE and counted.adds_up:
        value = sum_values(year.value for year in years)
    else:
        value, gaps = max(sum_values([one.value]) for one in (whole, *years)), (PARTLY_RECORDED,)
    return FigureLine(assess(replace(whole, value=value, gaps=gaps)), years)


@dataclass(frozen=True)
class TermSelection:
    desk: Desk
    terms: Sequence[tuple[Term, Period]]
    term: Term | None = None
    period: Period | None = None


def _select_term(request: HttpRequest) -> TermSelection:
    """Select the term numbered by `?term=`, by default the one that a draft would review."""
    desk = get_desk(request)
    today = timezone.localdate()
    terms = terms_until(desk.town, today)
    matching = [pair for pair in terms if str(pair[0].number) == request.GET.get("term", "")]
    if not terms:
        return TermSelection(desk, terms)
    chosen = matching[0] if matching else term_to_review(terms, today.year) or terms[0]
    return TermSelection(desk, terms, *chosen)


@require_safe
def show_term_review(request: HttpRequest) -> HttpResponse:
    selection = _select_term(request)
    lines = count_term(selection.desk.town, selection.period) if selection.period else []
    by_subject = [
        (name, icon, [line for line in lines if subject_of(line.whole.figure) == name])
        for name, icon, _ in SUBJECTS
    ]
    context = {
        "desk": selection.desk,
        "terms": [term for term, _ in selection.terms],
        "term": selection.term,
        "period": selection.period,
        "years": [year.last.year for year in years_in(selection.period)]
        if selection.period
        else [],
        "subjects": [subject for subject in by_subject if subject[2]],
    }
    return render(request, "desk/numbers/term.html", context)


@require_safe
def export_term_review(request: HttpRequest) -> HttpResponse | FileResponse:
    selection = _select_term(request)
    if selection.period is None:
        return show_term_review(request)
    heads = [f"{year.last.year}年" for year in years_in(selection.period)]
    columns = (
        SheetColumn(heading="内容", width=18),
        SheetColumn(heading="名称", width=28),
        SheetColumn(heading="单位", width=8),
        SheetColumn(heading="全届", cell_format=CellFormat.NUMBER),
        *(SheetColumn(heading=head, cell_format=CellFormat.NUMBER) for head in heads),
    )
    rows = [
        SheetRow(
            cells=[
                subject_of(line.whole.figure),
                line.whole.figure.name,
                line.whole.figure.unit,
                *(_cell(counted) for counted in (line.whole, *line.years)),
            ]
        )
        for line in count_term(selection.desk.town, selection.period)
    ]
    name = f"{selection.desk.town}{selection.term}工作回顾"
    return workbook_response(SheetTable(tab="全届", title=name, columns=columns, rows=rows), name)


def _cell(counted: FigureResult) -> Cell:
    return as_cell(counted.value, counted.basis)
