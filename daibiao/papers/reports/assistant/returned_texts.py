"""Compare text from a chat model, a Word file or the clipboard with a report, and merge it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from rapidfuzz import fuzz

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.lib.starred_text import require_no_new_masks
from daibiao.papers.reports.assistant.fact_sheets import (
    PASTED,
    CurrentFactSheet,
    form_of,
    has_fact_sheet,
)
from daibiao.papers.reports.assistant.revision_orders import last_order
from daibiao.papers.reports.assistant.revisions.comparison import (
    DraftComparison,
    ParagraphChange,
    compare,
    lines_of,
    tie_to_conflicts,
)
from daibiao.papers.reports.assistant.revisions.matching import likeness
from daibiao.papers.reports.assistant.revisions.order import RevisionOrder, fingerprints_of
from daibiao.papers.reports.assistant.revisions.outline import spoken_length
from daibiao.papers.reports.assistant.revisions.placeholders import PrivacyPlaceholders
from daibiao.papers.reports.assistant.revisions.revised_paragraphs import (
    RevisedParagraph,
    apply_revisions,
    relink,
)
from daibiao.papers.reports.assistant.revisions.text_comparison import (
    NotPlaced,
    compare_text,
    split_off_tables,
)
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.linking import link_numbers
from daibiao.papers.reports.drafts.citation_marks import without_citations
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import (
    MarginNote,
    NoteKind,
    identity_of,
)
from daibiao.papers.reports.drafts.sentence_notes import own_notes, sentence_notes_after
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.subject_tracking import reassign_recipes
from daibiao.papers.reports.editing.authorship import has_sentences_by_model
from daibiao.papers.reports.editing.storage import (
    DraftConflict,
    UndoableAction,
    store_fields,
    write_draft,
)
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report, WordExport
from daibiao.papers.reports.queries import document_of, draft_of_report, dress_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.headings import kinds_within, with_headings_below_parts
from daibiao.papers.reports.writing.outlines.last_year_marks import with_edits_unmarked
from daibiao.papers.reports.writing.sheet.answer import AnsweredPaper, citation_notes
from daibiao.papers.reports.writing.sheet.chat_remarks import speaks_to_user
from daibiao.papers.reports.writing.sheet.incoming import (
    bare_words,
    cites_facts,
    doubt_about_ending,
    parse_lines,
    parse_lines_with_notes,
)
from daibiao.text.documents import docx
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.reader import parse_document
from daibiao.text.documents.reader_comments import Comment
from daibiao.text.documents.reader_docx import docx_comments
from daibiao.text.prose.clauses import character_pairs

MAX_EXPORTS_KEPT = 20
MAX_RETURNED_CHARACTERS = 60_000
MAX_RETURNED_LINES = 1500
MIN_SAME_REPORT_RATIO = 40
MIN_WHOLE_FILE_RATIO = 85
MIN_SAME_LINE_RATIO = 60
EDGE_LINES = 3
MIN_OWN_PAPER_LIKENESS = 0.1


class NotThisReport(Refused):
    """The file or the changes do not belong to this report."""


def remember_export(report: Report, word_file: bytes) -> None:
    """Store an exported Word file's lines, to find the edits when the file comes back."""
    try:
        lines, exports = lines_of(parse_document(word_file).text), list(report.word_exports.all())
    except UnreadableDocument:
        return  # a long list: too long to be taken back, so nothing is ever compared with it
    if all(export.lines != lines for export in exports):
        WordExport.objects.create(report=report, lines=lines)
        report.word_exports.filter(
            pk__in=[old.pk for old in exports[MAX_EXPORTS_KEPT - 1 :]]
        ).delete()


@dataclass(frozen=True, kw_only=True)
class TextOrigin:
    """Where an incoming text belongs: the paragraphs it replaces, its model, the request for it."""

    part: range | None = None
    model: str = ""
    order: RevisionOrder | None = None


def compare_file(report: Report, file: bytes, origin: TextOrigin) -> DraftComparison:
    """Return the changes and comments that an uploaded file makes to the report. Raises Refused.

    An edited export is merged three ways, so the clerk's later edits stay. Any other file is
    compared like pasted text.
    """
    document, draft = parse_document(file), draft_of_report(report)
    if document.notice or document.lacks_text:  # what was not read would look deleted
        raise NotThisReport("这个文件不能完整读取。请用 Word 或 WPS 另存为 .docx 后再比对。")
    returned = lines_of(document.text)
    if len(document.text) > MAX_RETURNED_CHARACTERS or len(returned) > MAX_RETURNED_LINES:
        raise NotThisReport("文件超过6万字或1500段，不能比对。请直接在正文里修改。")
    may_be_export = document.package and origin.part is None and not cites_facts(document.text)
    exported = _export_behind(returned, report) if may_be_export else None
    if exported is None:
        comparison = compare_pasted(report, document.text, origin)
    else:
        comparison = compare(exported, returned, draft)
        for change in comparison.changes:
            change.is_afterword = change.is_new and speaks_to_user(change.text)
            change.text = without_citations(change.text, unless_in=draft.text)
    pictures = sum(inset.picture is not None for inset in document.insets)
    own = sum(len(paragraph.pictures) for paragraph in draft.paragraphs)
    if pictures != own and (exported or pictures):
        comparison.elsewhere.append(f"文件里有{pictures}张图片，报告里有{own}张")
    comments = docx_comments(document.package) if document.package else []
    comparison.comments.extend(_as_note(comment, draft, comparison) for comment in comments)
    return comparison


