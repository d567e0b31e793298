"""Choose the facts that a chat model gets by default, and those that the clerk may add."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from enum import IntEnum
from itertools import chain, islice

from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.citations import NEWS, WHOLE
from daibiao.papers.reports.facts.contents import SheetSection, contents
from daibiao.papers.reports.facts.counted_facts import can_be_read_aloud, with_parts
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.kinds import KINDS, wording_of
from daibiao.papers.reports.facts.period_facts import unrecorded_items
from daibiao.papers.reports.facts.selection import day_of, rank_by_story
from daibiao.papers.reports.facts.store import STATED, CitableRecord
from daibiao.papers.reports.stories.key_words import key_words
from daibiao.papers.reports.writing.outlines.described import is_described
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.records.activities.models.activities import NamedKind
from daibiao.records.matters.topics import propose_topic

MAX_SHEET_CHARS = 13_000  # of the facts; with the instructions, about what a chat box takes
CHARS_OF_A_NUMBER = 6
MAX_OFFERED = 30  # of each kind of record
TERM_FACTOR = 2
USUAL_NAMED_ACTIVITIES = 2
BASICS = "基本情况"
THE_EVENT = "这件事"
OTHER_ITEMS = "其他信息稿"
_FOR_A_SESSION = frozenset({"presidium", "term", "suggestions"})
MAX_ON_THE_SUBJECT = 6  # of each kind of record


class FactPriority(IntEnum):
    """The order in which facts are added to a chat model's request while it has room."""

    NEEDED = 0
    CHOSEN = 1  # starred, or told by the offline draft
    NEWS = 2
    USUAL = 3
    OFFERED = 4  # only if the clerk adds it


@dataclass(frozen=True)
class OfferedFact:
    section: str
    fact: Fact
    weight: FactPriority
    is_taken: bool = False

    @property
    def is_crowded_out(self) -> bool:
        return not self.is_taken and self.weight < FactPriority.OFFERED


def offers_for(
    form: PaperOutline, offline: Draft, book: FactBook, *, with_others: bool = False
) -> list[OfferedFact]:
    """Return the candidate facts for a chat model's request in order, flagging those that fit.

    Records that the `offline` draft cites are included. `with_others` adds the facts that the clerk
    may select by hand.
    """
    sections = _sections_of(form)
    if form.scope == "event" and not book.facts.scope.register_slug:
        sections = [section for section in contents().sections if section.scope == "town"]
    book.load(code for section in sections for code in section.totals)
    subject = form.about if is_described(form) else ""
    chooser = _Chooser(offline, book, subject, with_others=with_others)
    found = chain(chooser.basics(form), *map(chooser.section, sections), chooser.other_items())
    offers: dict[str, OfferedFact] = {}
    for offer in found:
        offers.setdefault(offer.fact.key, offer)
    return _within_room([*offers.values()])


def _sections_of(form: PaperOutline) -> list[SheetSection]:
    """Return the sections of facts for this type of paper, or the general ones for its `scope`."""
    sections, scope = contents().sections, "town" if form.scope == "county" else form.scope
    named = [section for section in sections if form.slug in section.forms]
    return named or [section for section in sections if section.scope == scope]


def _within_room(offers: list[OfferedFact]) -> list[OfferedFact]:
    taken, room = set(), MAX_SHEET_CHARS
    for offer in sorted(offers, key=lambda offer: offer.weight):
        size = len(offer.fact.text) + CHARS_OF_A_NUMBER
        if offer.weight is FactPriority.NEEDED or (
            offer.weight < FactPriority.OFFERED and size <= room
        ):
            taken.add(offer.fact.key)
            room -= size
    return [replace(offer, is_taken=offer.fact.key in taken) for offer in offers]


def _address_of_item(item: CitableRecord) -> tuple[str, int]:
    return item.row.book, item.row.row


