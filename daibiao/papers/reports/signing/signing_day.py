"""Date a paper on the day of signing, unless somebody has given it another day."""

from dataclasses import replace
from datetime import date

from daibiao.lib.date_text import format_day
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of
from daibiao.papers.reports.writing.outlines import BY_SLUG

_DATE_LINE = "issued_on"


def dated_on(day: date, draft: Draft, report: Report) -> Draft:
    """Return the draft with `day` in a date line that the program or a model wrote.

    A person's date stays: one that was typed, given to the model, or came with a file. So does the
    date of a paper on one event.
    """
    form = BY_SLUG.get(report.form)
    if not (report.is_described or (form and form.scope != "event")):
        return draft
    notes = own_notes(draft, document_of(report).notes).values()
    typed = {note.paragraph for note in notes if note.is_by_person}
    paragraphs = [*draft.paragraphs]
    for index, paragraph in enumerate(paragraphs):
        if paragraph.kind == _DATE_LINE and index not in typed and not _is_told(paragraph, report):
            paragraphs[index] = replace(paragraph, pieces=(format_day(day),))
    return Draft(tuple(paragraphs))


def _is_told(date_line: Paragraph, report: Report) -> bool:
    month_and_day = date_line.text.rpartition("年")[2]
    return month_and_day.endswith("日") and month_and_day in report.about
