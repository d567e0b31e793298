"""Let the clerk choose the evidence that a sentence cites, and the record that a value means."""

from dataclasses import replace
from heapq import nlargest

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.linked_values import resolve
from daibiao.papers.reports.checking.linking import carry_notes, link_numbers
from daibiao.papers.reports.checking.period_records import period_records
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan, read_paper
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.drafts.draft import Chip, Draft, merge_text
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import (
    DraftSentence,
    Pieces,
    plain_text,
    sentences_of,
    split_sentences,
)
from daibiao.papers.reports.editing.fillings import fill_as_chosen
from daibiao.papers.reports.editing.storage import (
    DraftConflict,
    UndoableAction,
    store_filled,
    write_draft,
)
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.links import Link
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report

MAX_OFFERED = 8


class NoSuchSentence(Refused):
    def __init__(self) -> None:
        super().__init__("这句话已经变了，没有改动。请重新点选。")


def find_sentence(report: Report, identity: str) -> DraftSentence:
    """Return the report's sentence with this identity. Raises NoSuchSentence."""
    for sentence in sentences_of(draft_of_report(report)):
        if sentence.identity == identity:
            return sentence
    raise NoSuchSentence


def likely_facts(report: Report, words: str) -> list[Fact]:
    """Return the records and totals of the report's period that best match a search's `words`."""
    index = period_records(recent_facts(ReportScope.of_report(report))).records.index
    scores = index.search(dict.fromkeys(ReadText(words, index.reader.read(words)).terms, 1.0))
    return [entry.fact for entry in nlargest(MAX_OFFERED, scores, key=scores.__getitem__)]


def set_fact(
    *, report: Report, version: int, by: Author, identity: str, key: str, is_cited: bool
) -> None:
    """Add the record or total `key` to a sentence's cited evidence, or remove it; no word changes.

    Evidence that no longer exists is dropped, and the rest counts as seen in its current state.
    Raises Refused, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    draft, sentence = draft_of_report(report), find_sentence(report, identity)
    if sentence.is_written:
        raise Refused("这句话是照台账写成的，依据不用改。")
    own = own_notes(draft, document_of(report).notes)
    old = own.get(identity) or MarginNote(NoteKind.OWN, identity, sentence.paragraph, "")
    with snapshot():
        book = FactBook(recent_facts(ReportScope.of_report(report)))
        chosen = book.fact(key)
        if chosen is None:
            raise Refused("这条依据已经没有了，没有改动。请另选一条。")
        keys = [*(cited for cited, _ in old.facts or ()), *(c.code for c in sentence.chips), key]
        facts = [fact for fact in book.facts_of(keys) if is_cited or fact.key != chosen.key]
        changed = _with_pieces(draft, sentence, facts, book)
        own[identity] = replace(old, facts=tuple((fact.key, fact.digest) for fact in facts))
        notes = carry_notes([*own.values()], draft, changed)
        if is_cited:
            changed, notes = link_numbers(
                changed, notes, book, own.keys() - {identity}, document_of(report).links
            )
    action = UndoableAction(words="加了一条依据" if is_cited else "去掉了一条依据")
    write_draft(report, version, changed, by, action, is_verified=True, own=notes)


def find_place(report: Report, identity: str, start: int) -> tuple[ValueSpan, PaperReader]:
    """Return the value or blank at offset `start` of a sentence, and the report's PaperReader.

    Raises NoSuchSentence.
    """
    reader = read_paper(draft_of_report(report), recent_facts(ReportScope.of_report(report)))
    for place in reader.places_in(find_sentence(report, identity)):
        if place.mention.start == start:
            return place, reader
    raise NoSuchSentence


def choose_link(
    *, report: Report, version: int, by: Author, value: tuple[str, int], link: Link
) -> None:
    """Store which recorded value the clerk says a text's value means, and fill a blank from it.

    `value` is (sentence identity, offset). A link whose author is the program removes the stored
    one. Raises Refused, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    with snapshot():
        place, reader = find_place(report, *value)
        if link.operands and resolve(link, place.mention, reader.period.records) is None:
            raise Refused("这条依据已经没有这个数了，没有改动。请另选一条。")
        filled = fill_as_chosen(document_of(report), reader.period.book.facts, {place.key: link})
    action = UndoableAction(words=f"改了“{place.mention.words}”的依据")
    store_filled(report, filled.document, by, action)


def _with_pieces(draft: Draft, sentence: DraftSentence, facts: list[Fact], book: FactBook) -> Draft:
    """Return the draft with the sentence's live values as plain text, except those from `facts`."""
    paragraph = draft.paragraphs[sentence.paragraph]
    at = draft.starts[sentence.paragraph]
    rebuilt: list[Pieces] = []
    for pieces in split_sentences(paragraph.pieces):
        is_target, at = at == sentence.start, at + len(plain_text(pieces))
        rebuilt.append(_relinked(pieces, facts, book) if is_target else pieces)
    new = replace(paragraph, pieces=merge_text(piece for pieces in rebuilt for piece in pieces))
    return draft.spliced(sentence.paragraph, sentence.paragraph + 1, [new])


def _relinked(pieces: Pieces, facts: list[Fact], book: FactBook) -> Pieces:
    cited = {fact.address or fact.key for fact in facts}

    def is_dropped(chip: Chip) -> bool:
        fact = book.fact(chip.code)
        return fact is not None and (fact.address or fact.key) not in cited

    plain = (p.text if isinstance(p, Chip) and is_dropped(p) else p for p in pieces)
    return merge_text(plain)