class _Chooser:
    """Picks the facts for each section of a chat model's request, preferring relevant ones.

    `subject` is the clerk's one-line description of the paper, if there is one.
    """

    def __init__(self, offline: Draft, book: FactBook, subject: str, *, with_others: bool) -> None:
        self._words = key_words(subject)
        self._field = propose_topic(subject, book.facts.villages) if subject else None
        self._book, self._facts, self._with_others = book, book.facts, with_others
        self._told = self._facts.cited_addresses(placed.chip for placed in offline.chips)

    def basics(self, form: PaperOutline) -> Iterator[OfferedFact]:
        facts, scope = self._facts, self._facts.scope
        is_at_session = form.slug in _FOR_A_SESSION or form.scope != "town"
        is_at_session &= not is_described(form)
        setting = self._book.setting if is_at_session else self._book.setting_without_session
        yield OfferedFact(BASICS, setting, FactPriority.NEEDED)
        answers = (CitableRecord(STATED, fact) for fact in facts.stated.values())
        for fact in self._book.facts_of(map(self._book.key_of, answers)):
            if not fact.total:
                yield OfferedFact(BASICS, fact, FactPriority.NEEDED)
        if form.scope == "event" and scope.register_slug:
            kinds = wording_of(scope.register_slug).worded_kinds
            records = [record for kind in kinds for record in facts.candidates(kind)]
            yield from self._offers(THE_EVENT, records[:1], FactPriority.NEEDED)

    def section(self, section: SheetSection) -> Iterator[OfferedFact]:
        facts = self._facts
        totals = (f for f in self._book.facts_of(section.totals) if can_be_read_aloud(f, facts))
        yield from (
            OfferedFact(section.name, fact, FactPriority.NEEDED) for fact in with_parts([*totals])
        )
        for kind, usual in section.records.items():
            many = usual * TERM_FACTOR if facts.scope.is_several_years else usual
            records = facts.candidates(kind)
            if kind == "activity" and section.scope == "town":
                records = [r for r in records if r.row.local_kind not in set(NamedKind)]
            yield from self._records(section.name, kind, records, many)
        if section.named:
            named = [r for r in facts.candidates("activity") if r.row.local_kind in section.named]
            yield from self._records(section.name, "activity", named, USUAL_NAMED_ACTIVITIES)
        if filed := {at for at, note in facts.notes.items() if note.part == section.stories}:
            stories = [r for r in facts.candidates("news_story") if r.address in filed]
            stories += (r for r in unrecorded_items(facts) if _address_of_item(r) in filed)
            yield from self._offers(section.name, stories, FactPriority.CHOSEN)

    def other_items(self) -> Iterator[OfferedFact]:
        for item in unrecorded_items(self._facts):
            if news := self._book.fact(self._book.key_of(item, NEWS)):
                yield OfferedFact(OTHER_ITEMS, news, self._weight_of_news(item))

    def _weight_of_news(self, record: CitableRecord) -> FactPriority:
        return FactPriority.CHOSEN if self._bears_on_subject(record) else FactPriority.NEWS

    def _bears_on_subject(self, record: CitableRecord) -> bool:
        if not (self._words or self._field):
            return False
        facts, note = self._facts, self._facts.notes.get(record.address)
        details = KINDS[record.kind].details
        names = (facts.words(record, name) for name in ("title", "name") if name in details)
        text = " ".join([*names, note.material if note else ""])
        is_of_field = self._field and facts.field_of(record) == self._field
        return bool(is_of_field) or any(word in text for word in self._words)

    def _records(
        self, section: str, kind: str, records: list[CitableRecord], many: int
    ) -> Iterator[OfferedFact]:
        facts = self._facts
        is_told = many > 0 and kind != "appraisal"  # a list of units tells none of them
        chosen = [
            r
            for r in records
            if facts.is_starred(r) or (r.address in self._told and (is_told or facts.result_of(r)))
        ]
        chosen += [r for r in records if r not in chosen and self._has_news(r)]
        on_subject = (r for r in records if r not in chosen and self._bears_on_subject(r))
        chosen += islice(on_subject, MAX_ON_THE_SUBJECT if many else 0)
        free = [r for r in records if r not in chosen and facts.may_tell(r)]
        if kind != "plan_item":
            free = [*islice(rank_by_story(free, facts, chosen, ()), max(0, many - len(chosen)))]
        usual = free[: max(0, many - len(chosen))]
        self._book.load(map(self._book.key_of, records if self._with_others else chosen + usual))
        for record in sorted([*chosen, *usual], key=day_of):
            weight = FactPriority.CHOSEN if record in chosen else FactPriority.USUAL
            yield from self._offers(section, [record], weight)
        if self._with_others:
            others = [r for r in records if r not in chosen and r not in usual][:MAX_OFFERED]
            yield from self._offers(section, sorted(others, key=day_of), FactPriority.OFFERED)

    def _has_news(self, record: CitableRecord) -> bool:
        note = self._facts.notes.get(record.address)
        return note is not None and bool(note.material)

    def _offers(
        self, section: str, records: Iterable[CitableRecord], weight: FactPriority
    ) -> Iterator[OfferedFact]:
        for record in records:
            news = self._book.fact(self._book.key_of(record, NEWS))
            if news:
                is_chosen = weight is FactPriority.NEEDED or self._facts.is_starred(record)
                yield OfferedFact(
                    section, news, weight if is_chosen else self._weight_of_news(record)
                )
            elif fact := self._book.fact(self._book.key_of(record, WHOLE)):
                yield OfferedFact(section, fact, weight)
