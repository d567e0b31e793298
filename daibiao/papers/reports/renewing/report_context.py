"""Everything that renewing and reviewing a report need from the database."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from daibiao.figures.subjects import Subject
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.naming import TownSetting, name_figures
from daibiao.papers.reports.figure_matching.narrowing.one_session import settle_session
from daibiao.papers.reports.figure_matching.narrowing.training_hosts import HOSTS
from daibiao.papers.reports.renewing.names import KnownNames
from daibiao.papers.reports.renewing.phrases import RememberedFigures
from daibiao.papers.reports.values import Number, Values
from daibiao.text.proofreading.facts import BoundNumber, Facts, HouseStyle
from daibiao.text.proofreading.rule import Finding
from daibiao.text.prose.claims.frame import NO_FRAME, Frame
from daibiao.text.prose.lexicon.vocabulary import Names


@dataclass(frozen=True, kw_only=True)
class ReportContext:
    """A report's year, names and counted values.

    Stocks are taken on `cut_off`. `last_year` is last year's signed text. `lists` maps codes to
    lists of names or days. `meant` holds the figures chosen for phrases before, and `names` the
    places and people that can filter a figure. `frame` and `subject` are as in `TownSetting`.

    Of a draft's chips, `prose` are the codes of those that quote somebody's wording, and `unseen`
    of those whose words nobody has confirmed. `checked` are the sentences that a person or a model
    wrote, with their facts and problems. `left` are the spans of the blanks that are to stay, and
    `agreeing` those of the values that the check found in the records. A paper on one record
    `has_masks`: its 王某某 is the program's own, and no blank.
    """

    known: KnownNames
    year: int
    cut_off: date
    values: Values
    last_year: str = ""
    lists: Mapping[str, str] = field(default_factory=dict)
    meant: RememberedFigures = field(default_factory=dict)
    names: Names = field(default_factory=dict)
    hears: Callable[[str], str] = str  # rewrites a county's wording as a town's
    frame: Frame = NO_FRAME
    subject: Subject | None = None
    bindings: Mapping[str, Sequence[Binding]] = field(default_factory=dict)  # of the text read
    unrecorded: tuple[Finding, ...] = ()  # words in the draft that the records contradict
    prose: frozenset[str] = frozenset()
    confirmed: frozenset[str] = frozenset()  # the figures whose totals the clerk has stated
    unseen: frozenset[str] = frozenset()
    checked: tuple[CheckedSentence, ...] = ()
    left: frozenset[tuple[int, int]] = frozenset()
    agreeing: frozenset[tuple[int, int]] = frozenset()
    has_masks: bool = False
    style: HouseStyle = field(default_factory=HouseStyle)

    @property
    def counted(self) -> dict[str, Number]:
        """The values that are numbers, by figure."""
        return {code: c.value for code, c in self.values.items() if c.value is not None}

    def figures_in(self, text: str) -> list[Binding]:
        """Return the text's bindings; a narrowed one is widened again where the counts say so."""
        town = TownSetting(
            names=self.names,
            sittings=self.known.sittings,
            session_months=self.known.session_months,
            cut_off=self.cut_off,
            normalize=self.hears,
            frame=self.frame,
            subject=self.subject,
        )
        counted = self.counted
        named = self.bindings.get(text) or name_figures(text, town)
        return [self._as_counted(binding, counted) for binding in named]

    def _as_counted(self, binding: Binding, counted: Mapping[str, Number]) -> Binding:
        wider = binding.wider
        if wider is None or binding.session_parts:
            return settle_session(binding, counted)
        is_same = wider.code == HOSTS and counted.get(binding.code) == counted.get(HOSTS)
        if is_same or binding.code not in self.values:
            return replace(wider, slot=binding.slot)
        return binding

    def facts(self, numbers: Iterable[BoundNumber]) -> Facts:
        """Return the proofreading facts for a text with these numbers."""
        exact = {code: n for code, n in self.counted.items() if not self.values[code].unfilled}
        return Facts(
            numbers=tuple(numbers),
            counted=exact,
            confirmed=self.confirmed,
            town=self.known.town,
            year=self.year,
            last_year=self.last_year,
            cut_off=self.cut_off,
            style=self.style,
        )
