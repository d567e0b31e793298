"""List a period's totals and records as one-line facts, to check a paper's text against."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.former_values import changed_since
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import of_subject, without_subject
from daibiao.papers.reports.check_results import OTHER_WORDS, Fact
from daibiao.papers.reports.facts.citations import NEWS
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.details import day_words, value_at
from daibiao.papers.reports.facts.fact_book import SETTING, FactBook
from daibiao.papers.reports.facts.kinds import KINDS, WORDED_KINDS, wording_of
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


class PeriodFacts:
    """Lazily iterates over all one-line facts of a period: context, answers, totals, records."""

    def __init__(self, book: FactBook) -> None:
        self._book = book

    def __iter__(self) -> Iterator[Fact]:
        book, facts = self._book, self._book.facts
        yield self._setting
        if not facts.only_confirmed:
            answers = (
                book.key_of(CitableRecord(STATED, answer)) for answer in facts.stated.values()
            )
            yield from (fact for fact in book.facts_of(answers) if not fact.total)
        book.load(self._total_keys)
        yield from filter(None, map(self._total, book.facts_of(self._total_keys)))
        yield from self._records
        if not facts.only_confirmed:
            yield from book.facts_of(book.key_of(item, NEWS) for item in unrecorded_items(facts))

    def completed(self, fact: Fact) -> Fact | None:
        """Return a total's or the paper's context fact with its synonyms added; else None."""
        if fact.key == SETTING:
            return self._setting if fact == self._setting else fact
        if fact.total is None:
            return None
        is_listed = fact.key in self._keys_of_listed_totals and fact == self._book.fact(fact.key)
        return (is_listed and self._total(fact)) or fact

    def samples(self) -> Iterator[Fact]:
        """Yield the fact of one record of each kind, without loading the other records."""
        for kind in WORDED_KINDS:
            records = self._book.facts.first_records(kind, 1)
            self._book.facts.remember(records)
            yield from self._book.facts_of(map(self._book.key_of, records[:1]))

    @cached_property
    def _setting(self) -> Fact:
        return replace(self._book.setting, columns=(f"报告人是人大主席{self._book.speaker}",))

    @cached_property
    def _usual_totals(self) -> list[str]:
        """The codes of the totals that this type of paper states even if they are 0."""
        slug, subject = self._book.facts.scope.register_slug, self._book.facts.scope.subject
        scope = {"": "town", DEPUTY: "deputy"}.get(slug, "" if subject else "event")
        return [
            code
            for section in contents().sections
            if section.scope == scope
            for code in section.totals
        ]

    @cached_property
    def _total_keys(self) -> list[str]:
        """The codes of all totals to list; none is town-wide for a deputy, group or event."""
        scope, codes = self._book.facts.scope, [*contents().other_names, *BY_CODE]
        if subject := scope.subject:
            codes = [*filter(None, (of_subject(code, subject) for code in codes))]
        return [*self._usual_totals, *(() if scope.register_slug and not subject else codes)]

    @cached_property
    def _keys_of_listed_totals(self) -> frozenset[str]:
        return frozenset(self._total_keys)

    def _total(self, fact: Fact) -> Fact | None:
        """Return a total's fact with its synonyms added; None if it is 0 and not always stated."""
        if not (fact.total and (fact.total.value or fact.key in self._usual_totals)):
            return None
        code = without_subject(fact.key)
        names = contents().other_names.get(code, ())
        return replace(fact, columns=(*names, BY_CODE[code].name) if code in BY_CODE else names)

    @cached_property
    def _records(self) -> list[Fact]:
        return worded_records(self._book.facts, WORDED_KINDS, _word_records)


def unrecorded_items(facts: ReportFacts) -> list[CitableRecord]:
    """Return the news items that matter to a paper although they are not among its records.

    Those are the items that name the paper's deputy, or that still lack a category or a date.
    """
    notes = facts.items_on_deputy
    if not facts.scope.register_slug:
        notes = [
            note for note in facts.notes.values() if note.book == UNSORTED_NEWS and note.material
        ]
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
    if fact is None or (facts.only_confirmed and wording_of(record.address[0]).is_restricted):
        return fact
    words = [_column_words(record, column, book) for column in columns]
    if not fact.story and not facts.only_confirmed:
        # The clerk may have sent the withheld text. A message may quote it, so nothing private.
        held = SENTENCE.findall(book.held_words(record))
        words += (sentence for sentence in held if not book.exposes(sentence))
    return replace(fact, columns=tuple(filter(None, [*words, *_closing_words(record, book)])))


def recorded_values(record: CitableRecord, book: FactBook) -> list[str]:
    """Return a record's numbers and dates as texts with their column headings; no free text."""
    register = BY_SLUG.get(KINDS[record.kind].register_slug)
    if register is None or not isinstance(record.row, register.model):
        return []
    columns = (c for c in register.columns if not (c.restricted or c.is_computed))
    return [*filter(None, (_column_words(record, column, book) for column in columns))]


def _column_words(record: CitableRecord, column: Column, book: FactBook) -> str:
    """Return a record's number or date with the column's heading and unit; "" if it has none."""
    if column.kind not in {Kind.NUMBER, Kind.MONEY, Kind.DATE} or "__" in column.field:
        return ""
    value = value_at(record.row, column.field)
    if column.kind is Kind.DATE:
        day = day_words(value, book.facts.scope) if column.timing is column.timing.PAST else ""
        return day and day + column.heading.removesuffix("时间").removesuffix("日期")
    if value is None or not column.unit:
        return ""
    event = getattr(record.row, "event", None)
    if event and event.more_than == value:
        return ""  # 40余, as the record's line has it
    return f"{column.heading}{format_number(value)}{column.unit}"


def _closing_words(record: CitableRecord, book: FactBook) -> Iterator[str]:
    """Yield a record's problem, result and closing date, if its kind declares such a date."""
    kind = KINDS[record.kind]
    closing = kind.line.closing if kind.line else None
    if closing is None:
        return
    facts, result = book.facts, ""
    if "story_problem" in kind.details:
        story = facts.story(record)
        if facts.scope.town and not facts.only_confirmed:
            story = facts.offered_story(record)
        if not any(map(book.exposes, story.parts.values())):
            yield story["problem"]
            yield story["result"]
            result = "".join(filter(str.isalpha, story["result"]))
    if day := day_words(value_at(record.row, closing.column), facts.scope):
        yield f"{day}{closing.verb}{OTHER_WORDS}完成 建成 办好 解决 {result}"
