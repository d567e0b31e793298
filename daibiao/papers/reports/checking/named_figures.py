"""Read a paper's numbers as filling reads its blanks, and load the totals that they name."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.figures.codes import figure_of, subject_of, without_subject
from daibiao.figures.comparisons import AGAINST, LAST_YEAR, YEAR_COMPARISONS
from daibiao.figures.subperiods import TIME
from daibiao.lib.cache import LruCache
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.facts.totals_to_confirm import values_of, withheld_totals
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.figure_matching.matching.reasons import OUT_OF_SCOPE, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.naming import TownSetting, codes_to_count, name_figures
from daibiao.papers.reports.figure_matching.narrowing.one_session import SESSIONS_HELD
from daibiao.papers.reports.renewing.doubts import CLASS_C
from daibiao.papers.reports.renewing.names import KnownNames
from daibiao.papers.reports.renewing.numbers import bindings_of, has_no_rows, withholding_reason
from daibiao.papers.reports.renewing.prior_bindings import NO_PRIOR_BINDINGS
from daibiao.papers.reports.renewing.report_context import ReportContext
from daibiao.papers.reports.sheet.fact_book import FactBook
from daibiao.text.prose.claims.scope import Against, Time

MAX_TEXTS_KEPT = 4
_NUMBER = lazy_re(r"[\d.,]+|[两零一二三四五六七八九十百]+(?![\d.分成])")
_MONTHS = lazy_re(rf"@{TIME.field}=[^@+]*")
# The words name a figure, but fit another as well.
_OF_TWO_FIGURES = frozenset({Reason.SEVERAL_FIGURES, Reason.TWO_IN_ONE})
# Objections that are shown beside the offers.
_TOLD_TO_HER = frozenset(
    {Reason.INHERITED_PERIOD, Reason.QUALIFIED, Reason.PER_UNIT, Reason.AVERAGE, Reason.OTHER_BODY}
    | {Reason.EARLIER_YEAR, Reason.UNCLEAR_MONTHS, Reason.TARGET, Reason.REQUIREMENT}
)
_OF_A_PART = frozenset({Reason.NARROWED_EARLIER, Reason.PART_ONLY, Reason.CANNOT_NARROW})
_OF_SOME_ROWS = _OF_A_PART | {
    *(Reason.ONE_DAY, Reason.EARLIER_YEAR, Reason.INHERITED_OWNER, Reason.UNDER_HEADING),
    *(Reason.PER_UNIT, Reason.AVERAGE),
}


@dataclass(frozen=True)
class NamedFigure:
    """What the reader finds in one number or blank.

    It `names` totals, the likeliest first. With `is_certain` a blank would be filled from the
    first, and another number is an error. `codes` are their figures, also those without a value.
    `why` says what keeps it open. One that `is_out_of_scope` is of other years, of somebody else or
    of one session, so that no total of the paper's fits it. Where the number may be only a part,
    `whole` is its total. `compared` are last year's totals. In a paper on one deputy, group or
    home, a number that `is_anothers` is the town's or somebody else's. One that `is_change` says by
    how much another has risen or fallen. `months` is the part of the year that its words name.
    One that `is_partial` is said of one place, day or case, and not of all the rows. One that
    `is_doubted` is out of scope only because it may be of one session or one level of deputies.
    """

    names: tuple[Fact, ...] = ()
    is_certain: bool = False
    codes: tuple[str, ...] = ()
    why: str = ""
    is_out_of_scope: bool = False
    whole: Fact | None = None
    compared: tuple[Fact, ...] = ()
    is_anothers: bool = False
    is_change: bool = False
    months: str = ""
    is_partial: bool = False
    is_doubted: bool = False

    @property
    def is_of_a_part(self) -> bool:
        """Whether each of its figures is narrowed, as to a township, so that no whole fits."""
        return bool(self.codes) and all("@" in without_subject(code) for code in self.codes)


class FigureNamer:
    def __init__(self, book: FactBook) -> None:
        self._book = book
        self._kept: LruCache[dict[int, NamedFigure]] = LruCache(MAX_TEXTS_KEPT)

    def figures_in(self, text: str) -> dict[int, NamedFigure]:
        """Return the figures by the offsets of their numbers in the text."""
        if self._book.facts.scope.is_of_event:
            return {}
        return self._kept.get(text, lambda: self._read(text))

    def _read(self, text: str) -> dict[int, NamedFigure]:
        """The rules may go by a number's size, so the text is read with its numbers and without.

        A template is filled by the second reading, and last year's paper by the first.
        """
        facts = self._book.facts
        setting = town_setting(facts.scope, facts.town_names, text)
        named = {text: name_figures(text, setting)}
        template = _with_blanks(text, named[text])
        if template != text:
            named[template] = name_figures(template, setting)
        context = self._context(named, setting)
        as_written, *others = (self._figures(one, context) for one in named)
        as_blank = others[0] if others else as_written
        return {at: _joined(as_blank.get(at, figure), figure) for at, figure in as_written.items()}

    def _context(self, named: Mapping[str, Sequence[Binding]], town: TownSetting) -> ReportContext:
        facts, bindings = self._book.facts, [one for own in named.values() for one in own]
        codes = [*codes_to_count(bindings), *_last_years_codes(bindings), SESSIONS_HELD, CLASS_C]
        codes = [code for code in dict.fromkeys(codes) if self._can_count(code)]
        facts.count_figures(codes)
        totals = {code: facts.assessed(code) for code in codes}
        known = KnownNames(
            town=facts.scope.place.name,
            homes=(),
            sittings=town.sittings,
            session_months=town.session_months,
        )
        return ReportContext(
            known=known,
            year=facts.scope.year,
            cut_off=town.cut_off,
            values=values_of(totals, withheld_totals(totals)),
            names=town.names,
            bindings=named,
        )

    def _can_count(self, code: str) -> bool:
        is_of_last_year = code.partition(AGAINST)[2] in YEAR_COMPARISONS
        return figure_of(code) is not None and (not is_of_last_year or self._has_last_year)

    @property
    def _has_last_year(self) -> bool:
        facts = self._book.facts
        return facts.scope.town is None or facts.has_last_year

    def _figures(self, text: str, context: ReportContext) -> dict[int, NamedFigure]:
        bindings = bindings_of(text, context, NO_PRIOR_BINDINGS)
        figures = {one.slot.start: _with_claim(self._named(one, context), one) for one in bindings}
        if self._book.facts.scope.subject:
            others = (
                at
                for at, one in figures.items()
                if one.codes and not any(map(subject_of, one.codes))
            )
            figures |= {at: replace(figures[at], is_anothers=True) for at in others}
        for comparison, code in _comparisons(bindings):
            if self._can_count(code):
                figure = figures[comparison.slot.start]
                compared = (*figure.compared, *self._book.facts_of([code]))
                figures[comparison.slot.start] = replace(figure, compared=compared)
        return figures

    def _named(self, binding: Binding, context: ReportContext) -> NamedFigure:
        if binding.figure is None:
            codes = binding.alternatives if binding.reason in _OF_TWO_FIGURES else ()
            is_outside = binding.reason in OUT_OF_SCOPE or binding.doubt is not None
            is_part = binding.reason in _OF_A_PART and len(binding.alternatives) == 1
            wholes = self._totals(binding.alternatives if is_part else (), context)
            return NamedFigure(
                whole=next((one for one in wholes if one.total and one.total.unit != "%"), None),
                names=self._totals(codes, context),
                codes=_readings(binding),
                why=binding.why if is_outside or binding.reason in _TOLD_TO_HER else "",
                is_out_of_scope=is_outside,
                is_doubted=binding.doubt is not None,
            )
        codes = (binding.figure, *filter(None, [binding.second_reading, binding.also_true]))
        # In last year's paper, the number beside a comparison is last year's. Here it is not.
        why = withholding_reason(replace(binding, compared_slot=None), context)
        names = self._totals(codes[:1] if binding.is_all_done else codes, context)
        if AGAINST in binding.figure:
            return self._comparison(binding.figure, names, why)
        is_floor = len(names) == 1 and bool(names[0].total and names[0].total.is_lower_bound)
        is_first = bool(names) and names[0].key == binding.figure
        return NamedFigure(names, is_first and (is_floor or not why), codes, why)

    def _comparison(self, code: str, names: tuple[Fact, ...], why: str) -> NamedFigure:
        """Last year's ledger may have been begun late, and then proves no comparison wrong."""
        whole, _, other = code.partition(AGAINST)
        is_whole = other not in YEAR_COMPARISONS or self._book.facts.is_comparable(whole)
        is_reversed = is_whole and any(one.total and one.total.value <= 0 for one in names)
        if why and not is_reversed:
            return NamedFigure(codes=(code,), why=why)
        return NamedFigure(names, bool(names) and is_whole, (code,), why)

    def _totals(self, codes: Iterable[str], context: ReportContext) -> tuple[Fact, ...]:
        values = (context.values[code] for code in codes if code in context.values)
        return self._book.facts_of(
            one.code for one in values if AGAINST in one.code or not has_no_rows(one)
        )


