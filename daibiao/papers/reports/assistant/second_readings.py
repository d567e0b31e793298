"""Have a chat model review a stored report (请大模型复核): build the request, store the reply."""

from collections.abc import Sequence

from django.db import transaction

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.papers.reports.assistant.fact_sheets import outgoing_of
from daibiao.papers.reports.assistant.linking.answer import read_link_answer
from daibiao.papers.reports.assistant.linking.remarks import UNPLACED
from daibiao.papers.reports.assistant.linking.request import (
    LinkQuestions,
    LinkRequest,
    cited_keys,
    link_request,
    whole_paper,
)
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.checking.linking import with_links
from daibiao.papers.reports.checking.reading import PaperReader, read_paper
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.sentence_notes import own_notes, own_spans
from daibiao.papers.reports.drafts.sentences import DraftSentence
from daibiao.papers.reports.editing.fillings import fill_from_links
from daibiao.papers.reports.editing.storage import (
    UndoableAction,
    store_filled,
)
from daibiao.papers.reports.facts.phrase_meanings import guessed_chips
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report, SecondReading
from daibiao.papers.reports.queries import document_of, draft_of_report


def request_for_links(
    report: Report, *, only_sheet: bool = False, choice: LinkChoice = NO_CHOICE
) -> LinkRequest | None:
    """Return the request that asks a model which record each value of the report refers to.

    Return None if the program wrote every sentence. `link_request` explains the options.
    """
    notes = document_of(report).notes
    reader = read_paper(draft_of_report(report), recent_facts(ReportScope.of_report(report)))
    sentences = _sentences_to_read(report, reader, notes)
    if not sentences:
        return None
    return link_request(
        reader,
        sentences,
        outgoing_of(report),
        cited_keys(notes),
        only_sheet=only_sheet,
        choice=choice,
    )


def _sentences_to_read(
    report: Report, reader: PaperReader, notes: Sequence[MarginNote]
) -> list[DraftSentence]:
    """Return the sentences to send for a model's review; generated ones are left out.

    In a paper drafted from the records, only edited sentences and those with an unlinked number are
    sent, with the headings.
    """
    draft, sentences = reader.draft, whole_paper(reader.draft)
    if not report.form:
        return sentences
    own = own_notes(draft, notes)
    asked = {
        sentence
        for sentence in sentences
        if sentence.identity in own or _has_open_number(sentence, reader)
    }
    return [
        sentence
        for sentence in sentences
        if sentence in asked or (asked and reader.layout.is_heading(sentence))
    ]


def _has_open_number(sentence: DraftSentence, reader: PaperReader) -> bool:
    draft = reader.draft
    amounts = (place.span_in(draft) for place in reader.places_in(sentence) if place.mention.amount)
    return any(
        not any(p.start < end and start < p.end for p in draft.chips) for start, end in amounts
    )


def take_answer(
    *,
    report: Report,
    questions: LinkQuestions,
    answer: str,
    by: Author,
    is_unattended: bool = False,
) -> list[str]:
    """Store a model's review of the report, and fill the blanks that it matched to records.

    Return messages: what was done, then what was not used. With `is_unattended` the latter are
    stored for the signer. Raises NotAllowed, UnusableAnswer, DraftConflict.
    """
    report.must_be_written_by(by)
    draft, notes = draft_of_report(report), document_of(report).notes
    with snapshot():
        facts = recent_facts(ReportScope.of_report(report))
        read = read_link_answer(answer, questions, read_paper(draft, facts))
        linked = with_links(document_of(report), read.links, facts)
        guessed = () if report.form else _guessed_chips(report, draft, notes)
        filled = fill_from_links(linked, facts, guessed)
    # Chips alone are not worth a new version of a text that the chairperson has read.
    is_read = bool(report.approval) and report.approval_version == report.version
    document = linked if is_read and not filled.fillings else filled.document
    with transaction.atomic():
        action = UndoableAction(words=filled.summary or "按大模型的对应关联了数字")
        store_filled(report, document, by, action)
        remarks = read.remarks
        if is_unattended and read.notices:
            remarks[UNPLACED] = "；".join(read.notices)
        SecondReading.objects.create(
            report=report, sentences=[*questions.sentences], remarks=remarks
        )
    return ["，".join(filter(None, (str(read), filled.summary))) + "。", *read.notices]


def _guessed_chips(report: Report, draft: Draft, notes: Sequence[MarginNote]) -> set[int]:
    written = own_spans(draft, notes)
    guessed = guessed_chips(draft, report.township)
    return {start for start in guessed if not any(start in span for span in written)}
