"""Search the totals and records for the words that the clerk types into a blank."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from daibiao.figures.codes import figure_of, is_of_stocks
from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.count import FigureResult
from daibiao.figures.figure import Figure
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.subjects import SubjectKind
from daibiao.figures.subperiods import days_of, stretch_between
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.linked_values import may_stand_for, operands_of
from daibiao.papers.reports.checking.reading import ValueSpan
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.facts.owner_codes import code_for
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.figure_answers import AskedFigures, read_question
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.reader.binding import link_to
from daibiao.papers.reports.reader.label_counts import fits_unit
from daibiao.papers.reports.reader.selection import RowSelection, in_days
from daibiao.papers.reports.reader.session_names import is_same_session, sessions_named_in
from daibiao.papers.reports.review.offers import ValueOffer
from daibiao.papers.reports.review.paper_review import PaperReview

MAX_TOTALS = 5
MAX_RECORDS = 3
MAX_FIGURES_TO_INSERT = 8


@dataclass
class ValueAnswers:
    """The results of a search for a blank's value: the suggested values (`offers`), best first.

    `uncounted` are matching totals without an exact number. `lacks_likeliest` means that the first
    of those is the best match.
    """

    offers: list[ValueOffer] = field(default_factory=list)
    uncounted: list[FigureResult] = field(default_factory=list)
    lacks_likeliest: bool = False


def find_totals(words: str, facts: ReportFacts) -> list[Figure]:
    """Return the statistics that the words may mean in this paper, best first. Raises Refused."""
    codes = _codes_asked(words, facts, RowSelection(subject=facts.scope.subject))
    return [*filter(None, map(figure_of, dict.fromkeys(codes)))][:MAX_FIGURES_TO_INSERT]


def answers_for(words: str, place: ValueSpan, review: PaperReview) -> ValueAnswers:
    """Return the totals, then single records' values, that a search typed at a value finds.

    Totals are filtered like the value's paragraph or cell, unless the words name another. Raises
    Refused for a time that is not understood.
    """
    amount, index = place.mention.amount, review.reader.period.records.index
    answers = _totals_for(words, place, review) if amount else ValueAnswers()
    if amount is None or amount.unit:  # a bare cell may be meant to hold the words themselves
        terms = ReadText(words, index.reader.read(words)).terms
        answers.offers += _record_offers(dict.fromkeys(terms, 1.0), place, review)
    return answers


def _totals_for(words: str, place: ValueSpan, review: PaperReview) -> ValueAnswers:
    facts, amount = review.facts, place.mention.amount
    unit = amount.unit.replace("％", "%") if amount else ""
    codes = _codes_asked(words, facts, _selection_at(place, review), unit)
    if owner := review.finder.ranker.owner_at(place):
        codes = (code_for(owner, code) for code in codes)
    fitting = (code for code in codes if figure_of(code) and fits_unit(link_to(code), unit))
    wanted = [*dict.fromkeys(fitting)][:MAX_TOTALS]
    facts.count_figures(wanted)
    answers, shown = ValueAnswers(), set[object]()
    for total in map(facts.assessed, wanted):
        counted = total.figure.source.name, total.figure.measure, total.value
        if counted in shown and is_query(total.figure.code):  # it repeats a named figure
            continue
        shown.add(counted)
        offers = [*_offer(Operand(total.figure.code), place, review)]
        answers.offers += offers
        if not offers and (total.value is None or total.basis.is_partial):
            answers.uncounted.append(total)
            answers.lacks_likeliest |= not answers.offers
    return answers


def _selection_at(place: ValueSpan, review: PaperReview) -> RowSelection:
    """Return the record filter for a value: the clerk's for the paragraph, or by its text."""
    scope, read = review.finder.ranker.scope_at(place), review.reader.figure_at(place).selection
    is_as_read = (scope.subject, scope.months) == (read.session or read.subject, read.days)
    return read if is_as_read else RowSelection(subject=scope.subject, days=scope.months)


def _codes_asked(
    words: str, facts: ReportFacts, selection: RowSelection, unit: str | None = None
) -> Iterator[str]:
    """Yield the codes of the statistics that the words ask for, limited by `selection`.

    For a table cell, whose `unit` is "", only exact matches are yielded.
    """
    scope = facts.scope
    town = town_setting(scope, facts.town_names, words if sessions_named_in(words) else "")
    if selection.subject and selection.subject.kind is SubjectKind.SESSION:
        selection = replace(selection, session=selection.subject, subject=None)
    for name in sessions_named_in(words):
        held = town.sittings_of_period
        meant = [
            sitting
            for sitting in held
            if is_same_session(name, f"{sitting.term}届{sitting.number}次")
        ]
        if len(meant) != 1:
            return
        session = town.subject_for(SubjectKind.SESSION, meant[0].key)
        words, selection = words.replace(name, ""), replace(selection, session=session, days="")
    asked = read_question(words, scope.place, scope.period, unit or "", is_exact=unit == "")
    if asked.names_whom:
        selection = replace(selection, subject=None, names=())
    if asked.days:
        selection = replace(selection, session=None, days="")
    # What a paragraph has named may have ended, but a paper on one deputy has only that deputy's.
    wider = RowSelection(subject=selection.subject)
    for code in _in_asked_days(asked, scope.period):
        for rows in dict.fromkeys((selection, wider)):
            narrowed, left_out = rows.narrow(code, town)
            if not left_out:
                yield narrowed


def _in_asked_days(asked: AskedFigures, period: Period) -> Iterator[str]:
    """Yield the asked statistics' codes limited to the asked days, skipping any that cannot be."""
    days = asked.days or period
    months = "-".join(map(str, dict.fromkeys((days.first.month, days.last.month))))
    is_of_months = days.first in period and days.last in period and days_of(months, period) == days
    stretch = months if is_of_months else stretch_between(days)
    for code in (figure.code for figure in asked.figures):
        if days == period or (is_of_stocks(code) and days.last >= period.last):
            yield code
        elif own := in_days(code, stretch_between(days) if is_of_stocks(code) else stretch, period):
            yield own
        elif days == period.a_year_earlier and figure_of(f"{code}{AGAINST}{LAST_YEAR}"):
            yield f"{code}{AGAINST}{LAST_YEAR}"


def _offer(operand: Operand, place: ValueSpan, review: PaperReview) -> Iterator[ValueOffer]:
    """Yield the recorded value `operand` as a suggestion, if it is exact and suits the blank."""
    offers = review.finder.value_of(Link(LinkAuthor.CLERK, (operand,)), place)
    return (offer for offer in offers if offer.words)


def _record_offers(
    terms: dict[str, float], place: ValueSpan, review: PaperReview
) -> list[ValueOffer]:
    """Return the values of the records that have most of these terms."""
    index = review.reader.period.records.index
    scores = index.search({term: weight for term, weight in terms.items() if len(term) > 1})
    entries = sorted(
        (indexed for indexed in scores if not indexed.fact.total), key=scores.__getitem__
    )
    offers: list[ValueOffer] = []
    for entry in reversed(entries[-MAX_RECORDS:]):
        values = operands_of(entry.fact, index).items()
        fitting = (key for key, value in values if may_stand_for(place.mention, value.mention))
        # A record's line and its columns often give the same value twice.
        by_words: dict[str, ValueOffer] = {}
        for offer in (offer for key in fitting for offer in _offer(key, place, review)):
            by_words.setdefault(offer.words, offer)
        offers += by_words.values()
    return offers[:MAX_RECORDS]
