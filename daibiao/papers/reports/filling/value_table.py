"""List a paper's values and blanks, each beside what it was filled from or compared with."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import StrEnum

from daibiao.figures.codes import subject_of, without_subject
from daibiao.figures.comparisons import AGAINST, SHARE_OF, YEAR_COMPARISONS
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import in_chinese
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.check_results import CheckedSentence, CheckedValue, Fact, ValueVerdict
from daibiao.papers.reports.checking.formulas import PERCENT
from daibiao.papers.reports.checking.linked_values import may_stand_for, operands_of, resolve
from daibiao.papers.reports.checking.offers import offered_by_words
from daibiao.papers.reports.checking.paper_reader import PaperReader, ValueSpan, is_comparable
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.drafts.review import OpenPlace
from daibiao.papers.reports.facts.queries import current_term
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.facts.typed_values import TYPED
from daibiao.papers.reports.filling.paragraph_scope import ParagraphScope
from daibiao.papers.reports.filling.ranked_counts import CountRanker
from daibiao.papers.reports.links import UNREAD_QUERY, Link, LinkAuthor, Links, Operand
from daibiao.papers.reports.reader.phrases import ChoiceSource
from daibiao.papers.reports.uploads.renewing.edits import UNCHECKED
from daibiao.papers.reports.uploads.renewing.subject_names import find_subject_blanks
from daibiao.text.prose.periods import read_period
from daibiao.text.prose.quantities.amounts import find_amounts

_OWN_CONGRESS = lazy_re(r"(?<![县市区旗省国党委])第$")
_OWN_SESSION = lazy_re("(?<![县市区旗省国])第?.{1,3}届(?:人民代表大会|人大)$")
MAX_OFFERS = 3
NO_FACT = "none"
SUGGESTED = "suggested"
TYPED_BEFORE = "上次填的"


class RowGone(Refused):
    def __init__(self) -> None:
        super().__init__("台账或正文刚有变化，没有改动。请看过现在的正文再按一次。")


class ValueState(StrEnum):
    """The status of a value or blank in a paper; the first three need the clerk."""

    ERROR = "error"
    QUESTION = "question"
    OPEN = "open"
    LEFT = "left"
    FILLED = "filled"
    NOT_COMPARED = "not_compared"
    AGREES = "agrees"

    @property
    def label(self) -> str:
        return _LABELS[self]

    @property
    def needs_clerk(self) -> bool:
        return self in {ValueState.ERROR, ValueState.QUESTION, ValueState.OPEN}


_LABELS = dict(
    zip(ValueState, ("不符", "待确认", "待填", "留空", "已填上", "没能核对", "一致"), strict=True)
)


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
        """Its value in the blank's unit, as 3 for 3万人; None for a day."""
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


@dataclass(frozen=True, kw_only=True)
class ValueRow:
    """One value or blank of a paper, at `start:end` of the draft, with its state.

    Only a row with a `place` can have a link. `before` and `after` are the rest of its sentence. An
    open row `is_marked` if it has words with 【待核】, and `why` says why it was not filled. A
    blank that no link can fill may have a `suggestion`. `earlier` is what the template had here,
    and `heading` that of a cell's column.
    """

    state: ValueState
    start: int
    end: int
    paragraph: int
    before: str
    words: str
    after: str
    place: ValueSpan | None = None
    value: CheckedValue | None = None
    offers: tuple[ValueOffer, ...] = ()
    is_marked: bool = False
    why: str = ""
    suggestion: str = ""
    earlier: str = ""
    heading: str = ""

    @property
    def is_routine(self) -> bool:
        """Whether it is a year, or a session's name, that agrees and was not changed."""
        mention = self.place.mention if self.place else None
        if mention is None or self.state is not ValueState.AGREES or self.earlier:
            return False
        return mention.family in {"term", "session"} or bool(mention.time and mention.time.is_year)

    @property
    def likely_offer(self) -> ValueOffer | None:
        return next((offer for offer in self.offers[:1] if offer.is_likely), None)

    @property
    def first_key(self) -> str:
        return self.offers[0].key if self.offers else SUGGESTED

    @property
    def can_be_linked(self) -> bool:
        """Whether the clerk may pick a source: for a number, a day, or a compared value."""
        if self.place is None or self.state is ValueState.LEFT:
            return False
        mention = self.place.mention
        is_value = mention.amount or (mention.time and mention.family == "day")
        return bool(is_value or self.state.needs_clerk or (self.value and self.value.facts))

    @property
    def takes_typing(self) -> bool:
        """Whether it is a blank, or a number that was filled into one."""
        is_number = self.place is not None and self.place.mention.amount is not None
        return self.state is ValueState.OPEN or (self.state is ValueState.FILLED and is_number)

    @property
    def span(self) -> str:
        return f"{self.start}-{self.end}"

    def chosen_link(self, key: str) -> Link:
        """Return the clerk's link for the offer with this key, or for NO_FACT. Raises RowGone."""
        if key == NO_FACT:
            return Link(LinkAuthor.CLERK)
        for offer in self.offers:
            if offer.key == key:
                return replace(offer.link, linker=LinkAuthor.CLERK)
        raise RowGone


