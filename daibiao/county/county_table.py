"""The county's table: every township's own figures side by side, and the county's."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from types import MappingProxyType

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.register import Register
from daibiao.county.models import TakenIn
from daibiao.county.register_counts import RegisterCounts, count_register_rows
from daibiao.county.submitted_figures import SubmittedFigures
from daibiao.figures.basis import Basis
from daibiao.figures.certainty import assess, gaps_of_sum
from daibiao.figures.count import FigureResult, Value, rate, sum_values
from daibiao.figures.figure import Figure, Kind, RollUp
from daibiao.figures.measure import Number
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.counting import count_by_town
from daibiao.papers.reports.totals.reported_totals import (
    NOTHING_REPORTED,
    ReportedTotals,
    TotalOrigin,
)

NO_FILES: Mapping[int, SubmittedFigures] = MappingProxyType({})


@dataclass(frozen=True)
class TownCell:
    """One town's figure. `is_reported` is False for an empty register, which differs from zero.

    `file` is the source for a town that is not in this database.
    """

    town: Township
    counted: FigureResult
    is_reported: bool
    file: TakenIn | None = None
    origin: TotalOrigin = TotalOrigin.COUNTED

    @property
    def value(self) -> Value:
        return self.counted.value if self.is_reported and self.applies else None

    @property
    def applies(self) -> bool:
        """False for a street under a figure of congresses, unless it has such records after all."""
        is_foreign = self.town.is_street and self.counted.figure.needs_congress
        return not is_foreign or bool(self.counted.value)


@dataclass(frozen=True)
class CountyTotal:
    """The sum over the towns that reported the figure; `value` is None where none did."""

    figure: Figure
    value: Number | None
    towns: int
    numerator: Number | None = None
    denominator: Number | None = None
    basis: Basis = Basis.COUNTED


@dataclass(frozen=True)
class CountyFigures:
    """`rows` are the townships in their official order, each with a cell for every figure."""

    figures: Sequence[Figure]
    rows: Sequence[tuple[Township, Sequence[TownCell]]]
    totals: Sequence[CountyTotal]

    def column(self, code: str) -> list[TownCell]:
        """The same figure of every township. Raises StopIteration for one not in the table."""
        at = next(n for n, figure in enumerate(self.figures) if figure.code == code)
        return [cells[at] for _, cells in self.rows]


def build_county_table(
    townships: QuerySet[Township],
    period: Period,
    figures: Iterable[Figure],
    files: Mapping[int, SubmittedFigures] = NO_FILES,
    reported: ReportedTotals = NOTHING_REPORTED,
) -> CountyFigures:
    """Build the table in a fixed number of queries, omitting figures that are names.

    A township in `files` takes its values from its file; `reported` has all else that was told.
    """
    shown = [figure for figure in figures if figure.kind is not Kind.NAME]
    away = {**reported.away, **{town: file.counts for town, file in files.items()}}
    counts = count_by_town(townships, period, shown, replace(reported, away=away))
    register_counts = count_register_rows(townships, period, _registers(shown))
    rows = [
        (
            town,
            [
                _cell(town, *counts[town.pk][one.code], register_counts, files.get(town.pk))
                for one in shown
            ],
        )
        for town in townships
    ]
    columns = [[cells[at] for _, cells in rows] for at, _ in enumerate(shown)]
    totals = [_total(figure, cells) for figure, cells in zip(shown, columns, strict=True)]
    return CountyFigures(shown, rows, totals)


def _registers(figures: Iterable[Figure]) -> list[Register]:
    registers = {f.source.register.slug: f.source.register for f in figures if f.source.register}
    return list(registers.values())


def _cell(
    town: Township,
    counted: FigureResult,
    origin: TotalOrigin,
    register_counts: Mapping[int, RegisterCounts],
    file: SubmittedFigures | None,
) -> TownCell:
    """A count of 0 is reported only if its register is kept. A given 0 always is."""
    figure, register = counted.figure, counted.figure.source.register
    is_from_file = file is not None and file.counts.get(figure.code) is counted
    if origin is TotalOrigin.COUNTED:
        is_kept = _has_source_rows(figure, register_counts.get(town.pk, {}))
        has_rows = bool(counted.value or counted.rows) or is_kept
    elif file and is_from_file:
        has_rows = register.slug in file.register_slugs if register else not counted.why_none
    else:
        has_rows = True
    is_reported = has_rows if counted.basis is Basis.COUNTED else counted.basis is not Basis.UNKNOWN
    return TownCell(town, counted, is_reported, file.file if file else None, origin)


def _has_source_rows(figure: Figure, register_counts: RegisterCounts) -> bool:
    """A stock figure needs rows of any date; a flow needs rows in the period."""
    register = figure.source.register
    if register is None:
        return not figure.without_rows
    summary = register_counts.get(register.slug)
    return summary is not None and (figure.kind is Kind.STOCK or bool(summary.rows))


def _total(figure: Figure, cells: Sequence[TownCell]) -> CountyTotal:
    reported = [cell.counted for cell in cells if cell.is_reported and cell.applies]
    if not reported:
        return CountyTotal(figure, None, 0)
    gaps = gaps_of_sum([cell.counted for cell in cells if cell.applies], of_towns=True)
    if figure.rolls_up is RollUp.SUM:
        value = sum_values(counted.value for counted in reported)
        whole = assess(FigureResult(figure, value, 0, gaps=gaps))
        known = None if whole.value is None else value
        return CountyTotal(figure, known, len(reported), basis=whole.basis)
    if gaps:  # without the town that has concluded nothing, the rate would be too good
        return CountyTotal(figure, None, len(reported), basis=Basis.UNKNOWN)
    numerator = sum_values(counted.numerator for counted in reported)
    denominator = sum_values(counted.denominator for counted in reported)
    return CountyTotal(figure, rate(numerator, denominator), len(reported), numerator, denominator)
