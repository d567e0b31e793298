"""Compute many figures at once, with one query per source table."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_UP, Decimal
from functools import cache, partial
from typing import Any

from django.db.models import F, Max, QuerySet
from django.db.models.aggregates import Aggregate

from daibiao.core.audit.versions import Versions
from daibiao.core.places.models import Township
from daibiao.figures import count_cache
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import require_figure
from daibiao.figures.conditions import PeriodCondition
from daibiao.figures.figure import Figure, Kind, RowSet
from daibiao.figures.measure import COUNT, Aggregation, Number, normalize_number
from daibiao.figures.needs import Cause, Gap
from daibiao.figures.period_statements import PERIOD_INDEX, prepare_for_periods
from daibiao.figures.source import Source
from daibiao.figures.sql_cache import PLACEHOLDERS, CompiledQuery, CountScope, Values
from daibiao.figures.undated import count_undated, gap_of_undated
from daibiao.lib.date_text import format_years
from daibiao.lib.periods import Period

Value = Number | str | list[str] | None
MAX_REASONS = 3
TENTH = Decimal("0.1")
_CATALOGUE_CODES = frozenset(one.code for figure in FIGURES for one in (figure, figure.also) if one)


@dataclass(frozen=True)
class FigureResult:
    """One figure's value and how many rows are behind it; of a rate also its two parts.

    Counting finds the `gaps` in what the figure needs; `certainty.assess` sets the `basis`.
    A total over several years has the clerk's own numbers for its `stated_years`.
    """

    figure: Figure
    value: Value
    rows: int
    numerator: Number | None = None
    denominator: Number | None = None
    basis: Basis = Basis.COUNTED
    gaps: tuple[Gap, ...] = field(default=(), compare=False)
    stated_years: tuple[int, ...] = ()

    def has_gap(self, cause: Cause) -> bool:
        return any(gap.cause is cause for gap in self.gaps)

    @property
    def is_unrecorded(self) -> bool:
        """Whether it is unknown because its register has no rows."""
        return self.basis is Basis.UNKNOWN and self.has_gap(Cause.NO_RECORDS)

    @property
    def unfilled(self) -> str:
        """Which empty column leaves it unknown, if one does."""
        if self.basis is not Basis.UNKNOWN:
            return ""
        return next((gap.reason for gap in self.gaps if gap.cause is Cause.NEVER_FILLED), "")

    @property
    def note_on_years(self) -> str:
        """Which years of a term are stated, and which are missing; empty if none is."""
        stated = [f"{format_years(self.stated_years)}是人工填报的数"] if self.stated_years else []
        missing = (gap.reason for gap in self.gaps if gap.cause is Cause.MISSING_YEARS)
        return "，".join([*stated, *missing])

    @property
    def note(self) -> str:
        """Why the total is not simply the count; empty if it is."""
        if self.basis is Basis.CONFIRMED and self.stated_years:
            return self.note_on_years
        distinct = [*dict.fromkeys(gap.reason for gap in self.gaps)]
        reasons = self.unfilled or "，".join(distinct[:MAX_REASONS])
        if not reasons or not self.basis.is_partial:
            return self.basis.note
        return f"{reasons}，实际可能更多" if self.basis is Basis.AT_LEAST else reasons

    @property
    def of_rows(self) -> Value:
        """What the rows behind it must add up to: of a rate its numerator."""
        number = self.numerator if self.figure.kind is Kind.RATE else self.value
        return 0 if number is None and not self.rows else number

    @property
    def why_none(self) -> str:
        """The message to show instead of a missing value, if the figure has one."""
        return self.figure.without_rows if self.value is None else ""


Counts = dict[str, FigureResult]
Aggregates = Mapping[str, Any]


@dataclass
class _SourceQuery:
    """What is counted in one source: its figures, and the rows of each condition by its alias.

    `codes` are all figures that ask for something, which identify the compiled query. The
    figures that it counts only to keep the query the same are `unasked`.
    """

    figures: list[Figure] = field(default_factory=list)
    aliases: dict[PeriodCondition, str] = field(default_factory=dict)
    codes: list[str] = field(default_factory=list)
    unasked: frozenset[str] = frozenset()

    @property
    def asked(self) -> list[tuple[int, Figure]]:
        """The figures to read, each with its place among all."""
        return [(n, one) for n, one in enumerate(self.figures) if one.code not in self.unasked]

    def add_condition(self, where: PeriodCondition, figure: Figure) -> None:
        self.codes.append(figure.code)
        if where not in self.aliases:
            self.aliases[where] = f"rows{len(self.aliases)}"

    def aggregates(self, period: Period) -> dict[str, Aggregate]:
        aggregates = {name: COUNT.over(where(period)) for where, name in self.aliases.items()}
        for n, figure in enumerate(self.figures):
            if figure.measure is not COUNT:
                aggregates[f"value{n}"] = figure.measure.over(figure.where(period))
        return aggregates

    def prepare(
        self, name: Hashable, scope: CountScope, build_query: Callable[[Period], Values]
    ) -> CompiledQuery:
        is_of_catalogue = _CATALOGUE_CODES.issuperset(self.codes)
        return prepare_for_periods(
            (name, *self.codes), scope, build_query, is_of_catalogue=is_of_catalogue
        )


def count(
    townships: QuerySet[Township], period: Period, figures: Sequence[Figure] = FIGURES
) -> Counts:
    """The figures over these townships together, in the order given."""
    return count_periods(townships, [period], figures)[0]


def count_periods(
    townships: QuerySet[Township],
    periods: Sequence[Period],
    figures: Sequence[Figure] = FIGURES,
    versions: Versions | None = None,
) -> list[Counts]:
    """Count several periods in as many queries as one takes; names are always read again.

    With `versions`, only sources whose tables changed are queried.
    """
    return _count(townships, periods, figures, [_plan_queries(figures)], versions)


def count_by_source(
    townships: QuerySet[Township],
    period: Period,
    figures: Sequence[Figure],
    versions: Versions | None,
) -> Counts:
    """Return the figures, reading each one of the catalogue from the query of its whole source.

    Whichever of them are asked for, that query is composed once, and run once after each write.
    """
    listed = _plan_queries(one for one in figures if one is BY_CODE.get(one.code))
    widened = {source: _widened(source, query) for source, query in listed.items()}
    filtered = _plan_queries(one for one in figures if one is not BY_CODE.get(one.code))
    return _count(townships, [period], figures, [widened, filtered], versions)[0]


def _widened(source: Source, query: _SourceQuery) -> _SourceQuery:
    whole = _catalogue_queries()[source]
    unasked = {one.code for one in whole.figures} - {one.code for one in query.figures}
    return replace(whole, unasked=frozenset(unasked))


@cache
def _catalogue_queries() -> Mapping[Source, _SourceQuery]:
    return dict(_plan_queries(FIGURES))


def _count(
    townships: QuerySet[Township],
    periods: Sequence[Period],
    figures: Sequence[Figure],
    plans: Sequence[Mapping[Source, _SourceQuery]],
    versions: Versions | None,
) -> list[Counts]:
    scope = CountScope.shared(townships, tuple(periods))
    by_period: list[Counts] = [{} for _ in periods]
    for queries in plans:
        results = {
            source: _query_source(source, query, scope, versions)
            for source, query in queries.items()
        }
        for n, counts in enumerate(by_period):
            counts.update(_read_counts(queries, results, n))
    counted = {one.code: one for queries in plans for one in _figures_of(queries)}
    names = [figure for figure in figures if figure.kind is Kind.NAME]
    for period, counts in zip(periods, by_period, strict=True):
        for code, rows in count_undated(townships, period, counted.values()).items():
            _note_undated(counts, code, rows.total())
        counts.update({f.code: _name(f, townships, period) for f in names})
    return [_with_rates(counts, figures) for counts in by_period]


def count_each(
    townships: QuerySet[Township], period: Period, figures: Sequence[Figure] = FIGURES
) -> dict[int, Counts]:
    """The same for each township by its key, in as many queries as one township takes.

    Names are left out: they are read township by township.
    """
    scope, queries = CountScope.shared(townships, (period,)), _plan_queries(figures)
    results = {source: _query_by_town(source, query, scope) for source, query in queries.items()}
    keys = townships.values_list("pk", flat=True)
    each = {pk: _read_counts(queries, results, pk) for pk in keys}
    for code, rows in count_undated(townships, period, _figures_of(queries)).items():
        for pk, number in rows.items():
            _note_undated(each[pk], code, number)
    named = [figure for figure in figures if figure.kind is not Kind.NAME]
    return {pk: _with_rates(counts, named) for pk, counts in each.items()}


def _figures_of(queries: Mapping[Source, _SourceQuery]) -> list[Figure]:
    return [figure for query in queries.values() for _, figure in query.asked]


def _note_undated(counts: Counts, code: str, rows: int) -> None:
    counts[code] = replace(counts[code], gaps=counts[code].gaps + gap_of_undated(rows))


def rate(numerator: Number, denominator: Number) -> Decimal | None:
    """Per cent, half-up to one decimal; nothing where the base is 0."""
    if not denominator:
        return None
    return (Decimal(numerator) * 100 / Decimal(denominator)).quantize(TENTH, ROUND_HALF_UP)


def _plan_queries(figures: Iterable[Figure]) -> dict[Source, _SourceQuery]:
    """Group the stocks, the flows and their needs by source, including the parts of rates."""
    needed: dict[str, Figure] = {}
    for figure in figures:
        codes = [figure.numerator, figure.denominator]
        needed |= {f.code: f for f in (require_figure(code) for code in codes if code)}
        if figure.kind in {Kind.STOCK, Kind.FLOW}:
            needed[figure.code] = figure
    needed |= {f.also.code: f.also for f in needed.values() if f.also}
    queries: dict[Source, _SourceQuery] = defaultdict(_SourceQuery)
    for figure in needed.values():
        queries[figure.source].figures.append(figure)
        queries[figure.source].add_condition(figure.where, figure)
        for _, probes in figure.probes:
            for source, where in probes:
                queries[source].add_condition(where, figure)
    return queries


def _query_by_town(source: Source, query: _SourceQuery, scope: CountScope) -> dict[int, Aggregates]:
    """Return a source's aggregates by the key of each town that has rows, from one query."""

    def build_query(period: Period) -> Values:
        rows = source.rows(scope.townships, period).order_by().values(town=F(source.township))
        by_town: Values = rows.annotate(**query.aggregates(period))
        return by_town

    compiled = query.prepare(("count each", source), scope, build_query)
    return {row["town"]: row for row in compiled.read()}