def _with_claim(figure: NamedFigure, binding: Binding) -> NamedFigure:
    if binding.claim is None:
        return figure
    scope = binding.claim.scope
    return replace(
        figure,
        is_change=scope.against is Against.CHANGE,
        months=scope.months,
        is_partial=binding.reason in _OF_SOME_ROWS,
    )


def _readings(binding: Binding) -> tuple[str, ...]:
    """Return an open number's figures. After a sentence on some months it may be the year's."""
    codes = binding.alternatives
    if binding.reason is not Reason.INHERITED_PERIOD:
        return codes
    return tuple(dict.fromkeys((*(_MONTHS.sub("", code) for code in codes), *codes)))


def _with_blanks(text: str, bindings: Iterable[Binding]) -> str:
    """Return the text with X for each sign of its numbers."""
    signs = list(text)
    for slot in (binding.slot for binding in bindings if not binding.slot.is_placeholder):
        number = _NUMBER.search(text, slot.start, slot.end)
        if number and number[0] != "一":  # mostly an article
            signs[number.start() : number.end()] = "X" * len(number[0])
    return "".join(signs)


def _joined(as_blank: NamedFigure, as_written: NamedFigure) -> NamedFigure:
    """Where the two readings differ, either may agree, and neither is certain."""
    if not as_blank.names:
        return as_written
    if as_blank.names[:1] == as_written.names[:1]:
        return replace(as_blank, is_certain=as_blank.is_certain and as_written.is_certain)
    names = tuple(dict.fromkeys((*as_blank.names, *as_written.names)))
    return replace(as_blank, names=names, is_certain=False)


def _comparisons(bindings: Sequence[Binding]) -> Iterator[tuple[Binding, str]]:
    """Yield each number that compares with last year, and last year's total of the one before."""
    last = ""
    for binding in bindings:
        scope = binding.claim.scope if binding.claim else None
        compares = scope and (scope.against is Against.CHANGE or scope.time is Time.PAST)
        last = binding.code.partition(AGAINST)[0] or last
        if last and (compares or binding.code.partition(AGAINST)[2] in YEAR_COMPARISONS):
            yield binding, f"{last}{AGAINST}{LAST_YEAR}"


def _last_years_codes(bindings: Sequence[Binding]) -> Iterator[str]:
    return (code for _, code in _comparisons(bindings))
