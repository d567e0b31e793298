"""Look up any statistic of a town or county for a period, counting it only on demand."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of
from daibiao.figures.count import Counts
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.totals_to_confirm import values_of, withheld_totals
from daibiao.papers.reports.totals.count_assessment import confirmed_in
from daibiao.papers.reports.values import FigureValue


class CountedValues(Mapping[str, FigureValue]):
    """A lazy mapping from a statistic's code to its value for one town or county and period.

    It covers all built-in statistics, and the filtered ones among the `expected` codes. Those codes
    are counted at once, and are in `counts`. Any other statistic is counted when it is first looked
    up, together with those of its register.
    """

    def __init__(self, facts: ReportFacts, expected: Iterable[str]) -> None:
        self._facts = facts
        codes = [code for code in dict.fromkeys(expected) if figure_of(code)]
        self._codes = dict.fromkeys([*BY_CODE, *codes])
        self._values: dict[str, FigureValue] = {}
        self._confirmed: set[str] = set()
        self.counts: Counts = {}
        self._count(codes)

    def __getitem__(self, code: str) -> FigureValue:
        if code not in self._values and code in self:
            register = f"{code.partition('.')[0]}."
            self._count(
                other for other in self if other.startswith(register) and other not in self._values
            )
        return self._values[code]

    def __contains__(self, code: object) -> bool:
        return code in self._codes

    def __iter__(self) -> Iterator[str]:
        return iter(self._codes)

    def __len__(self) -> int:
        return len(self._codes)

    def is_confirmed(self, code: str) -> bool:
        """Whether the clerk has typed in a confirmed total for the statistic with this code."""
        return self.get(code) is not None and code in self._confirmed

    def _count(self, codes: Iterable[str]) -> None:
        counts = self._facts.counts([*codes])
        totals = self._facts.as_totals(counts)
        confirmed = confirmed_in(totals)
        self.counts |= counts
        self._confirmed |= confirmed.keys()
        self._values |= values_of(counts | confirmed, withheld_totals(totals, self._facts.leads))


@dataclass(frozen=True)
class ConfirmedCodes:
    """Supports `code in …` for the statistics whose totals the clerk has confirmed."""

    values: CountedValues

    def __contains__(self, code: object) -> bool:
        return isinstance(code, str) and self.values.is_confirmed(code)