def _query_source(
    source: Source, query: _SourceQuery, scope: CountScope, versions: Versions | None
) -> dict[int, Aggregates]:
    """Return a source's aggregates by period index, from one query."""

    def build_query(period: Period, **lookups: Any) -> Values:
        totals: Values = (
            source.rows(scope.townships, period)
            .filter(**lookups)
            .order_by()
            .values(in_period=PERIOD_INDEX)
            .annotate(**query.aggregates(period), **{count_cache.LAST_KEY: Max("pk")})
        )
        return totals

    def prepare_range() -> CompiledQuery:
        in_range = partial(build_query, pk__gte=PLACEHOLDERS[0], pk__lt=PLACEHOLDERS[1])
        return query.prepare(("count in part", source), scope, in_range)

    adds_up = all(figure.measure.how is not Aggregation.DISTINCT for figure in query.figures)
    whole = query.prepare(("count", source), scope, build_query)
    rows = count_cache.read_cached(whole, prepare_range if adds_up else None, versions)
    return {row["in_period"]: row for row in rows}


def _read_counts(
    queries: Mapping[Source, _SourceQuery],
    results: Mapping[Source, Mapping[int, Aggregates]],
    group: int,
) -> Counts:
    """Return the stocks and flows of one `group` of the results: a period or a town."""
    values = {source: by_group.get(group, {}) for source, by_group in results.items()}
    found = {
        (source, where): values[source].get(alias) or 0
        for source, query in queries.items()
        for where, alias in query.aliases.items()
    }
    counts: Counts = {}
    for source, query in queries.items():
        for n, figure in query.asked:
            rows = found[source, figure.where]
            value: Value = rows
            if figure.without_rows and not rows:
                value = None
            elif figure.measure is not COUNT:
                value = normalize_number(values[source].get(f"value{n}"))
            counts[figure.code] = FigureResult(figure, value, rows, gaps=_find_gaps(figure, found))
    return counts


