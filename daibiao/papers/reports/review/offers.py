"""Find the recorded values that a blank or a written number may mean."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property

from daibiao.figures.codes import subject_of, without_subject
from daibiao.figures.comparisons import AGAINST, SHARE_OF, YEAR_COMPARISONS
from daibiao.papers.reports.check_results import CheckedValue, Fact
from daibiao.papers.reports.checking.formulas import PERCENT
from daibiao.papers.reports.checking.linked_values import may_stand_for, operands_of, resolve
from daibiao.papers.reports.checking.offers import offered_by_words
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan, is_comparable
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.facts.town_setting import remembered_for
from daibiao.papers.reports.facts.typed_values import TYPED
from daibiao.papers.reports.links import Link, LinkAuthor, Links, Operand
from daibiao.papers.reports.reader.binding import link_to
from daibiao.papers.reports.reader.phrases import ChoiceSource, RememberedFigures
from daibiao.papers.reports.review.ranked_counts import CountRanker
from daibiao.papers.reports.scopes.paragraph_scope import ParagraphScope
from daibiao.text.prose.quantities.amounts import find_amounts

MAX_OFFERS = 3
TYPED_BEFORE = "上次填的"


@dataclass(frozen=True)
class ValueOffer:
    """A recorded value suggested for a blank or a number; `words` is the text to fill in.

    If the first suggestion `is_likely`, it is highlighted, so that Enter takes it.
    """

    link: Link
    recorded: str
    fact: Fact
    words: str = ""
    chosen_before: str = ""  # who chose this figure for the same wording
    is_likely: bool = False

    @property
    def number(self) -> Decimal | None:
        """The suggested number in the blank's unit, as 3 for 3万人; None for a date."""
        amounts = find_amounts(self.words) if "月" not in self.words else []
        return amounts[0].value / amounts[0].scale if amounts else None

    @property
    def counts_what(self) -> str:
        """A description of the value; the only suggested formula is a satisfaction rate."""
        if self.link.formula and self.link.linker is LinkAuthor.PROGRAM:
            return f"{self.fact.text.partition('：')[0]}：满意和基本满意的占比（{self.recorded}）"
        return self.recorded

    @property
    def key(self) -> str:
        """A digest of the value and its source, so that a click takes only what was shown."""
        return identity_of(self.recorded, *(key for key, _ in self.link.operands))


