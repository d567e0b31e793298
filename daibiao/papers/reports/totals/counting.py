"""Count statistics for a town or a whole county.

A county also counts the numbers reported to it: in sealed files, in replies, or typed in. A higher
layer reads those, through `settings.COUNTS_ELSEWHERE`.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from django.conf import settings
from django.db.models import QuerySet
from django.utils.module_loading import import_string

from daibiao.core.audit.versions import versions
from daibiao.core.places.models import County, Township
from daibiao.core.registers.register import Register
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.catalogue.places import TOWNSHIPS_LISTED
from daibiao.figures.certainty import PARTLY_RECORDED, assess, gaps_of_sum
from daibiao.figures.codes import base_of, code_of, filters_of, require_figure, without_township
from daibiao.figures.count import (
    Counts,
    FigureResult,
    Value,
    count,
    count_by_source,
    count_each,
    rate,
    sum_values,
)
from daibiao.figures.figure import Figure, Kind, RollUp
from daibiao.figures.needs import Cause, Gap
from daibiao.figures.source import register_source
from daibiao.figures.subperiods import TIME, days_of
from daibiao.lib.periods import Period
from daibiao.papers.reports.models import towns_of
from daibiao.papers.reports.totals.count_assessment import (
    KnownTotals,
    as_totals,
    confirmed_in,
)
from daibiao.papers.reports.totals.reported_totals import ReportedTotals, TotalOrigin
from daibiao.records.catalogue.groups import applies_to

ReportedReader = Callable[[County, Period], ReportedTotals]
MAX_TOWNS_NAMED = 5


def counts_of(place: Township | County, period: Period, figures: Sequence[Figure]) -> Counts:
    if isinstance(place, Township):
        return count_by_source(towns_of(place), period, figures, versions([place.pk]))
    towns, reported = towns_of(place), _reported(place, period)
    of_list = [
        figure for figure in figures if figure.kind is Kind.NAME or figure is TOWNSHIPS_LISTED
    ]
    sums = count(towns, period, of_list) if of_list else {}
    numbers = [figure for figure in figures if figure.code not in sums]
    for figure, totals in _totals_by_town(place, period, numbers, reported):
        sums[figure.code] = _add_up(figure, totals)
    return {figure.code: sums[figure.code] for figure in figures}


def _totals_by_town(
    county: County, period: Period, figures: Sequence[Figure], reported: ReportedTotals
) -> Iterator[tuple[Figure, dict[Township, FigureResult]]]:
    """Yield each figure with a dict of its total for every township to which it applies.

    Townships report only whole figures for a range of days. So a figure for some months uses what
    was reported for those days, and one for a named township uses that township's total.
    """
    towns, by_days = [*towns_of(county)], dict[Period, dict[str, Figure]]()
    wholes = [_as_reported(figure, period, by_days=bool(reported.away)) for figure in figures]
    for whole, days, _ in wholes:
        by_days.setdefault(days, {})[whole.code] = whole
    counted = {
        days: count_by_town(
            towns_of(county),
            days,
            [*wanted.values()],
            reported if days == period else _reported(county, days),
        )
        for days, wanted in by_days.items()
    }
    for figure, (whole, days, name) in zip(figures, wholes, strict=True):
        own = {t: counted[days][t.pk][whole.code][0] for t in towns if name in {"", t.name}}
        yield figure, {town: total for town, total in own.items() if _is_expected(total, town)}


def _as_reported(figure: Figure, period: Period, *, by_days: bool) -> tuple[Figure, Period, str]:
    """Return the unfiltered statistic and period under which townships report `figure`.

    The third value is the name of the one township that `figure` is limited to, or "".
    """
    code, name = without_township(figure.code)
    whole, filters = require_figure(code) if name else figure, filters_of(code)
    is_of_months = [only.column for only in filters] == [TIME] and whole.kind is not Kind.STOCK
    if by_days and is_of_months and code == code_of(base_of(code), filters):
        days = days_of(filters[0].value, period)
        if days.first in period and days.last in period:
            return BY_CODE[base_of(code)], days, name
    return whole, period, name


def count_by_town(
    towns: QuerySet[Township], period: Period, figures: Sequence[Figure], reported: ReportedTotals
) -> dict[int, dict[str, tuple[FigureResult, TotalOrigin]]]:
    """Return (total, where it came from) for each statistic, by township id and then by code."""
    here = towns.exclude(pk__in=reported.away) if reported.away else towns
    known, each = KnownTotals(here, period), count_each(here, period, reported.to_count(figures))
    own = {town: known.of_town(town, counts) for town, counts in each.items()}
    return {
        town: {figure.code: reported.total(town, figure, own.get(town, {})) for figure in figures}
        for town in (*own, *reported.away)
    }


def totals_of(place: Township | County, period: Period, figures: Sequence[Figure]) -> Counts:
    """Count the figures for a town or county, applying confirmed totals and marking gaps."""
    counts = counts_of(place, period, figures)
    return assess_counts(counts, place, period)


def assess_counts(counts: Counts, place: Township | County, period: Period) -> Counts:
    """Return the counts, each marked as exact, a lower bound or unknown.

    For a town, a total that the clerk confirmed for this period replaces the count.
    """
    if isinstance(place, Township):
        return as_totals(counts, place, period)
    return {code: assess(counted) for code, counted in counts.items()}


def chip_counts_of(place: Township | County, period: Period, figures: Sequence[Figure]) -> Counts:
    """Return the values for a paper's live numbers: a confirmed total, or else the count."""
    counts = counts_of(place, period, figures)
    if isinstance(place, Township):
        return counts | confirmed_in(as_totals(counts, place, period))
    return counts


