"""Give the value of any figure of a place and period, counting only those that are asked for."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from daibiao.core.places.models import County, Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import Counts
from daibiao.figures.figure import Figure
from daibiao.figures.leads import Leads
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.totals_to_confirm import values_of, withheld_totals
from daibiao.papers.reports.models import towns_of
from daibiao.papers.reports.totals.count_assessment import confirmed_in
from daibiao.papers.reports.totals.counting import assess_counts, counts_of
from daibiao.papers.reports.values import FigureValue


class CountedValues(Mapping[str, FigureValue]):
    """A lazy mapping from figure code to its value for one place and period.

    It covers the catalogue and the filtered figures `parts`. The parts and the `expected` codes are
    counted at once, and are in `counts`. Any other figure is counted when it is first looked up,
    together with those of its register.
    """

    def __init__(
        self,
        place: Township | County,
        period: Period,
        parts: Iterable[Figure],
        expected: Iterable[str],
    ) -> None:
        self._place, self._period = place, period
        own = {figure.code: figure for figure in parts}
        self._figures = {**BY_CODE, **own}
        self._leads = Leads(towns_of(place), period)
        self._values: dict[str, FigureValue] = {}
        self._confirmed: set[str] = set()
        self.counts: Counts = {}
        self._count(code for code in dict.fromkeys([*expected, *own]) if code in self)

    def __getitem__(self, code: str) -> FigureValue:
        if code not in self._values and code in self:
            register = f"{code.partition('.')[0]}."
            self._count(one for one in self if one.startswith(register) and one not in self._values)
        return self._values[code]

    def __contains__(self, code: object) -> bool:
        return code in self._figures

    def __iter__(self) -> Iterator[str]:
        return iter(self._figures)

    def __len__(self) -> int:
        return len(self._figures)

    def is_confirmed(self, code: str) -> bool:
        """Whether the clerk has stated the figure's total."""
        return self.get(code) is not None and code in self._confirmed

    def _count(self, codes: Iterable[str]) -> None:
        counts = counts_of(self._place, self._period, [self._figures[code] for code in codes])
        totals = assess_counts(counts, self._place, self._period)
        confirmed = confirmed_in(totals)
        self.counts |= counts
        self._confirmed |= confirmed.keys()
        self._values |= values_of(counts | confirmed, withheld_totals(totals, self._leads))


@dataclass(frozen=True)
class ConfirmedCodes:
    """Contains the codes of the figures whose totals the clerk has stated."""

    values: CountedValues

    def __contains__(self, code: object) -> bool:
        return isinstance(code, str) and self.values.is_confirmed(code)
