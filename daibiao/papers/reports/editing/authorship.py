"""Say who wrote a report. Only the program's own text may gain paragraphs by itself."""

from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.writing.outlines import BY_SLUG


def has_sentences_by_model(report: Report) -> bool:
    notes = own_notes(draft_of_report(report), document_of(report).notes)
    return any(note.model for note in notes.values())


def is_by_program(report: Report) -> bool:
    """Whether the report is generated, with at most minor edits by a person and none by a model.

    An empty page counts as generated; a report begun from a file does not.
    """
    draft = draft_of_report(report)
    if report.form not in BY_SLUG:
        return len(draft.paragraphs) <= 1 and not report.is_described
    own = own_notes(draft, document_of(report).notes)
    generated = sum(sentence.is_written for sentence in sentences_of(draft))
    return len(own) <= generated and not any(note.model for note in own.values())
