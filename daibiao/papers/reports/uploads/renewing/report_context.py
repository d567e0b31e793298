"""The data from the database that is needed to update or review a report."""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.phrases import RememberedFigures
from daibiao.papers.reports.reader.setting import NO_TOWN, CountedYears, TownSetting
from daibiao.papers.reports.uploads.renewing.names import KnownNames
from daibiao.papers.reports.values import Values, factor_of
from daibiao.text.proofreading.facts import BoundNumber, Facts, HouseStyle
from daibiao.text.prose.lexicon.vocabulary import Names


@dataclass(frozen=True, kw_only=True)
class ReportContext:
    """The year, names and statistic values needed to fill or review a report.

    What exists at a time, such as deputies in office, is counted on `cut_off`. `last_year` is last
    year's signed text. `lists` maps codes to lists of names or days. `town` is the context for
    parsing the text. `prose` are the codes of the draft's live values that quote somebody's
    wording.
    """

    known: KnownNames
    year: int
    cut_off: date
    values: Values
    last_year: str = ""
    lists: Mapping[str, str] = field(default_factory=dict)
    town: TownSetting = NO_TOWN
    bindings: Mapping[str, Sequence[NumberBinding]] = field(
        default_factory=dict
    )  # of the text read
    prose: frozenset[str] = frozenset()
    confirmed: Container[str] = frozenset()  # the figures whose totals the clerk has stated
    style: HouseStyle = field(default_factory=HouseStyle)

    @property
    def names(self) -> Names:
        return self.town.names

    @property
    def frame(self) -> CountedYears:
        return self.town.frame

    @property
    def meant(self) -> RememberedFigures:
        return self.town.remembered

    def figures_in(self, text: str) -> list[NumberBinding]:
        """Return each number of the text with the statistic that it states or may state.

        A candidate is accepted if the old number equals last year's value of that statistic.
        """
        named = self.bindings.get(text) or name_figures(text, self.town)
        return [self._with_last_years_proof(binding) for binding in named]

    def _with_last_years_proof(self, binding: NumberBinding) -> NumberBinding:
        code, slot = last_years_code(binding), binding.slot
        before = self.values.get(code) if self.frame.year is None else None
        if before is None or before.unfilled or not isinstance(slot.value, int | float):
            return binding
        is_equal = before.value == Decimal(str(slot.value)) * factor_of(slot)
        return replace(binding, figure=binding.best) if is_equal else binding

    def facts(self, numbers: Iterable[BoundNumber]) -> Facts:
        """Return what the proofreader needs to know to check a text with these numbers."""
        return Facts(
            numbers=tuple(numbers),
            confirmed=self.confirmed,
            town=self.known.town,
            year=self.year,
            last_year=self.last_year,
            cut_off=self.cut_off,
            style=self.style,
        )


def last_years_code(binding: NumberBinding) -> str:
    """Return the code for last year's value of a number's best candidate statistic, or ""."""
    is_offered = binding.best and not (binding.figure or binding.why or binding.slot.is_placeholder)
    is_plain = is_offered and binding.may_be_recorded and AGAINST not in binding.best
    return f"{binding.best}{AGAINST}{LAST_YEAR}" if is_plain else ""