def values_by_town(county: County, period: Period, figure: Figure) -> list[tuple[Township, Value]]:
    """Return the figure's value for each town, in official order."""
    ((_, totals),) = _totals_by_town(county, period, [figure], _reported(county, period))
    return [(town, total.value) for town, total in totals.items()]


def towns_without_rows(
    county: County, period: Period, registers: Iterable[Register]
) -> dict[str, list[str]]:
    """Map each register's slug to the towns that have no record in it and reported no number."""
    towns, reported = towns_of(county), _reported(county, period)
    remote, told = reported.away, [*reported.answered, *reported.stated]
    missing = {}
    for register in registers:
        rows = register_source(register).rows(towns, period).order_by()
        present = {*rows.values_list(register.township, flat=True).distinct()} - remote.keys()
        present |= {
            town
            for town, counts in remote.items()
            if any(c.rows and c.figure.source.register is register for c in counts.values())
        }
        present |= {town for town, code in told if require_figure(code).source.register is register}
        missing[register.slug] = [
            town.name
            for town in towns
            if town.pk not in present and applies_to(town, register.slug)
        ]
    return missing


def _reported(county: County, period: Period) -> ReportedTotals:
    """Return the numbers reported to or typed in by the county for exactly this period."""
    read: ReportedReader = import_string(settings.COUNTS_ELSEWHERE)
    return read(county, period)


def _is_expected(total: FigureResult, town: Township) -> bool:
    """Whether a town's total belongs in the county's sum; a street's 0 sessions do not."""
    return bool(total.value) or not (town.is_street and total.figure.needs_congress)


def _named_gaps(by_town: Mapping[Township, FigureResult]) -> tuple[Gap, ...]:
    """Return why a county's sum is incomplete, naming the townships that make it a lower bound."""
    gaps = gaps_of_sum([*by_town.values()], of_towns=True)
    if gaps != (PARTLY_RECORDED,):
        return tuple(Gap(gap.cause, "各乡镇都还没有报") for gap in gaps)
    names = [town.name for town, total in by_town.items() if total.basis.is_partial]
    more = f"等{len(names)}个乡镇" if names[MAX_TOWNS_NAMED:] else ""
    reason = f"{'、'.join(names[:MAX_TOWNS_NAMED])}{more}未报或没有报全"
    return (Gap(Cause.PARTLY_RECORDED, reason),)


def _add_up(figure: Figure, by_town: Mapping[Township, FigureResult]) -> FigureResult:
    """Return the county's count from what is known of each town's total."""
    totals = [*by_town.values()]
    rows, gaps = sum(total.rows for total in totals), _named_gaps(by_town)
    if figure.without_rows and all(total.value is None for total in totals):
        return FigureResult(figure, None, 0, gaps=gaps)
    if figure.rolls_up is RollUp.SUM:
        return FigureResult(figure, sum_values(total.value for total in totals), rows, gaps=gaps)
    numerator = sum_values(total.numerator for total in totals)
    denominator = sum_values(total.denominator for total in totals)
    compute = figure.from_two.compute if figure.from_two else rate
    value = compute(numerator, denominator)
    return FigureResult(figure, value, rows, numerator, denominator, gaps=gaps)