def value_rows(
    reader: PaperReader,
    checked: Sequence[CheckedSentence],
    links: Links,
    open_places: Sequence[OpenPlace] | None = None,
    scopes: Mapping[int, ParagraphScope] | None = None,
) -> list[ValueRow]:
    """Return a row for each value and blank, in text order, those that need the clerk first.

    `open_places` are a stored report's blanks; by default the reader finds them. `scopes` are those
    that the clerk gave to paragraphs.
    """
    draft, reader = reader.draft, reader.with_links(links)
    places = {place.span_in(draft): place for place in reader.places.values()}
    if open_places is None:
        open_places = [OpenPlace(*span, "", "") for span, one in places.items() if one.is_blank]
    blanks = [(one, _place_at(one, places)) for one in open_places]
    values = {(one.start, value.start): value for one in checked for value in one.values}
    written = [
        (place, value)
        for (start, end), place in places.items()
        if (value := values.get((place.sentence.start, place.mention.start)))
        and not any(start < one.end and one.start < end for one in open_places)
    ]
    unknown = [place for place, value in written if _wants_offers(value, place, reader)]
    wanted = {place.key for place in (*unknown, *(place for _, place in blanks)) if place}
    ranker = CountRanker(reader, links, scopes or {})
    counts = {one.key: ranker.offers_at(one) for one in places.values() if one.key in wanted}
    reader.period.book.load(
        key for own in counts.values() for one in own for key, _ in one.operands
    )
    guesses = {
        place.key: _guessed_offers(place, reader, ranker, counts[place.key])
        for place in places.values()
        if place.key in wanted
    }
    rows = [_open_row(one, place, reader, links, guesses) for one, place in blanks]
    for place, value in written:
        offers: Iterable[ValueOffer] = ()
        if value.is_question:
            offers = _offers_of_question(value, place, reader, links)
        elif place.key in counts:
            offers = _best(guesses[place.key])
        row = _row(_state_of(value), draft, *place.span_in(draft))
        rows.append(replace(row, place=place, value=value, offers=(*offers,)))
    rows = [*_with_suggestions(rows, draft.text, reader.period.book.facts.scope)]
    return sorted(rows, key=lambda row: (not row.state.needs_clerk, row.start))


def _with_suggestions(
    rows: Sequence[ValueRow], text: str, scope: ReportScope
) -> Iterator[ValueRow]:
    """Suggest the name of the paper's subject, and the numbers for 第××届 and 第××次会议."""
    names = [*find_subject_blanks(text, scope.subject.kind)] if scope.subject else []
    for row in rows:
        name = next((span for span in names if span[0] <= row.start < span[1]), None)
        if row.state is not ValueState.OPEN:
            yield row
        elif name:
            whole = replace(row, start=name[0], end=name[1], words=text[slice(*name)])
            yield replace(whole, suggestion=scope.subject_name)
        elif row.after.startswith("届") and _OWN_CONGRESS.search(row.before) and scope.town:
            number = "".join(in_chinese(term.number) for term in current_term(scope))
            yield replace(row, suggestion=number)
        elif row.words.endswith("次会议") and _OWN_SESSION.search(row.before):
            number = _session_number(row.before + row.after, scope)
            yield replace(row, suggestion=number and f"第{number}次会议")
        elif row.after.startswith("次会议") and _OWN_SESSION.search(row.before.removesuffix("第")):
            yield replace(row, suggestion=_session_number(row.before + row.after, scope))
        else:
            yield row


def _session_number(words: str, scope: ReportScope) -> str:
    """Return the number of the period's only session, or of the one in the month of the words."""
    held = town_setting(scope, {}, f"{words}次会议").sittings_of_period
    if ends := read_period(words).ends:
        held = [one for one in held if one.day.month == ends[0].month]
    return in_chinese(held[0].number) if len(held) == 1 else ""


