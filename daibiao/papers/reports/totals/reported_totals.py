"""Choose a township's total when the county has it from several sources.

The township's reply to a request comes first, then a complete count from its records or its file.
What the county's officer typed in fills the rest.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from daibiao.figures.basis import Basis
from daibiao.figures.certainty import NOT_RECORDED, PARTLY_RECORDED, assess
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.count import FigureResult, rate, sum_values
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number

TownCounts = Mapping[str, FigureResult]
Key = tuple[int, str]  # a township, and the code of a figure


class TotalOrigin(StrEnum):
    COUNTED = "counted"
    SENT = "sent"
    STATED = "stated"
    MISSING = "missing"


@dataclass(frozen=True)
class ReportedTotals:
    """The numbers that a county has on its townships from sources other than their records.

    `away` has each township whose records are not here, with the counts of its file, if any.
    `answered` are townships' replies to the county's requests, and `stated` what the county's
    officer typed in. `returned` are the replies that the county rejected: only `stated` replaces
    them.
    """

    away: Mapping[int, TownCounts] = field(default_factory=dict)
    answered: Mapping[Key, Number] = field(default_factory=dict)
    stated: Mapping[Key, Number] = field(default_factory=dict)
    returned: frozenset[Key] = frozenset()

    def to_count(self, figures: Iterable[Figure]) -> list[Figure]:
        """Return the figures, with the parts of each rate if one of those may be replaced."""
        wanted = {figure.code: figure for figure in figures}
        if self.answered or self.stated or self.returned:
            parts = [
                code
                for figure in wanted.values()
                for code in (figure.numerator, figure.denominator)
            ]
            wanted |= {part.code: part for part in map(figure_of, filter(None, parts)) if part}
        return [*wanted.values()]

    def total(self, town: int, figure: Figure, own: TownCounts) -> tuple[FigureResult, TotalOrigin]:
        """Return the township's number and its origin. `own` are the totals of its records here."""
        if figure.kind is Kind.RATE and (from_parts := self._rate(town, figure, own)):
            return from_parts
        key = town, figure.code
        if key in self.answered:
            return FigureResult(figure, self.answered[key], 0), TotalOrigin.SENT
        recorded = None if key in self.returned else self.away.get(town, own).get(figure.code)
        is_whole = recorded and recorded.value and not recorded.basis.is_partial
        if key in self.stated and not is_whole:
            return FigureResult(figure, self.stated[key], 0), TotalOrigin.STATED
        if recorded is None:
            return assess(FigureResult(figure, None, 0, gaps=(NOT_RECORDED,))), TotalOrigin.MISSING
        if recorded.basis is Basis.UNKNOWN:
            return recorded, TotalOrigin.MISSING
        return recorded, TotalOrigin.SENT if town in self.away else TotalOrigin.COUNTED

    def _rate(
        self, town: int, figure: Figure, own: TownCounts
    ) -> tuple[FigureResult, TotalOrigin] | None:
        """Recompute a rate from its parts if one was reported or typed in; else return None."""
        codes = figure.numerator, figure.denominator
        told = (self.answered, self.stated, self.returned)
        if not any((town, code) in keys for code in codes for keys in told):
            return None
        parts = [self.total(town, require_figure(code), own) for code in codes]
        if any(total.basis.is_partial for total, _ in parts):
            return assess(
                FigureResult(figure, None, 0, gaps=(PARTLY_RECORDED,))
            ), TotalOrigin.MISSING
        above, below = (sum_values([total.value]) for total, _ in parts)
        compute = figure.from_two.compute if figure.from_two else rate
        origins = [origin for _, origin in parts]
        origin = next(
            candidate
            for candidate in (TotalOrigin.STATED, TotalOrigin.SENT, TotalOrigin.COUNTED)
            if candidate in origins
        )
        return FigureResult(figure, compute(above, below), 0, above, below), origin


NOTHING_REPORTED = ReportedTotals()
