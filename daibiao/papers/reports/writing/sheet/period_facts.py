"""List all the facts of a period, also those that no sheet holds, for the check of a text."""

from collections.abc import Iterator
from dataclasses import replace

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.former_values import changed_since
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import of_subject, without_subject
from daibiao.papers.reports.check_results import OTHER_WORDS, Fact
from daibiao.papers.reports.models import UNSORTED_NEWS
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.facts.details import value_at
from daibiao.papers.reports.writing.facts.kinds import KINDS
from daibiao.papers.reports.writing.facts.scope import DEPUTY
from daibiao.papers.reports.writing.facts.store import (
    MAX_CANDIDATES,
    NOTE,
    STATED,
    CitableRecord,
    ReportFacts,
)
from daibiao.papers.reports.writing.sheet.contents import contents
from daibiao.papers.reports.writing.sheet.fact_book import NEWS, FactBook
from daibiao.papers.reports.writing.sheet.matters import WORDINGS, day_words
from daibiao.records.catalogue import BY_SLUG
from daibiao.text.prose.segmentation import SENTENCE

MAX_RECORDS = 1000  # of each kind in a town; a county has the weightiest
_CLOSING_DAYS = {"opinion": "resulted_on", "suggestion": "concluded_on", "project": "completed_on"}


Lines = dict[tuple[str, int], Fact | None]  # by a record's kind and row


def period_facts(book: FactBook, lines: Lines) -> Iterator[Fact]:
    """Yield the setting, the clerk's answers, every known total and the records.

    A record that is in `lines` is not worded again; the others are added to it.
    """
    facts = book.facts
    yield replace(book.setting, columns=(f"报告人是人大主席{book.speaker}",))
    if not facts.only_confirmed:
        answers = (book.key_of(CitableRecord(STATED, answer)) for answer in facts.stated.values())
        yield from (fact for fact in book.facts_of(answers) if not fact.total)
    yield from _totals(book)
    for kind in (*WORDINGS, *contents().lines):
        yield from _records(kind, book, lines)
    if not facts.only_confirmed:
        yield from book.facts_of(book.key_of(item, NEWS) for item in unrecorded_items(facts))


def unrecorded_items(facts: ReportFacts) -> list[CitableRecord]:
    """Return the news items that bear on a paper beside its own records.

    Those are the items that name its deputy, or those that wait for their kind or day.
    """
    notes = facts.items_on_deputy
    if not facts.scope.register_slug:
        notes = [one for one in facts.notes.values() if one.book == UNSORTED_NEWS and one.material]
    return [CitableRecord(NOTE, note) for note in notes]


def _totals(book: FactBook) -> Iterator[Fact]:
    """In a paper on one deputy, group, home or event, no total is the town's."""
    slug, subject = book.facts.scope.register_slug, book.facts.scope.subject
    scope = {"": "town", DEPUTY: "deputy"}.get(slug, "" if subject else "event")
    usual = [code for one in contents().sections if one.scope == scope for code in one.totals]
    codes = [*contents().other_names, *BY_CODE]
    if subject:
        codes = [*filter(None, (of_subject(code, subject) for code in codes))]
    keys = [*usual, *codes] if subject or not slug else usual
    book.load(keys)
    for fact in book.facts_of(keys):
        if fact.total and (fact.total.value or fact.key in usual):
            code = without_subject(fact.key)
            names = contents().other_names.get(code, ())
            if code in BY_CODE:
                names += (BY_CODE[code].name,)
            yield replace(fact, columns=names)


def _records(kind: str, book: FactBook, lines: Lines) -> Iterator[Fact]:
    facts = book.facts
    records = facts.first_records(kind, MAX_RECORDS if facts.scope.town else MAX_CANDIDATES)
    register = BY_SLUG.get(KINDS[kind].register_slug)
    if not records or register is None:
        return
    facts.remember(records)
    new = [record for record in records if (kind, record.row.pk) not in lines]
    book.load(map(book.key_of, new))
    columns = [c for c in register.columns if not (c.restricted or c.is_computed)]
    is_dated = new and register.dated_columns
    changed = changed_since(register.model, facts.scope.cut_off) if is_dated else {}
    for record in new:
        unchanged = [c for c in columns if c.field not in changed.get(record.row.pk, ())]
        lines[kind, record.row.pk] = _with_columns(record, unchanged, book)
    yield from filter(None, (lines[kind, record.row.pk] for record in records))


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
    """Yield what a matter was about, and its result under the day on which it was closed."""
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