def other_readings(place: ValueSpan, reader: PaperReader) -> tuple[ValueOffer, ...]:
    """Return the other totals that a filled number's words may mean, where their values differ."""
    links = (
        Link(LinkAuthor.PROGRAM, (Operand(fact.key),)) for fact in reader.figure_at(place).names
    )
    offers = (offer for link in links for offer in _offer(link, place, reader))
    return _best(offer for offer in offers if offer.words != place.mention.words)


def first_offers(
    place: ValueSpan, reader: PaperReader, ranker: CountRanker
) -> tuple[ValueOffer, ...]:
    """Return the values that would be suggested if this one had no link, none highlighted."""
    offers = _guessed_offers(place, reader, ranker, ranker.offers_at(place))
    return tuple(replace(offer, is_likely=False) for offer in _best(offers))


def _wants_offers(value: CheckedValue, place: ValueSpan, reader: PaperReader) -> bool:
    """Whether it is a written number of which nobody has said yet what it counts."""
    is_unknown = value.verdict is ValueVerdict.NOT_COMPARED and value.linker is not LinkAuthor.CLERK
    is_number = place.mention.amount is not None and is_comparable(place.mention, "")
    return is_unknown and is_number and not reader.layout.is_plan(place.sentence)


def _place_at(open_place: OpenPlace, places: dict[tuple[int, int], ValueSpan]) -> ValueSpan | None:
    for (start, end), place in places.items():
        is_value = place.mention.amount or place.mention.time
        if is_value and start < open_place.end and open_place.start < end:
            return place
    return None


def _state_of(value: CheckedValue) -> ValueState:
    if value.verdict is ValueVerdict.DIFFERS:
        return ValueState.QUESTION if value.is_question else ValueState.ERROR
    if value.verdict is ValueVerdict.NOT_COMPARED:
        return ValueState.NOT_COMPARED
    return ValueState.FILLED if value.is_filled else ValueState.AGREES


def _row(state: ValueState, draft: Draft, start: int, end: int) -> ValueRow:
    number = draft.paragraph_at(start)
    first = draft.starts[number]
    last = first + len(draft.paragraphs[number].text)
    before = MARKS.sub("", draft.text[first:start]).rpartition("。")[2]
    after = MARKS.sub("", draft.text[end:last]).partition("。")[0]
    return ValueRow(
        state=state,
        start=start,
        end=end,
        paragraph=number,
        before=before,
        words=draft.text[start:end],
        after=after,
        heading=_heading_above(draft, number, draft.text.count("\t", first, start)),
    )


def _heading_above(draft: Draft, paragraph: int, column: int) -> str:
    """Return the first row's words in this column; nothing outside a table."""
    first = paragraph
    while first and draft.paragraphs[first].kind == draft.paragraphs[first - 1].kind == "row":
        first -= 1
    cells = draft.paragraphs[first].text.split("\t") if first < paragraph else []
    return "".join(cells[column : column + 1])


def _open_row(
    one: OpenPlace,
    place: ValueSpan | None,
    reader: PaperReader,
    links: Links,
    guesses: Mapping[str, Iterable[ValueOffer]],
) -> ValueRow:
    row = _row(ValueState.OPEN, reader.draft, one.start, one.end)
    is_marked = row.words == UNCHECKED or reader.draft.text.startswith(UNCHECKED, one.end)
    offers: tuple[ValueOffer, ...] = ()
    if place:
        offers = _best(_offers_for_blank(one, place, reader, links, guesses[place.key]))
    link = links.get(place.key) if place else None
    why = one.why or (reader.figure_at(place).why if place else "")
    if link and not link.operands:
        why = UNREAD_QUERY if link.is_unread else f"台账里没有（{link.linker.label}）"
    return replace(row, place=place, offers=offers, is_marked=is_marked, why=why)


def _best(offers: Iterable[ValueOffer]) -> tuple[ValueOffer, ...]:
    """Return the first few suggestions with distinct values, skipping inexact ones."""
    by_words: dict[str, ValueOffer] = {}
    for offer in (one for one in offers if one.words):
        first = by_words.setdefault(offer.words, offer)
        by_words[offer.words] = replace(first, is_likely=first.is_likely or offer.is_likely)
        if len(by_words) == MAX_OFFERS:
            break
    return (*by_words.values(),)


def _offer(link: Link | None, place: ValueSpan, reader: PaperReader) -> Iterator[ValueOffer]:
    """Yield the link's value, if it has one that fits the place."""
    records = reader.period.records
    if link and link.operands and (linked := resolve(link, place.mention, records)):
        words = linked.words_like(place.mention, records.period.book_year)
        yield ValueOffer(link, linked.value.name, linked.value.fact, words)


