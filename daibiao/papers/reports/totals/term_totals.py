"""Complete a total over several years: add the typed-in years, and name the missing ones.

Most offices have ledgers for the last year or two of a term. A year without a row was not
recorded, so it is no 0. The clerk types that year's total once, from that year's report.
"""

from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from django.db.models import QuerySet
from django.db.models.functions import ExtractYear

from daibiao.core.places.models import Township
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.figures.codes import figure_of, filters_of, require_figure, without_this_year
from daibiao.figures.count import FigureResult, count_each, rate, sum_values
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Aggregation, Number, normalize_number
from daibiao.figures.needs import Cause, Gap
from daibiao.figures.register_queries.query import is_query, may_count_in
from daibiao.figures.source import Source
from daibiao.figures.subperiods import TIME, reaches_into
from daibiao.lib.date_text import format_years
from daibiao.lib.periods import HALF_A_YEAR, Period
from daibiao.papers.reports.models import StatedFact

# The code of the statement that the registers have all that happened in a few weeks of a term.
NOTHING_ELSE = "days.complete"


@dataclass(frozen=True)
class YearOfTotal:
    """One year of a multi-year total that is missing, or that the clerk typed in (`stated`)."""

    days: Period
    stated: Number | None = None

    @property
    def year(self) -> int:
        return self.days.first.year


def years_in(period: Period) -> list[Period]:
    """Return the part of each calendar year that lies in the period."""
    return [
        Period(max(period.first, date(year, 1, 1)), min(period.last, date(year, 12, 31)))
        for year in range(period.first.year, period.last.year + 1)
    ]


def statement_of(town: int, code: str, days: Period) -> StatedFact:
    """Return an unsaved `StatedFact` to hold a statistic's typed total for days of one year.

    Days that cover most of a year count as the year, whose report gives the number. For a built-in
    statistic the row is then that year's typed total, which the year's papers and pages use too.
    """
    year = Period.year(days.first.year)
    days = year if days.is_about_as_long_as(year) else days
    statement = StatedFact(township_id=town, year=days.first.year, code=code)
    if days != year or code not in BY_CODE:
        statement.first, statement.last = days.first, days.last
    return statement


def adds_up_by_year(figure: Figure) -> bool:
    """Whether a figure's yearly totals can be summed; point-in-time and distinct counts cannot."""
    return figure.kind is Kind.FLOW and figure.measure.how is not Aggregation.DISTINCT