class OfferFinder:
    """Finds the recorded values to suggest for a paper's blanks and numbers."""

    def __init__(
        self, reader: PaperReader, links: Links, scopes: Mapping[int, ParagraphScope]
    ) -> None:
        self._reader, self._links = reader, links
        self._facts, self._records = reader.period.book.facts, reader.period.records
        self.ranker = CountRanker(reader, links, scopes)

    def count_for(self, places: Iterable[ValueSpan]) -> None:
        """Compute and cache, in one batch, each statistic that may be offered for these values."""
        links = (link for place in places for link in self.ranker.offers_at(place))
        self._reader.period.book.load(key for link in links for key, _ in link.operands)

    def for_blank(self, place: ValueSpan) -> tuple[ValueOffer, ...]:
        """Return values to suggest for a blank: its linked one, earlier choices, then guesses."""
        link = self._links.get(place.key)
        has_no_record = link and link.linker is LinkAuthor.CLERK and not link.operands
        return () if has_no_record else _best(self._offers_for_blank(place, link))

    def may_guess(self, place: ValueSpan) -> bool:
        """Return whether the value is a number that a record may hold, and not a future target."""
        is_number = place.mention.amount is not None and is_comparable(place.mention, "")
        return is_number and not self._reader.layout.is_plan(place.sentence)

    def for_number(self, place: ValueSpan) -> tuple[ValueOffer, ...]:
        """Return the recorded values that a written number without a known source may mean."""
        return _best(self._guesses(place))

    def for_question(self, place: ValueSpan, value: CheckedValue) -> tuple[ValueOffer, ...]:
        """Return as a suggestion the recorded value that a doubtful written one differs from."""
        if value.linker is LinkAuthor.MODEL:
            return (*self.value_of(self._links.get(place.key), place),)
        if value.linker is LinkAuthor.PROGRAM and value.counterpart:
            operands = operands_of(value.counterpart, self._records.index).items()
            for operand, recorded in operands:
                is_meant = recorded.name == value.recorded or len(operands) == 1
                if is_meant and may_stand_for(place.mention, recorded.mention):
                    link = Link(LinkAuthor.PROGRAM, (operand,))
                    return (ValueOffer(link, recorded.name, recorded.fact),)
        return ()

    def other_readings(self, place: ValueSpan) -> tuple[ValueOffer, ...]:
        """Return the other totals that a filled number's words may mean, where they differ."""
        links = (link_to(fact.key) for fact in self._reader.figure_at(place).names)
        offers = (offer for link in links for offer in self.value_of(link, place))
        return _best(offer for offer in offers if offer.words != place.mention.words)

    def value_of(self, link: Link | None, place: ValueSpan) -> Iterator[ValueOffer]:
        """Yield the recorded value that `link` points to, if it suits this blank or number."""
        if link and link.operands and (linked := resolve(link, place.mention, self._records)):
            words = linked.words_like(place.mention, self._records.period.book_year)
            yield ValueOffer(link, linked.value.name, linked.value.fact, words)

    def _offers_for_blank(self, place: ValueSpan, link: Link | None) -> Iterator[ValueOffer]:
        is_due = not self._reader.layout.is_plan(place.sentence)
        phrase = self._reader.phrase_of(place)
        for offer in self.value_of(link, place):
            yield replace(offer, is_likely=is_due)
        chosen = self._remembered.get(phrase, {})
        remembered = self._remembered_offers(chosen, place)
        # If a figure is likely, the reader has weighed the earlier choices and the text's rows.
        if not self._reader.figure_at(place).is_likely:
            yield from remembered
        for offer in self.value_of(link_to(TYPED + phrase) if self._facts.typed else None, place):
            yield replace(offer, chosen_before=TYPED_BEFORE, is_likely=is_due)
        for offer in self._guesses(place):
            yield replace(offer, chosen_before=chosen.get(offer.fact.key, ""))
        yield from remembered

    @cached_property
    def _remembered(self) -> RememberedFigures:
        scope = self._facts.scope
        return remembered_for(scope.town, scope.subject) if scope.town else {}

    def _remembered_offers(
        self, chosen: Mapping[str, ChoiceSource], place: ValueSpan
    ) -> Iterator[ValueOffer]:
        """Yield the statistics chosen before for this phrase, unless this text adds a filter."""
        figure = self._reader.figure_at(place)
        is_due = not self._reader.layout.is_plan(place.sentence)
        for code, source in chosen.items():
            is_change = code.partition(AGAINST)[2] in YEAR_COMPARISONS
            is_likely = is_due and not figure.is_likely and source is not ChoiceSource.UNSIGNED
            if is_change or not (figure.is_change or figure.selection.narrows):
                for offer in self.value_of(Link(LinkAuthor.CLERK, (Operand(code),)), place):
                    yield replace(offer, chosen_before=source, is_likely=is_likely)

    def _guesses(self, place: ValueSpan) -> Iterator[ValueOffer]:
        """Yield the likely total, then a similarly worded record's value, then other totals."""
        reader, ranker = self._reader, self.ranker
        links = ranker.offers_at(place)
        counts = [offer for link in links for offer in self._total_of(link, place)]
        for offer in counts[:2]:  # a county's sum is there twice
            is_empty_part = offer.number == 0 and "@" in without_subject(offer.fact.key)
            if offer.link == links[0] and not is_empty_part and ranker.is_likely(place, offer.link):
                yield replace(offer, is_likely=True)
        is_plain = not (reader.figure_at(place).is_change or reader.layout.is_plan(place.sentence))
        alike = [
            offer
            for operand in (offered_by_words(place, reader) if is_plain else ())
            for offer in self.value_of(Link(LinkAuthor.PROGRAM, (operand,)), place)
        ]
        yield from (offer for offer in alike if not offer.fact.total)
        if self._facts.scope.subject and links and subject_of(links[0].operands[0].key):
            # The town's total would pass for a deputy's own where that is unknown, or 0.
            yield from (offer for offer in counts if subject_of(offer.fact.key))
            return
        yield from (offer for offer in counts if not offer.fact.total or offer.fact.total.value)
        yield from () if ranker.owner_at(place) else alike

    def _total_of(self, link: Link, place: ValueSpan) -> Iterator[ValueOffer]:
        """Yield the total that `link` points to, even a county's incomplete sum.

        Only a person may choose such a sum.
        """
        for offer in self.value_of(link, place):
            if AGAINST + SHARE_OF in offer.fact.key and (offer.number or 0) > PERCENT:
                continue  # its part and its whole are of different rows
            if not offer.words and self._records.is_of_county:
                as_chosen = self.value_of(replace(link, linker=LinkAuthor.CLERK), place)
                yield from (replace(chosen, link=link) for chosen in as_chosen)
            yield offer


def _best(offers: Iterable[ValueOffer]) -> tuple[ValueOffer, ...]:
    """Return the first few suggestions with distinct values, skipping inexact ones."""
    by_words: dict[str, ValueOffer] = {}
    for offer in (candidate for candidate in offers if candidate.words):
        first = by_words.setdefault(offer.words, offer)
        by_words[offer.words] = replace(first, is_likely=first.is_likely or offer.is_likely)
        if len(by_words) == MAX_OFFERS:
            break
    return (*by_words.values(),)