def _offers_of_question(
    value: CheckedValue, place: ValueSpan, reader: PaperReader, links: Links
) -> Iterator[ValueOffer]:
    if value.linker is LinkAuthor.MODEL:
        yield from _offer(links.get(place.key), place, reader)
    if value.linker is LinkAuthor.PROGRAM and value.counterpart:
        operands = operands_of(value.counterpart, reader.period.records.index).items()
        for operand, recorded in operands:
            is_meant = recorded.name == value.recorded or len(operands) == 1
            if is_meant and may_stand_for(place.mention, recorded.mention):
                yield ValueOffer(Link(LinkAuthor.PROGRAM, (operand,)), recorded.name, recorded.fact)
                return


def _offers_for_blank(
    open_place: OpenPlace,
    place: ValueSpan,
    reader: PaperReader,
    links: Links,
    guesses: Iterable[ValueOffer],
) -> Iterator[ValueOffer]:
    """Yield a blank's suggestions: its link, earlier choices for its phrase, then guesses."""
    link, figure = links.get(place.key), reader.figure_at(place)
    if link and link.linker is LinkAuthor.CLERK and not link.operands:
        return
    is_due = not reader.layout.is_plan(place.sentence)
    for offer in _offer(link, place, reader):
        yield replace(offer, is_likely=is_due)
    remembered = _remembered_offers(open_place, place, reader)
    if not figure.is_likely:  # otherwise the reader has weighed them, and knows the text's rows
        yield from remembered
    if reader.period.book.facts.typed:
        typed = Link(LinkAuthor.PROGRAM, (Operand(TYPED + reader.phrase_of(place)),))
        for offer in _offer(typed, place, reader):
            yield replace(offer, chosen_before=TYPED_BEFORE, is_likely=is_due)
    for offer in guesses:
        yield replace(offer, chosen_before=open_place.meant.get(offer.fact.key, ""))
    yield from remembered


def _remembered_offers(
    open_place: OpenPlace, place: ValueSpan, reader: PaperReader
) -> Iterator[ValueOffer]:
    """Yield the figures chosen for the same phrase before, unless this text adds a filter."""
    figure, is_due = reader.figure_at(place), not reader.layout.is_plan(place.sentence)
    for code, source in open_place.meant.items():
        is_change = code.partition(AGAINST)[2] in YEAR_COMPARISONS
        is_likely = is_due and not figure.is_likely and source is not ChoiceSource.UNSIGNED
        if is_change or not (figure.is_change or figure.selection.narrows):
            for offer in _offer(Link(LinkAuthor.CLERK, (Operand(code),)), place, reader):
                yield replace(offer, chosen_before=source, is_likely=is_likely)


def _guessed_offers(
    place: ValueSpan, reader: PaperReader, ranker: CountRanker, links: Sequence[Link]
) -> Iterator[ValueOffer]:
    """Yield guessed values: the likely total, a similarly worded record's, then other totals."""
    figure = reader.figure_at(place)
    counts = [offer for link in links for offer in _offer_of_code(link, place, reader)]
    for offer in counts[:2]:  # a county's sum is there twice
        is_empty_part = offer.number == 0 and "@" in without_subject(offer.fact.key)
        if offer.link == links[0] and not is_empty_part and ranker.is_likely(place, offer.link):
            yield replace(offer, is_likely=True)
    is_plain = not (figure.is_change or reader.layout.is_plan(place.sentence))
    alike = [
        offer
        for operand in (offered_by_words(place, reader) if is_plain else ())
        for offer in _offer(Link(LinkAuthor.PROGRAM, (operand,)), place, reader)
    ]
    yield from (offer for offer in alike if not offer.fact.total)
    if reader.period.book.facts.scope.subject and links and subject_of(links[0].operands[0].key):
        # The town's total would pass for a deputy's own where that is unknown, or 0 and left out.
        yield from (offer for offer in counts if subject_of(offer.fact.key))
        return
    yield from (offer for offer in counts if not offer.fact.total or offer.fact.total.value)
    yield from () if ranker.owner_at(place) else alike


def _offer_of_code(link: Link, place: ValueSpan, reader: PaperReader) -> Iterator[ValueOffer]:
    """Yield a link's value, also a county's incomplete sum, which only a person may choose."""
    for offer in _offer(link, place, reader):
        if AGAINST + SHARE_OF in offer.fact.key and (offer.number or 0) > PERCENT:
            continue  # its part and its whole are of different rows
        if not offer.words and reader.period.records.is_of_county:
            as_chosen = _offer(replace(link, linker=LinkAuthor.CLERK), place, reader)
            yield from (replace(one, link=link) for one in as_chosen)
        yield offer
