"""Find which statistic each number or blank of a paper may mean, and load those totals."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from daibiao.figures.comparisons import AGAINST, LAST_YEAR, YEAR_COMPARISONS
from daibiao.lib.cache import LruCache
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.text_context import count_context
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.links import Link
from daibiao.papers.reports.reader.binding import NumberBinding, link_to
from daibiao.papers.reports.reader.paper import NONE_CHOSEN, Chosen, name_figures
from daibiao.papers.reports.reader.selection import SESSIONS_HELD, RowSelection
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.uploads.renewing.doubts import CLASS_C
from daibiao.papers.reports.uploads.renewing.numbers import (
    bindings_of,
    is_doubtful_zero,
    withholding_reason,
)
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext

MAX_TEXTS_KEPT = 4


@dataclass(frozen=True)
class NamedFigure:
    """The totals that one number or blank of a paper may count.

    `names` has the total of its identified statistic or best candidate, and perhaps an equally
    valid one. With `is_certain` a blank would be filled from the first, and another number is an
    error; with `is_likely` that is a question. `offers` are all candidates, and `codes` their
    statistics' codes. `why` says why it is not filled, and `selection` which rows its text is
    about. `compared` has last year's total if the number `is_change`, a rise or fall. `rivals` are
    the runner-up totals of an unidentified number.
    """

    names: tuple[Fact, ...] = ()
    is_certain: bool = False
    is_likely: bool = False
    offers: tuple[Link, ...] = ()
    codes: tuple[str, ...] = ()
    why: str = ""
    selection: RowSelection = RowSelection()  # noqa: RUF009 - it is immutable
    compared: tuple[Fact, ...] = ()
    is_change: bool = False
    rivals: tuple[Fact, ...] = ()

    @property
    def is_out_of_scope(self) -> bool:
        """Whether the number may be of another time or another body, so that no total fits."""
        return bool(self.selection.other_time or self.selection.other_actor)


class FigureNamer:
    def __init__(self, book: FactBook) -> None:
        self._book = book
        self._kept: LruCache[dict[int, NamedFigure]] = LruCache(MAX_TEXTS_KEPT)

    def figures_in(self, text: str, chosen: Chosen = NONE_CHOSEN) -> dict[int, NamedFigure]:
        """Return the candidate statistics of each number or blank, by its offset in the text."""
        facts = self._book.facts
        if facts.scope.is_of_event:
            return {}
        town = town_setting(facts.scope, facts.town_names, text)
        key = repr((text, chosen, town.remembered))
        return self._kept.get(key, lambda: self._read(text, town, chosen))

    def _read(self, text: str, town: TownSetting, chosen: Chosen) -> dict[int, NamedFigure]:
        named = name_figures(text, town, chosen)
        codes = (
            code
            for binding in named
            for code in (binding.best, *binding.also_true, _compared(binding), *_rivals(binding))
        )
        facts = self._book.facts
        counted = count_context(facts, facts.scope.year, town, (*codes, SESSIONS_HELD, CLASS_C))
        context = replace(counted, bindings={text: named})
        bindings = bindings_of(text, context)
        return {binding.slot.start: self._named(binding, context) for binding in bindings}

    def _named(self, binding: NumberBinding, context: ReportContext) -> NamedFigure:
        code, comparison = binding.best, binding.best.partition(AGAINST)[2]
        # In last year's paper, the number beside a comparison is last year's. Here it is not.
        why = (
            withholding_reason(replace(binding, figure=code, compared_slot=None), context)
            if code
            else ""
        )
        is_first = bool(binding.offers) and not binding.offers[0].formula
        is_meant = binding.figure or (is_first and binding.may_be_recorded and not binding.why)
        names = self._totals((code, *binding.also_true) if is_meant else (), context)
        total = names[0].total if names and names[0].key == code else None
        # Last year's ledger may have been begun late, and then proves no comparison wrong.
        is_of_years = comparison in YEAR_COMPARISONS
        is_whole = not is_of_years or self._book.facts.is_comparable(code.partition(AGAINST)[0])
        is_wrong_way = is_of_years and total is not None and total.value <= 0
        is_usable = total is not None and (total.is_lower_bound or is_wrong_way or not why)
        return NamedFigure(
            names=names if is_usable or not is_of_years else (),
            is_certain=bool(binding.figure) and is_usable and is_whole,
            is_likely=binding.is_likely,
            offers=binding.offers or tuple(map(link_to, binding.codes)),
            codes=binding.codes,
            why=binding.why or (why if binding.figure or binding.is_likely else ""),
            selection=binding.selection,
            compared=self._totals([_compared(binding)], context),
            is_change=is_of_years and comparison != LAST_YEAR,
            rivals=self._totals(_rivals(binding), context),
        )

    def _totals(self, codes: Iterable[str], context: ReportContext) -> tuple[Fact, ...]:
        values = (context.values[code] for code in codes if code in context.values)
        return self._book.facts_of(
            value.code
            for value in values
            if AGAINST in value.code or not is_doubtful_zero(value, context.values)
        )


def _rivals(binding: NumberBinding) -> Sequence[str]:
    is_written_guess = not (binding.figure or binding.slot.is_placeholder)
    return binding.codes[1:2] if is_written_guess else ()


def _compared(binding: NumberBinding) -> str:
    """Return the code of last year's total, if the number is a comparison with that."""
    counted, _, comparison = binding.best.partition(AGAINST)
    return f"{counted}{AGAINST}{LAST_YEAR}" if comparison in YEAR_COMPARISONS else ""