class TermTotals:
    """Completes totals over several years with typed-in years, and finds the missing years."""

    def __init__(self, towns: QuerySet[Township], period: Period) -> None:
        self._towns, self._period, self._years = towns, period, years_in(period)
        self._recorded: dict[Source, set[tuple[int, int]]] = {}
        self._counts: dict[tuple[str, Period], dict[int, Number]] = {}

    def total(self, town: int, counted: FigureResult) -> FigureResult:
        """Return a multi-year total with typed-in years added and missing years noted as a gap."""
        figure = counted.figure
        is_rate = figure.kind is Kind.RATE
        codes = (figure.numerator, figure.denominator) if is_rate else (figure.code,)
        parts = [*map(require_figure, codes)] if is_rate else [figure]
        years = [year for part in parts for year in self.years_of(town, part)]
        if not years:
            return assess(counted)
        missing = sorted({year.year for year in years if year.stated is None})
        stated = sorted({year.year for year in years if year.stated is not None})
        dated = {source for part in parts for source in _dated_sources(part)}
        gaps = tuple(
            gap
            for gap in counted.gaps
            if gap.cause is not Cause.NO_RECORDS or gap.source not in dated
        )
        if missing and not (stated or counted.rows) and gaps != counted.gaps:
            gaps = counted.gaps  # the register is not kept at all
        if missing:
            gaps = (Gap(Cause.MISSING_YEARS, f"{format_years(missing)}没有台账"), *gaps)
        added = [self._added(town, part) for part in parts]
        whole = replace(_with_added(counted, added), gaps=gaps, stated_years=tuple(stated))
        return replace(whole, basis=Basis.CONFIRMED) if stated and not gaps else assess(whole)

    def years_of(self, town: int, figure: Figure) -> list[YearOfTotal]:
        """Return the years that the registers do not give in full, the earliest first."""
        is_of_one_year = without_this_year(figure.code) != figure.code
        sources = [] if is_of_one_year else _dated_sources(figure)
        years = []
        for days in self._years if sources else ():
            if not (may_count_in(figure.code, days) and _reaches_into(figure, days)):
                continue
            stated = self._stated(town, figure, days)
            if stated is not None or not all(
                self._is_kept(town, source, days) for source in sources
            ):
                years.append(YearOfTotal(days, stated))
        return years

    def _added(self, town: int, figure: Figure) -> Number:
        """Return by how much the typed-in totals of single years exceed the counts of records."""
        return sum_values(
            Decimal(year.stated) - Decimal(self._count(town, figure, year.days))
            for year in self.years_of(town, figure)
            if year.stated is not None
        )

    def _stated(self, town: int, figure: Figure, days: Period) -> Number | None:
        wanted = statement_of(town, figure.code, days)
        value = self._statements.get((town, figure.code, wanted.year, wanted.first, wanted.last))
        if value is None or not adds_up_by_year(figure):
            return None
        is_overtaken = not value and self._count(town, figure, days)  # a 0 holds until a row comes
        return None if is_overtaken else value

    def _is_kept(self, town: int, source: Source, days: Period) -> bool:
        """Whether a register was kept in that year; a short final period may just have no rows."""
        if source not in self._recorded:
            rows = source.rows(self._towns, self._period).order_by()
            by_year = rows.values_list(source.township, ExtractYear(source.day))
            self._recorded[source] = {*by_year.distinct()}
        year = days.first.year
        is_short_end = days.last == self._period.last and days.last - days.first < HALF_A_YEAR
        has_rows = any(
            (town, near_year) in self._recorded[source] for near_year in {year, year - is_short_end}
        )
        has_rows = has_rows or (town, days.first, days.last) in self._complete_days
        return has_rows and not self._has_fewer_rows_than_stated(town, source, days)

    @cached_property
    def _complete_days(self) -> set[tuple[int, date | None, date | None]]:
        stated = StatedFact.objects.filter(township__in=self._towns, code=NOTHING_ELSE)
        return {*stated.values_list("township", "first", "last")}

    def _has_fewer_rows_than_stated(self, town: int, source: Source, days: Period) -> bool:
        codes = {code for _, code, year, *_ in self._statements if year == days.first.year}
        figures = (figure for figure in map(require_figure, codes) if figure.source is source)
        return any(
            (self._stated(town, figure, days) or 0) > self._count(town, figure, days)
            for figure in figures
        )

    def _count(self, town: int, figure: Figure, days: Period) -> Number:
        if (figure.code, days) not in self._counts:
            each = count_each(self._towns, days, [figure])
            self._counts[figure.code, days] = {
                key: sum_values([counts[figure.code].value]) for key, counts in each.items()
            }
        return self._counts[figure.code, days][town]

    @cached_property
    def _statements(self) -> dict[tuple[int, str, int, date | None, date | None], Number]:
        years = self._period.first.year, self._period.last.year
        stated = StatedFact.objects.filter(
            township__in=self._towns, year__range=years, is_half_year=False
        )
        return {
            (fact.township_id, fact.code, fact.year, fact.first, fact.last): normalize_number(
                Decimal(fact.value)
            )
            for fact in stated
            if figure_of(fact.code)
        }


def _reaches_into(figure: Figure, days: Period) -> bool:
    """Whether a figure's time filter, such as "since last year", includes any of these days."""
    filters = () if is_query(figure.code) else filters_of(figure.code)
    return all(reaches_into(one.value, days) for one in filters if one.column == TIME)


def _dated_sources(figure: Figure) -> list[Source]:
    """Return a figure's sources that must have rows in every year; none for elections."""
    if figure.kind is not Kind.FLOW or figure.without_rows:
        return []
    gaps = (need.gap for need in figure.needs.required if need.gap.cause is Cause.NO_RECORDS)
    sources = dict.fromkeys(gap.source for gap in gaps)
    return [
        source
        for source in sources
        if source and source.register and source.register.day and source.day
    ]


def _with_added(counted: FigureResult, added: list[Number]) -> FigureResult:
    if not any(added) and counted.value is not None:
        return counted
    figure = counted.figure
    if figure.kind is not Kind.RATE:
        return replace(counted, value=sum_values([counted.value, *added]))
    above = sum_values([counted.numerator, added[0]])
    below = sum_values([counted.denominator, added[1]])
    compute = figure.from_two.compute if figure.from_two else rate
    return replace(counted, value=compute(above, below), numerator=above, denominator=below)