def _find_gaps(figure: Figure, found: Mapping[RowSet, int]) -> tuple[Gap, ...]:
    gaps = []
    for need, probes in figure.probes:
        if gap := need.find_gap([found[probe] for probe in probes]):
            gaps.append(gap)
            if gap.cause is Cause.NO_RECORDS:  # that its columns are empty goes without saying
                break
    return tuple(gaps)


def _name(figure: Figure, townships: QuerySet[Township], period: Period) -> FigureResult:
    rows = list(figure.rows(townships, period))
    return FigureResult(figure, figure.read(rows) if figure.read else None, len(rows))


def _with_rates(counts: Counts, figures: Iterable[Figure]) -> Counts:
    counts = {code: _with_other_table(counted, counts) for code, counted in counts.items()}
    return {f.code: _rate(f, counts) if f.kind is Kind.RATE else counts[f.code] for f in figures}


def _with_other_table(counted: FigureResult, counts: Counts) -> FigureResult:
    if counted.figure.also is None:
        return counted
    other = counts[counted.figure.also.code]
    value = sum_values((counted.value, other.value))
    return FigureResult(counted.figure, value, counted.rows + other.rows, gaps=counted.gaps)


def _rate(figure: Figure, counts: Counts) -> FigureResult:
    above, below = counts[figure.numerator], counts[figure.denominator]
    gaps = above.gaps + below.gaps
    if above.value is None or below.value is None:
        return FigureResult(figure, None, above.rows, gaps=gaps)
    numerator, denominator = _number(above), _number(below)
    compute = figure.from_two.compute if figure.from_two else rate
    value = compute(numerator, denominator)
    return FigureResult(figure, value, above.rows, numerator, denominator, gaps=gaps)


def _number(counted: FigureResult) -> Number:
    """Raises TypeError where a rate is made of a name."""
    if isinstance(counted.value, int | Decimal):
        return counted.value
    raise TypeError(f"{counted.figure.code} is no number")


def sum_values(values: Iterable[Value]) -> Number:
    """Add the values that are numbers; names and missing values are left out."""
    return normalize_number(sum(value for value in values if isinstance(value, int | Decimal)))