def _export_behind(returned: Sequence[str], report: Report) -> list[str] | None:
    """Return the lines of the earlier export that the returned file was edited from, or None."""
    exports: list[list[str]] = [export.lines for export in report.word_exports.all()] or [
        _as_exported(report)
    ]
    ratios = [fuzz.ratio("".join(lines), "".join(returned)) for lines in exports]
    exported = exports[ratios.index(max(ratios))]
    has_both_ends = all(
        any(
            fuzz.ratio(old, new) >= MIN_SAME_LINE_RATIO
            for old in exported[edge]
            for new in returned[edge]
        )
        for edge in (slice(EDGE_LINES), slice(-EDGE_LINES, None))
    )
    needed = MIN_SAME_REPORT_RATIO if has_both_ends else MIN_WHOLE_FILE_RATIO
    return exported if max(ratios) >= needed else None


def _as_note(comment: Comment, draft: Draft, comparison: DraftComparison) -> MarginNote:
    """Turn a Word comment into a margin note on the most similar paragraph, old or revised."""
    last = len(draft.paragraphs) - 1
    texts = [
        *enumerate(paragraph.text for paragraph in draft.paragraphs),
        *((min(change.index, last), change.text) for change in comparison.changes),
    ]
    index, _ = max(texts, key=lambda pair: fuzz.ratio(pair[1], comment.paragraph))
    text = mask_id_numbers(comment.text + (f"（{comment.author}）" if comment.author else ""))
    return MarginNote(NoteKind.COMMENT, identity_of(text, comment.paragraph), index, text)


def compare_pasted(report: Report, text: str, origin: TextOrigin) -> DraftComparison:
    """Return how a pasted text, whole or partial, would change the report. Raises Refused."""
    draft, order = draft_of_report(report), origin.order or last_order(report)
    people = ResidentNames(report.towns).people_in(draft.text)
    prose, rows = split_off_tables(text, draft)
    parse_lines(prose)  # a pasted request is named as such, before its placeholders are missed
    restored = PrivacyPlaceholders(draft, people, order.hidden if order else ()).restore(prose)
    has_citations = origin.model or has_fact_sheet(report)
    lines = parse_lines(restored) if has_citations else parse_lines_with_notes(restored)
    kinds = kinds_within(draft, [line.kind for line in lines], [line.text for line in lines])
    lines = [replace(line, kind=kind) for line, kind in zip(lines, kinds, strict=True)]
    model = origin.model or (PASTED if any(line.has_mark for line in lines) else "")
    part = origin.part or (origin.order.part_in(draft) if origin.order else None)
    is_one_heading = (
        part and len(part) == 1 and not draft.paragraphs[part.start].text.endswith("。")
    )
    doubt = doubt_about_ending(lines) if model and not is_one_heading else ""
    if (
        not model
        and part is None
        and spoken_length(draft)
        and likeness(character_pairs(prose), character_pairs(draft.text)) < MIN_OWN_PAPER_LIKENESS
    ):
        raise NotPlaced
    comparison = replace(compare_text(lines, draft, part), doubt=doubt)
    unseen = _unseen_edits(report, bare_words("".join(line.text for line in lines)), origin)
    for change in comparison.changes:
        change.model = model
        change.is_guess |= bool(doubt) and not change.text  # the rest may be yet to come
        change.is_conflict = not change.is_new and change.index in unseen
    tie_to_conflicts(comparison.changes, draft)
    comparison.elsewhere.extend(rows)
    return comparison


def _unseen_edits(report: Report, words: str, origin: TextOrigin) -> set[int]:
    """Return the indexes of edited paragraphs that the writer of `words` seems not to know."""
    draft = draft_of_report(report)
    own = own_notes(draft, document_of(report).notes)
    by_person = [
        s for s in sentences_of(draft) if s.identity in own and own[s.identity].is_by_person
    ]
    if origin.order:
        seen = {*origin.order.seen, *origin.order.answered}
        return {index for index, mark in enumerate(fingerprints_of(draft)) if mark not in seen}
    # Whoever rewrites a chosen part, or a paper that is mostly the office's own, knows its words.
    if origin.part or sum(len(sentence.text) for sentence in by_person) * 2 > spoken_length(draft):
        return set()
    return {sentence.paragraph for sentence in by_person if bare_words(sentence.text) not in words}


def has_own_words(report: Report) -> bool:
    """Whether a person has written in the report, or it began from an uploaded text."""
    own = own_notes(draft_of_report(report), document_of(report).notes).values()
    is_renewed = (
        report.form not in BY_SLUG
        and not report.is_described
        and len(draft_of_report(report).paragraphs) > 1
    )
    return is_renewed or any(note.is_by_person for note in own)


