"""List all the facts of a period, also those that no sheet holds, for the check of a text."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.former_values import changed_since
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import of_subject, without_subject
from daibiao.papers.reports.check_results import OTHER_WORDS, Fact
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.fact_book import NEWS, SETTING, FactBook
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.matters import WORDINGS, day_words
from daibiao.papers.reports.facts.scope import DEPUTY
from daibiao.papers.reports.facts.store import (
    NOTE,
    STATED,
    CitableRecord,
    ReportFacts,
)
from daibiao.papers.reports.facts.worded_records import worded_records
from daibiao.papers.reports.models import UNSORTED_NEWS
from daibiao.papers.reports.values import format_number
from daibiao.records.catalogue import BY_SLUG
from daibiao.text.prose.segmentation import SENTENCE

_CLOSING_DAYS = {"opinion": "resulted_on", "suggestion": "concluded_on", "project": "completed_on"}


class PeriodFacts:
    """Lazily iterates over all facts of a period: setting, typed facts, totals and records."""

    def __init__(self, book: FactBook) -> None:
        self._book = book

    def __iter__(self) -> Iterator[Fact]:
        book, facts = self._book, self._book.facts
        yield self._setting
        if not facts.only_confirmed:
            answers = (book.key_of(CitableRecord(STATED, one)) for one in facts.stated.values())
            yield from (fact for fact in book.facts_of(answers) if not fact.total)
        book.load(self._total_keys)
        yield from filter(None, map(self._total, book.facts_of(self._total_keys)))
        yield from self._records
        if not facts.only_confirmed:
            yield from book.facts_of(book.key_of(item, NEWS) for item in unrecorded_items(facts))

    def completed(self, fact: Fact) -> Fact | None:
        """Return a total or the setting with its other names filled in; None for other facts."""
        if fact.key == SETTING:
            return self._setting if fact == self._setting else fact
        if fact.total is None:
            return None
        is_listed = fact.key in self._keys_of_listed_totals and fact == self._book.fact(fact.key)
        return (is_listed and self._total(fact)) or fact

    def samples(self) -> Iterator[Fact]:
        """Yield a few records of each kind, without reading the others."""
        for kind in _kinds():
            records = self._book.facts.first_records(kind, 1)
            self._book.facts.remember(records)
            yield from self._book.facts_of(map(self._book.key_of, records[:1]))

    @cached_property
    def _setting(self) -> Fact:
        return replace(self._book.setting, columns=(f"报告人是人大主席{self._book.speaker}",))

    @cached_property
    def _usual_totals(self) -> list[str]:
        """The codes of the totals that a paper of this scope states even if they are 0."""
        slug, subject = self._book.facts.scope.register_slug, self._book.facts.scope.subject
        scope = {"": "town", DEPUTY: "deputy"}.get(slug, "" if subject else "event")
        return [code for one in contents().sections if one.scope == scope for code in one.totals]

    @cached_property
    def _total_keys(self) -> list[str]:
        """The codes of all totals to list; a paper on one subject gets none of the town's."""
        scope, codes = self._book.facts.scope, [*contents().other_names, *BY_CODE]
        if subject := scope.subject:
            codes = [*filter(None, (of_subject(code, subject) for code in codes))]
        return [*self._usual_totals, *(() if scope.register_slug and not subject else codes)]

    @cached_property
    def _keys_of_listed_totals(self) -> frozenset[str]:
        return frozenset(self._total_keys)

    def _total(self, fact: Fact) -> Fact | None:
        """Return a total with its other names; None if it is 0 and not a usual total."""
        if not (fact.total and (fact.total.value or fact.key in self._usual_totals)):
            return None
        code = without_subject(fact.key)
        names = contents().other_names.get(code, ())
        return replace(fact, columns=(*names, BY_CODE[code].name) if code in BY_CODE else names)

    @cached_property
    def _records(self) -> list[Fact]:
        return worded_records(self._book.facts, _kinds(), _word_records)


