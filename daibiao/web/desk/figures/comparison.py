"""Compare this year's figures with the same period of last year."""

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from daibiao.core.audit.versions import Versions
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import FigureResult, count_periods
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number, normalize_number
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.count_assessment import as_totals
from daibiao.web.figure_subjects import KIND_LABELS, SUBJECTS, subject_of


@dataclass(frozen=True)
class FigureComparison:
    """The totals of two periods, and what the records of the present one have `counted`.

    `before` is None if the town has no records of the previous year.
    """

    now: FigureResult
    before: FigureResult | None
    counted: FigureResult

    @property
    def figure(self) -> Figure:
        return self.now.figure

    @property
    def kind(self) -> str:
        return KIND_LABELS[self.figure.kind][0]

    @cached_property
    def change(self) -> Number | None:
        if self.before is None or self.now.basis.is_partial or self.before.basis.is_partial:
            return None
        now, before = self.now.value, self.before.value
        if not (isinstance(now, int | Decimal) and isinstance(before, int | Decimal)):
            return None
        return _exact(Decimal(now) - Decimal(before), self.figure.kind)

    @property
    def way(self) -> str:
        """rise, fall or same; empty where there is nothing to compare."""
        if self.change is None:
            return ""
        return "same" if not self.change else "rise" if self.change > 0 else "fall"

    @property
    def size(self) -> Number:
        change = self.change or 0
        return change if change > 0 else -change


@dataclass(frozen=True)
class SubjectComparison:
    name: str
    icon: str
    lines: Sequence[FigureComparison]


def compare_figures(
    town: Township,
    now: Period,
    before: Period | None,
    figures: Sequence[Figure] = FIGURES,
    versions: Versions | None = None,
) -> list[FigureComparison]:
    """Count both periods with the queries of one count; names are read for each."""
    periods = [now, before] if before else [now]
    towns = Township.objects.filter(pk=town.pk)
    current, *last = count_periods(towns, periods, figures, versions)
    previous = as_totals(last[0], town, before) if before else {}
    return [
        FigureComparison(total, previous.get(code), current[code])
        for code, total in as_totals(current, town, now).items()
    ]


def cache_key(line: FigureComparison) -> Hashable:
    """Return a cache key of everything that a page can show of the line."""
    sides = (line.now, line.before) if line.before else (line.now,)
    values = (
        (side.value, side.rows, side.numerator, side.denominator, side.basis) for side in sides
    )
    return line.figure.code, repr(tuple(values)), line.now.note


def by_subject(lines: Iterable[FigureComparison]) -> list[SubjectComparison]:
    grouped: dict[str, list[FigureComparison]] = {}
    for line in lines:
        grouped.setdefault(subject_of(line.figure), []).append(line)
    subjects = [SubjectComparison(name, icon, grouped.get(name, [])) for name, icon, _ in SUBJECTS]
    return [subject for subject in subjects if subject.lines]


def matches_search(line: FigureComparison, search: str) -> bool:
    """Return whether all search words occur in the figure's names, rule, subject or code."""
    figure = line.figure
    text = f"{figure.name} {figure.counts} {figure.code} {subject_of(figure)}".lower()
    text += " ".join(figure.words.called)
    return all(word in text for word in search.lower().split())


def _exact(number: Decimal, kind: Kind) -> Number:
    return number if kind is Kind.RATE else normalize_number(number)
