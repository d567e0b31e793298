"""Create a report from the records, a template or an earlier report."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.reading import snapshot
from daibiao.core.files.actions import attach_picture, copy_attachments
from daibiao.core.files.models import Attachment
from daibiao.core.files.pictures import Picture
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.checking.linking import link_numbers
from daibiao.papers.reports.drafts.compose import RenewalOptions, is_template
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, Draft, Paragraph, chip
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sentence_notes import unmarked_notes
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.editing.from_records.first_draft import (
    DraftedPaper,
    draft_paper,
    period_for,
)
from daibiao.papers.reports.editing.from_records.stored_items import with_stored_items
from daibiao.papers.reports.editing.storage import MAX_NAME_CHARS, log_report_event
from daibiao.papers.reports.export.masking import hide_in_draft
from daibiao.papers.reports.export.pictures import picture_files
from daibiao.papers.reports.export.word_files import read_word_file, word_file_of
from daibiao.papers.reports.facts.earlier_texts import digest_of
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.settings import dump_lists
from daibiao.papers.reports.filling.open_blanks import with_open_blanks
from daibiao.papers.reports.filling.opened_form import OpenedForm, open_form, with_period_in_title
from daibiao.papers.reports.filling.renewal import renew_for, renew_report, template_job
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import ReportSpan, custom_span
from daibiao.papers.reports.queries import draft_of_report, earlier_of
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.carry_over import carry_over
from daibiao.papers.reports.writing.outlines.described import OTHER, described_form
from daibiao.papers.reports.writing.outlines.last_year_marks import with_shortcomings_marked
from daibiao.papers.reports.writing.outlines.outline import with_current_occasion
from daibiao.text.prose.cells import is_blank_cell, tables_in
from daibiao.text.prose.document import parse
from daibiao.text.prose.reported_year import Basis

NO_TEMPLATE = Document(Draft(()))


@dataclass(frozen=True, kw_only=True)
class ReportStart:
    """The request for a new report of a town or county.

    It starts from an `earlier` report of the same place, a file's `template` or a built-in
    `form`; otherwise it has only a title, which names `span`.
    `pictures` and `word_file` are stored attachments, and `brought` an upload's pictures by digest.
    `book` and `row` are the register and row of the event, deputy, group or home that it is about.

    A paper already `written` for the period is kept unchanged, and its sentences are checked.
    `about` is the clerk's description of a free-form paper. With `for_model`, the first draft
    quotes no news item. With `only_fills`, only blanks are filled, unless the words are an earlier
    year's. `pattern` is the stored template's text, which a model may follow; `is_borrowed` means
    that another office wrote it.
    """

    township: Township | None = None
    county: County | None = None
    year: int
    period: Period
    earlier: Report | None = None
    template: Document = NO_TEMPLATE
    pictures: Iterable[Attachment] = ()
    brought: Mapping[str, Picture] = field(default_factory=dict)
    word_file: Attachment | None = None
    form: str = ""
    span: ReportSpan | None = None
    name: str = ""
    length: ParagraphLength = ParagraphLength.USUAL
    book: str = ""
    row: int | None = None
    written: Draft | None = None
    about: str = ""
    requirement: str = ""
    for_model: bool = False
    only_fills: bool = False
    is_borrowed: bool = False
    pattern: str = ""

    @property
    def words(self) -> str:
        return self.template.draft.text

    @property
    def source(self) -> PaperSource:
        text = draft_of_report(self.earlier).text if self.earlier else self.words
        source = PaperSource.of_text(text or self.pattern, is_borrowed=self.is_borrowed)
        return replace(source, template=digest_of(self.pattern) if self.pattern else "")

    @property
    def job(self) -> RenewalOptions:
        is_own_file = self.word_file is not None
        if not self.only_fills:
            return RenewalOptions(is_own_file=is_own_file)
        return template_job(self.words, self.year, is_own_file=is_own_file)

    @property
    def is_of_this_year(self) -> bool:
        """Whether the template's text is a finished paper on the report's year, with no blanks."""
        document = parse(self.words)
        has_blanks = any(slot.is_placeholder for slot in document.slots) or any(
            is_blank_cell(cell.text)
            for table in tables_in(self.words)
            for row in table
            for cell in row
        )
        return document.reported_year(Basis.STATED) == self.year and not has_blanks


def start_report(*, start: ReportStart, by: Author) -> Report:
    """Create, store and return a report. Raises NotAllowed, Refused, ValidationError."""
    start = _from_own_file(start)
    report = Report(
        township=start.township,
        county=start.county,
        year=start.year,
        first=start.period.first,
        last=start.period.last,
        form=start.earlier.form if start.earlier else start.form,
        about=" ".join(start.about.split()),
        requirement=start.requirement.strip(),
        made_by=by.name,
        edited_by=by.name,
        edited_at=timezone.now(),
    )
    report.must_be_written_by(by)
    if start.earlier and start.earlier.place != report.place:
        raise NotAllowed(NotAllowed.__doc__)
    with snapshot():
        scope = ReportScope(report.place, start.period, start.book, start.row)
        form = open_form(start.template, scope, by)
        made_from, drafted = _initial_draft(start, form, scope, by)
        generated = {sentence.identity for sentence in sentences_of(drafted.draft)}
        if start.form in BY_SLUG and not (start.earlier or start.for_model):
            drafted = with_stored_items(BY_SLUG[start.form], drafted)
        draft, scope = drafted.draft, drafted.facts.scope
        is_checked = start.written or (start.words and start.is_of_this_year)
        quoted = (s for s in sentences_of(draft) if s.identity not in generated and "。" in s.text)
        notes = unmarked_notes(sentences_of(draft) if is_checked else quoted)
        if start.written:
            draft, notes = link_numbers(draft, notes, FactBook(drafted.facts))
        rest = replace(made_from.with_text(draft), notes=(*notes,))
        document = _with_lists(report, form, with_open_blanks(rest) if start.words else rest, scope)
    report.first, report.last = scope.period.first, scope.period.last
    report.book, report.row = scope.register_slug, scope.row
    name = start.name or MARKS.sub("", draft.title) or f"{report.place.name}{start.year}年报告"
    report.name, report.document = name[:MAX_NAME_CHARS], dump_document(document)
    report.source = start.source.dump()
    report.full_clean()
    _store(report, start, drafted, by)
    return report


def _with_lists(report: Report, form: OpenedForm, rest: Document, scope: ReportScope) -> Document:
    """Return the document with a table row for each listed record, and set `report.lists`."""
    draft, lists = form.with_lists(rest.draft, scope)
    report.lists, report.form_key = dump_lists(one.settings for one in lists), form.key
    return rest.with_text(draft)


@transaction.atomic
def _store(report: Report, start: ReportStart, drafted: DraftedPaper, by: Author) -> None:
    report.save()
    log_report_event(
        report, "add", by, {"name": report.name, "first": report.first, "last": report.last}
    )
    shown = picture_files(start.earlier).items() if start.earlier else ()
    pictures = [
        *start.pictures,
        *drafted.pictures,
        *filter(None, [start.word_file]),
        *(file for key, file in shown if key in drafted.draft.pictures),
    ]
    copy_attachments(files=pictures, row=report, township=report.township_id, by=by)
    for digest, picture in start.brought.items():
        attach_picture(
            row=report, township=report.township_id, brought=digest, picture=picture, by=by
        )


def _from_own_file(start: ReportStart) -> ReportStart:
    """Return `start`, changed to use the empty Word or Excel form that its earlier report filled.

    It is unchanged if the earlier report was not made from such a file.
    """
    earlier = start.earlier
    if not (earlier and earlier.form_key and earlier.township == start.township):
        return start
    package = read_word_file(earlier)
    if package is None:
        return start
    span = start.span or custom_span(start.period.first, start.period.last)
    return replace(
        start,
        earlier=None,
        template=with_period_in_title(parse_file(package).document, span),
        pictures=picture_files(earlier).values(),
        word_file=word_file_of(earlier),
        only_fills=True,
        book=earlier.book,
        row=earlier.row,
    )


def _initial_draft(
    start: ReportStart, form: OpenedForm, scope: ReportScope, by: Author
) -> tuple[Document, DraftedPaper]:
    """Return (source document, first draft) for a new report.

    The report takes over the source's blanks, links to records and positions in the original file.
    """
    if start.written:
        draft = hide_in_draft(start.written, mask_id_numbers)
        return Document(draft), DraftedPaper(draft, recent_facts(scope))
    if start.earlier:
        earlier = Document(draft_of_report(start.earlier))
        return earlier, _from_earlier(start.earlier, start.year, scope)
    if not start.words:
        return NO_TEMPLATE, _from_records(start, scope)
    facts = ReportFacts(scope)
    job = replace(start.job, labelled=SubjectColumns(facts, by).edits)
    composed, _ = renew_for(facts, start.year, form.document, job)
    draft, reported = composed.draft, parse(composed.template).reported_year() or start.year
    is_past = (reported < start.year and not scope.is_several_years) or MARK in draft.text
    if is_past and job.renews is not False and not is_template(composed.template):
        draft = with_shortcomings_marked(with_current_occasion(draft, facts))
    return composed.document, DraftedPaper(draft, facts)


def _from_records(start: ReportStart, scope: ReportScope) -> DraftedPaper:
    if start.form == OTHER.slug:
        sheet = CurrentFactSheet.of_paper(
            described_form(start.about, start.book, start.requirement), scope
        )
        sheet.require_records()
        return sheet.paper
    if start.form in BY_SLUG:
        return draft_paper(BY_SLUG[start.form], scope, start.length)
    span = start.span or custom_span(start.period.first, start.period.last)
    title = (chip(TOWN_FIGURE, scope.place.name), start.name or f"{span.title}报告")
    return DraftedPaper(Draft((Paragraph("title", title),)), ReportFacts(scope))


def _from_earlier(report: Report, year: int, scope: ReportScope) -> DraftedPaper:
    form, earlier = BY_SLUG.get(report.form), earlier_of(report)
    if form and report.book:
        # Nothing of a paper on one record holds for another time.
        return draft_paper(form, replace(scope, row=report.row))
    scope = replace(scope, register_slug=report.book, row=report.row)
    facts = ReportFacts(replace(scope, period=period_for(form, scope)) if form else scope)
    draft = renew_report(facts, year, earlier)
    draft = carry_over(earlier, draft, facts, None if form and form.books else form)
    return DraftedPaper(with_shortcomings_marked(draft) if report.year < year else draft, facts)