def _kinds() -> list[str]:
    return [kind for kind in (*WORDINGS, *contents().lines) if KINDS[kind].register_slug in BY_SLUG]


def unrecorded_items(facts: ReportFacts) -> list[CitableRecord]:
    """Return the news items that matter to a paper although they are not among its records.

    Those are the items that name its deputy, or those that still lack a category or a date.
    """
    notes = facts.items_on_deputy
    if not facts.scope.register_slug:
        notes = [one for one in facts.notes.values() if one.book == UNSORTED_NEWS and one.material]
    return [CitableRecord(NOTE, note) for note in notes]


def _word_records(records: Sequence[CitableRecord], facts: ReportFacts) -> Iterator[Fact | None]:
    """Yield the fact of each record of one `RecordKind`; None if it may not be quoted."""
    book, register = FactBook(facts), BY_SLUG[KINDS[records[0].kind].register_slug]
    facts.remember(records)
    book.load(map(book.key_of, records))
    columns = [c for c in register.columns if not (c.restricted or c.is_computed)]
    changed = changed_since(register.model, facts.scope.cut_off) if register.dated_columns else {}
    for record in records:
        unchanged = [c for c in columns if c.field not in changed.get(record.row.pk, ())]
        yield _with_columns(record, unchanged, book)


def _with_columns(record: CitableRecord, columns: list[Column], book: FactBook) -> Fact | None:
    facts = book.facts
    fact = book.fact(book.key_of(record, NEWS)) or book.fact(book.key_of(record))
    if fact is None or (facts.only_confirmed and record.address[0] == "disputes"):
        return fact
    words = [_column_words(record, column, book) for column in columns]
    if not fact.story and not facts.only_confirmed:
        # The clerk may have chosen them as a case. Nothing private: a message may quote it.
        held = SENTENCE.findall(book.held_words(record))
        words += (sentence for sentence in held if not book.exposes(sentence))
    return replace(fact, columns=tuple(filter(None, [*words, *_matter_words(record, book)])))


def recorded_values(record: CitableRecord, book: FactBook) -> list[str]:
    """Return the record's numbers and days, each with its heading; they hold no typed words."""
    register = BY_SLUG.get(KINDS[record.kind].register_slug)
    if register is None or not isinstance(record.row, register.model):
        return []
    columns = (c for c in register.columns if not (c.restricted or c.is_computed))
    return [*filter(None, (_column_words(record, column, book) for column in columns))]


def _column_words(record: CitableRecord, column: Column, book: FactBook) -> str:
    """Return a number or a day with its heading and unit, as the register declares them."""
    if column.kind not in {Kind.NUMBER, Kind.MONEY, Kind.DATE} or "__" in column.field:
        return ""
    value = value_at(record.row, column.field)
    if column.kind is Kind.DATE:
        day = day_words(value, book.facts) if column.timing is column.timing.PAST else ""
        return day and day + column.heading.removesuffix("时间").removesuffix("日期")
    if value is None or not column.unit:
        return ""
    event = getattr(record.row, "event", None)
    if event and event.more_than == value:
        return ""  # 40余, as the record's line has it
    return f"{column.heading}{format_number(value)}{column.unit}"


def _matter_words(record: CitableRecord, book: FactBook) -> Iterator[str]:
    """Yield a matter's problem, its result and its closing date, as texts to check against."""
    if record.kind not in _CLOSING_DAYS:
        return
    facts, result = book.facts, ""
    if record.kind != "project":
        story = facts.story(record)
        if facts.scope.town and not facts.only_confirmed:
            story = facts.offered_story(record)
        if not any(map(book.exposes, story.parts.values())):
            yield story["problem"]
            yield story["result"]
            result = "".join(filter(str.isalpha, story["result"]))
    if day := day_words(getattr(record.row, _CLOSING_DAYS[record.kind]), facts):
        step = "完工" if record.kind == "project" else "办结"
        yield f"{day}{step}{OTHER_WORDS}完成 建成 办好 解决 {result}"
