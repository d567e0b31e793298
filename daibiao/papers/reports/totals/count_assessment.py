"""Turn a town's raw counts into totals that are exact, confirmed, a lower bound or unknown.

This allows for news items, unfinished imports and the totals that the clerk confirmed. Pages,
workbooks, county forms, the command, the API and the county all take their totals here.
"""

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from functools import cached_property

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from daibiao.core.places.models import ReportYear, Township
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import PARTLY_RECORDED, assess
from daibiao.figures.codes import figure_of, require_figure, without_this_year
from daibiao.figures.count import Counts, FigureResult, count_each, sum_values
from daibiao.figures.figure import Kind
from daibiao.figures.measure import Number, normalize_number
from daibiao.figures.needs import Cause, Gap
from daibiao.figures.source import Source
from daibiao.figures.subperiods import last_year_of
from daibiao.figures.written_up import WrittenUp, written_up_by_town
from daibiao.lib.periods import HALF_A_YEAR, Period
from daibiao.office.importing.models.unwritten import OPEN, LeftBook
from daibiao.office.importing.queries import waiting_rows_by_town
from daibiao.papers.reports.models import StatedFact
from daibiao.papers.reports.periods import first_half
from daibiao.papers.reports.totals.term_totals import TermTotals
from daibiao.papers.reports.totals.unwritten import unwritten_gaps

_NO_NEWS = WrittenUp()


class KnownTotals:
    """Adjusts towns' counts with confirmed totals, unfinished imports and news-based gaps.

    The number of queries does not grow with the number of towns.
    """

    def __init__(self, towns: QuerySet[Township], period: Period) -> None:
        self._towns, self._period = towns, period
        self._written_up = written_up_by_town(towns, period)
        has_waiting, has_stated = _has_waiting_and_stated(towns, period)
        self._waiting = waiting_rows_by_town(towns, period.book_year) if has_waiting else {}
        self._confirmed: dict[tuple[int, str], Number] = {}
        self._short_sources: set[tuple[int, Source]] = set()
        self._closed_gaps: set[tuple[int, Gap]] = set()
        self._kept_earlier: dict[Source, set[int]] = {}
        first, last = period.book_years
        self.term = TermTotals(towns, period) if first != last else None
        self.stated = [*stated_totals(towns, period)] if has_stated else []
        if stated := self.stated:
            counts = count_each(towns, period, [require_figure(fact.code) for fact in stated])
            for fact in stated:
                self._add_statement(fact, counts[fact.township_id][fact.code])

    def of_town(self, town: int, counts: Counts) -> Counts:
        """Return the town's counts as totals, each exact, confirmed, a lower bound or unknown."""
        return {code: self._total(town, counted) for code, counted in counts.items()}

    def written_up(self, town: int) -> WrittenUp:
        return self._written_up.get(town, _NO_NEWS)

    @cached_property
    def _last_year(self) -> KnownTotals:
        return KnownTotals(self._towns, last_year_of(self._period))

    def _add_statement(self, fact: StatedFact, counted: FigureResult) -> None:
        town, figure = fact.township_id, counted.figure
        stated, recorded = normalize_number(Decimal(fact.value)), sum_values([counted.value])
        if not is_overtaken(stated, counted, self.written_up(town)):
            self._confirmed[town, figure.code] = stated
        if not stated and not recorded:
            self._closed_gaps |= {(town, gap) for gap in figure.needs.closed_by_zero}
        if stated > recorded:
            self._short_sources.add((town, figure.source))

    def _total(self, town: int, counted: FigureResult) -> FigureResult:
        figure = counted.figure
        if figure.kind is Kind.NAME:
            return counted
        if self.term and (code := without_this_year(figure.code)) != figure.code:
            as_of_year = {code: replace(counted, figure=require_figure(code))}
            return replace(self._last_year.of_town(town, as_of_year)[code], figure=figure)
        gaps = tuple(
            gap
            for gap in counted.gaps
            if (town, gap) not in self._closed_gaps and not self._is_quiet_spell(town, gap)
        )
        if (town, figure.source) in self._short_sources:
            gaps = (PARTLY_RECORDED, *(gap for gap in gaps if gap.cause is not Cause.NO_RECORDS))
        elif self.written_up(town).is_floor(figure):
            gaps = (PARTLY_RECORDED, *gaps)
        if town in self._waiting and (
            unwritten := unwritten_gaps(figure, self._period, self._waiting[town])
        ):
            gaps = (*unwritten, *(gap for gap in gaps if gap.cause is not Cause.NO_RECORDS))
        if gaps != counted.gaps:
            counted = replace(counted, gaps=gaps)
        if self.term:
            return self.term.total(town, counted)
        return assess(counted, self._confirmed.get((town, figure.code)))

    def _is_quiet_spell(self, town: int, gap: Gap) -> bool:
        """Whether a register without rows in a month or quarter was kept earlier in that year."""
        source, period = gap.source, self._period
        new_year = period.first.replace(month=1, day=1)
        if source is None or period.first == new_year or period.last - period.first > HALF_A_YEAR:
            return False
        if source not in self._kept_earlier:
            rows = source.rows(self._towns, Period(new_year, period.last)).order_by()
            self._kept_earlier[source] = {*rows.values_list(source.township, flat=True).distinct()}
        return town in self._kept_earlier[source]


def _has_waiting_and_stated(towns: QuerySet[Township], period: Period) -> tuple[bool, bool]:
    """Return (any town has an unfinished import, any town has a typed-in total)."""
    left = LeftBook.objects.filter(batch__township=OuterRef("pk"), **OPEN)
    is_total = Q(code__in=BY_CODE) | Q(first=period.first, last=period.last)
    stated = StatedFact.objects.filter(is_total, township=OuterRef("pk"), year=period.book_year)
    found = [*towns.order_by().values_list(Exists(left), Exists(stated))]
    return any(waits for waits, _ in found), any(states for _, states in found)


def is_overtaken(stated: Number, counted: FigureResult, written_up: WrittenUp) -> bool:
    """Whether the count now exceeds a provisional total typed by the clerk.

    A total is provisional if it is 0, or if its register is filled mostly from news items.
    """
    is_provisional = not stated or written_up.is_floor(counted.figure)
    return is_provisional and sum_values([counted.value]) > stated


def as_totals(counts: Counts, town: Township, period: Period) -> Counts:
    """Return a town's counts adjusted for confirmed totals, each marked with how certain it is."""
    return KnownTotals(Township.objects.filter(pk=town.pk), period).of_town(town.pk, counts)


def confirmed_in(totals: Counts) -> Counts:
    return {code: total for code, total in totals.items() if total.basis is Basis.CONFIRMED}


def stated_totals(towns: QuerySet[Township], period: Period) -> Iterator[StatedFact]:
    """Yield the typed-in totals valid for this period; a year's is not valid for nine months."""
    year = period.book_year
    is_half_year = period == first_half(year)
    facts = [*StatedFact.objects.filter(township__in=towns, year=year)]
    days = period.first, period.last
    yield from (fact for fact in facts if (fact.first, fact.last) == days and figure_of(fact.code))
    yearly = (fact for fact in facts if fact.first is None and fact.is_half_year == is_half_year)
    stated = [fact for fact in yearly if fact.code in BY_CODE]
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
