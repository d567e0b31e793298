"""Turn counts into what is known of the totals: confirmed, at least so many, or unknown.

Pages, workbooks, county forms, the command, the API and the county all take their totals here.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from django.db.models import QuerySet
from django.utils import timezone

from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import Counts, FigureResult, count_each, sum_values
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number, normalize_number
from daibiao.figures.source import Source, register_source
from daibiao.figures.written_up import WrittenUp, written_up_by_town
from daibiao.lib.periods import Period
from daibiao.places.models import ReportYear, Township
from daibiao.reports.models import StatedFact
from daibiao.reports.periods import first_half


class KnownTotals:
    """What some towns know beyond their counts of a period. The queries do not grow with towns."""

    def __init__(self, towns: QuerySet[Township], period: Period) -> None:
        self._towns, self._period = towns, period
        self._written_up = written_up_by_town(towns, period)
        self._confirmed: dict[tuple[int, str], Number] = {}
        self._short_sources: set[tuple[int, Source]] = set()
        self._towns_by_register: dict[str, set[int]] = {}
        if stated := [*stated_totals(towns, period)]:
            counts = count_each(towns, period, [BY_CODE[fact.code] for fact in stated])
            for fact in stated:
                self._add_statement(fact, counts[fact.township_id][fact.code])

    @property
    def affected_towns(self) -> set[int]:
        """The keys of the towns whose totals may differ from their counts."""
        return {*self._written_up, *(town for town, _ in self._confirmed)}

    def of_town(self, town: int, counts: Counts) -> Counts:
        """Return the town's counts with the value and the basis of each total."""
        if town not in self.affected_towns:
            return counts
        return {code: self._total(town, counted) for code, counted in counts.items()}

    def _add_statement(self, fact: StatedFact, counted: FigureResult) -> None:
        town, figure = fact.township_id, counted.figure
        stated, recorded = normalize_number(Decimal(fact.value)), sum_values([counted.value])
        if not self._written_up.get(town, WrittenUp()).overtakes(figure, recorded, stated):
            self._confirmed[town, figure.code] = stated
        if stated > recorded:
            self._short_sources.add((town, figure.source))

    def _total(self, town: int, counted: FigureResult) -> FigureResult:
        figure, written_up = counted.figure, self._written_up.get(town, WrittenUp())
        if figure.kind is Kind.NAME:
            return counted
        if (town, figure.code) in self._confirmed:
            return replace(counted, value=self._confirmed[town, figure.code], basis=Basis.CONFIRMED)
        unknown = FigureResult(figure, None, counted.rows, basis=Basis.UNKNOWN)
        if written_up.is_floor(figure) or (town, figure.source) in self._short_sources:
            is_bound = counted.value and figure.kind is not Kind.RATE
            return replace(counted, basis=Basis.AT_LEAST) if is_bound else unknown
        if written_up.is_mostly_news and not counted.value and not self._keeps(town, figure):
            return unknown
        return counted

    def _keeps(self, town: int, figure: Figure) -> bool:
        """Whether the figure's register has a row of the town in the period."""
        register = figure.source.register
        if register is None:
            return True
        if register.slug not in self._towns_by_register:
            rows = register_source(register).rows(self._towns, self._period).order_by()
            keeping = rows.values_list(register.township, flat=True).distinct()
            self._towns_by_register[register.slug] = set(keeping)
        return town in self._towns_by_register[register.slug]


def as_totals(counts: Counts, town: Township, period: Period) -> Counts:
    """Return one town's counts of the period with the value and the basis of each total."""
    return KnownTotals(Township.objects.filter(pk=town.pk), period).of_town(town.pk, counts)


def confirmed_in(totals: Counts) -> Counts:
    return {code: total for code, total in totals.items() if total.basis is Basis.CONFIRMED}


def stated_totals(towns: QuerySet[Township], period: Period) -> Iterator[StatedFact]:
    """Yield what was stated for the whole period: a year's total is not that of nine months."""
    year = period.book_year
    is_half_year = period == first_half(year)
    facts = StatedFact.objects.filter(township__in=towns, year=year, is_half_year=is_half_year)
    stated = [fact for fact in facts if fact.code in BY_CODE]
    if not stated or is_half_year or period == Period.year(year):
        yield from stated
        return
    own_years = ReportYear.objects.filter(township__in=towns, year=year)
    periods = {own.township_id: Period(own.first, own.cut_off) for own in own_years}
    for fact in stated:
        whole = periods.get(fact.township_id, Period.year(year))
        covered_until = min(whole.last, timezone.localdate(fact.stated_at))
        if period.first == whole.first and period.last >= covered_until:
            yield fact