def is_as_drafted(report: Report) -> bool:
    """Whether the text is still wholly generated, so that replacing it loses nothing."""
    notes = document_of(report).notes
    return not (any(note.kind != NoteKind.ORIGINAL for note in notes) or has_own_words(report))


def adopt_answer(
    *, report: Report, version: int, text: str, model: str, by: Author
) -> AnsweredPaper:
    """Replace the program's draft by a model's whole paper. Raises DraftConflict, Refused."""
    with snapshot():
        paper = CurrentFactSheet.of_report(report).read(text, model, draft_of_report(report))
    require_no_new_masks(paper.draft.text, draft_of_report(report).text)
    action = UndoableAction(words="采用了大模型起草的全文")
    write_draft(report, version, paper.draft, by, action, is_verified=True, own=paper.notes)
    return paper


def check_revisions(
    report: Report, revisions: Sequence[RevisedParagraph]
) -> list[list[CheckedSentence]]:
    """Return for each revision its new sentences, checked as if all were accepted."""
    revised, notes = _revised(report, revisions)
    book = FactBook(recent_facts(ReportScope.of_report(report)))
    checked = check_draft(revised, notes, book, links=document_of(report).links)
    present = {sentence.identity for sentence in sentences_of(draft_of_report(report))}
    new = [sentence for sentence in checked if sentence.identity not in present]
    return [
        [sentence for sentence in new if sentence.paragraph == index]
        for index in _new_indexes(revisions)
    ]


def _new_indexes(revisions: Sequence[RevisedParagraph]) -> list[int | None]:
    """Return each revised paragraph's index after all revisions; None for a deleted one."""
    indexes, shift = [], 0
    for revision in revisions:
        indexes.append(revision.change.index + shift if revision.stays else None)
        shift += revision.stays - (revision.old is not None)
    return indexes


def _revised(
    report: Report, revisions: Sequence[RevisedParagraph]
) -> tuple[Draft, list[MarginNote]]:
    """Return the revised draft, with notes on each sentence's author and source records."""
    draft, stored = draft_of_report(report), document_of(report).notes
    revised = with_edits_unmarked(apply_revisions(draft, revisions), draft)
    pairs = zip(_new_indexes(revisions), revisions, strict=True)
    by_model = {
        index: revision.change
        for index, revision in pairs
        if revision.change.model and index is not None
    }
    if by_model or has_sentences_by_model(report):
        revised = with_headings_below_parts(revised)
    if not by_model:
        revised = reassign_recipes(revised, draft)
        return revised, sentence_notes_after(draft, revised, stored, is_by_hand=True)
    cited = {index: change.cited for index, change in by_model.items()}
    has_marks = any(any(numbers) for numbers in cited.values())
    entries = CurrentFactSheet.of_report(report).citable if has_marks and form_of(report) else {}
    model, kept = next(iter(by_model.values())).model, own_notes(draft, stored)
    written = {
        note.identity: note
        for note in citation_notes(revised, cited, entries, model)
        if note.identity not in kept
    }
    notes = sentence_notes_after(draft, revised, stored, is_by_hand=True)
    others = [n for n in notes if not (n.kind == NoteKind.OWN and n.identity in written)]
    return revised, [*others, *written.values()]


def _as_exported(report: Report) -> list[str]:
    """Return the lines that an export would have now, for a report with none on record."""
    draft = draft_of_report(report)
    paper = paper_of(draft, (), dress_of(report), pictures_of(report, draft))
    return lines_of(parse_document(docx.write(paper)).text)


def apply_changes(
    *, report: Report, version: int, changes: Sequence[ParagraphChange], by: Author
) -> None:
    """Save the accepted paragraph changes to the report. Raises DraftConflict, Refused."""
    if report.version != version:
        raise DraftConflict(report)
    draft = draft_of_report(report)
    if not all(0 <= c.index < len(draft.paragraphs) + c.is_new for c in changes):
        raise NotThisReport("这些改动不属于这份报告，没有采用。请重新上传。")
    revised, notes = _revised(
        report, relink(draft, sorted(changes, key=lambda c: (c.index, not c.is_new)))
    )
    require_no_new_masks(revised.text, draft.text)  # the file may have been exported with stars
    with snapshot():
        book = FactBook(recent_facts(ReportScope.of_report(report)))
        unchanged = {sentence.identity for sentence in sentences_of(draft)}
        revised, notes = link_numbers(revised, notes, book, unchanged, document_of(report).links)
    action = UndoableAction(words=f"采用了{len(changes)}处修改")
    write_draft(
        report, version, revised, by, action, is_verified=True, holds_numbers=True, own=notes
    )
    if (order := last_order(report)) and any(change.model for change in changes):
        # The same chat knows what it wrote, if it is asked for one more try.
        order.answered += set(fingerprints_of(revised)) - set(fingerprints_of(draft))
        store_fields(report, by, "采用了大模型的修改", revision_order=order.model_dump(mode="json"))
