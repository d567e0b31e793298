"""List a paper's values and blanks, each beside what it was filled from or compared with."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cached_property
from operator import itemgetter

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import in_chinese
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.check_results import CheckedSentence, CheckedValue, ValueVerdict
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan
from daibiao.papers.reports.drafts.blanks import earlier_words
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.open_places import OpenPlace
from daibiao.papers.reports.facts.queries import current_term
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import town_setting
from daibiao.papers.reports.links import UNREAD_QUERY, Link, LinkAuthor, Links
from daibiao.papers.reports.review.offers import OfferFinder, ValueOffer
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.uploads.renewing.subject_names import find_subject_blanks
from daibiao.text.prose.periods import read_period

_OWN_CONGRESS = lazy_re(r"(?<![县市区旗省国党委])第$")
_OWN_SESSION = lazy_re("(?<![县市区旗省国])第?.{1,3}届(?:人民代表大会|人大)$")
NO_FACT = "none"
SUGGESTED = "suggested"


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


@dataclass(frozen=True, kw_only=True)
class ValueRow:
    """One value or blank of a paper, at `start:end` of its text, as the review lists it.

    `before` and `after` are the rest of its sentence, and `heading` that of a cell's column.
    `place` is its parsed span, without which it cannot be linked to a record. `earlier` is what the
    template had here.

    For one that is still to be filled, `why` gives the reason, and `suggestion` any words to offer.
    `is_marked`: it holds an old value that is flagged as unchecked (【待核】).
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
    finder: OfferFinder | None = field(default=None, compare=False, repr=False)
    has_chip: bool = False
    is_marked: bool = False
    why: str = ""
    suggestion: str = ""
    earlier: str = ""
    heading: str = ""

    @cached_property
    def offers(self) -> tuple[ValueOffer, ...]:
        """The recorded values that this blank or value may mean, best first."""
        finder, place, value = self.finder, self.place, self.value
        if finder is None or place is None:
            return ()
        if value is None:
            return finder.for_blank(place) if self.state is ValueState.OPEN else ()
        if self.state is ValueState.QUESTION:
            return finder.for_question(place, value)
        if value.linker is LinkAuthor.CLERK:
            return ()
        if self.state is ValueState.FILLED:
            return finder.other_readings(place) if self.has_chip else ()
        is_unknown = self.state is ValueState.NOT_COMPARED and finder.may_guess(place)
        return finder.for_number(place) if is_unknown else ()

    @property
    def is_routine(self) -> bool:
        """Whether the value is a year, or a session's name, that agrees and was not changed."""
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
        """Whether the clerk may type here: the row is a blank, or a number filled into one."""
        is_number = self.place is not None and self.place.mention.amount is not None
        return self.state is ValueState.OPEN or (self.state is ValueState.FILLED and is_number)

    @property
    def span(self) -> str:
        return f"{self.start}-{self.end}"

    def chosen_link(self, key: str) -> Link:
        """Return the clerk's link to the suggested value `key`, or to no record for NO_FACT.

        Raises RowGone.
        """
        if key == NO_FACT:
            return Link(LinkAuthor.CLERK)
        for offer in self.offers:
            if offer.key == key:
                return replace(offer.link, linker=LinkAuthor.CLERK)
        raise RowGone


def blank_rows(
    reader: PaperReader, finder: OfferFinder, blanks: Sequence[OpenPlace], links: Links
) -> list[ValueRow]:
    """Return a row for each blank, with a suggested name or session number where one is known."""
    draft = reader.draft
    values = (
        place for place in reader.places.values() if place.mention.amount or place.mention.time
    )
    spans = sorted(((*place.span_in(draft), place) for place in values), key=itemgetter(0, 1))
    rows = []
    for blank in blanks:
        first = bisect_right(spans, blank.start, key=itemgetter(1))
        place = next(
            (span for start, _, span in spans[first : first + 1] if start < blank.end), None
        )
        link, why = links.get(place.key) if place else None, blank.why
        if link and not link.operands:
            why = UNREAD_QUERY if link.is_unread else f"台账里没有（{link.linker.label}）"
        is_marked = blank.text == UNCHECKED or draft.text.startswith(UNCHECKED, blank.end)
        row = _row(ValueState.OPEN, draft, blank.start, blank.end)
        rows.append(replace(row, place=place, finder=finder, is_marked=is_marked, why=why))
    finder.count_for(row.place for row in rows if row.place)
    return [*_with_suggestions(rows, draft.text, reader.period.book.facts.scope)]


def written_rows(
    reader: PaperReader, finder: OfferFinder, checked: Iterable[CheckedSentence]
) -> Iterator[ValueRow]:
    """Yield a row for each value of the checked sentences, with the state of its verdict."""
    draft = reader.draft
    values = {
        (sentence.start, value.start): value for sentence in checked for value in sentence.values
    }
    for place in reader.places.values():
        if value := values.get((place.sentence.start, place.mention.start)):
            row = _row(_state_of(value), draft, *place.span_in(draft))
            has_chip = bool(draft.chips_over(row.start, row.end))
            yield replace(row, place=place, value=value, finder=finder, has_chip=has_chip)


def with_template_place(row: ValueRow, text: str, places: Sequence[TemplatePlace]) -> ValueRow:
    """Return the row with what its template had there, or as left empty if the clerk said so."""
    own = [place for place in places if row.start <= place.start and place.end <= row.end]
    if row.state is ValueState.OPEN and any(place.is_left for place in own):
        return replace(row, state=ValueState.LEFT)
    earlier = earlier_words(text, row.start, row.end, own)
    return row if earlier == row.words else replace(row, earlier=earlier)


def _with_suggestions(
    rows: Sequence[ValueRow], text: str, scope: ReportScope
) -> Iterator[ValueRow]:
    """Yield the rows, with text suggested for the blanks that no statistic can fill.

    These are the name of whom the paper is about, and the numbers of the term (第××届) and the
    session (第××次会议).
    """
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
