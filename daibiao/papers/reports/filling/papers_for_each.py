"""Generate a copy of a filled template for each deputy, group or deputies' home."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property

from django.db.models import Q

from daibiao.core.people.models import Group
from daibiao.core.places.models import Home, HomeState, Township
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, of_subject, subject_of
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.text_alignment import Alignment
from daibiao.office.dossier.overview import seats_in
from daibiao.papers.reports.checking.linked_values import resolve
from daibiao.papers.reports.checking.reading import ValueSpan, read_paper
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.blanks import (
    COLUMN,
    FOR_ALL,
    FOR_ONE,
    TemplateBlank,
    TemplateBlanks,
)
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, Draft, Piece, chip_and_unit
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.fields import TemplatePlace, follow_fields
from daibiao.papers.reports.drafts.open_places import OpenPlace, open_places
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.drafts.table_totals import with_column_sums
from daibiao.papers.reports.editing.storage import store_fields, write_draft
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.own_columns import NAME, record_kind_of
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.blank_links import counted_chip
from daibiao.papers.reports.filling.lists.rows import write_lists
from daibiao.papers.reports.filling.lists.settings import ListSettings, load_lists
from daibiao.papers.reports.filling.rescoping import links_for, rescope_report
from daibiao.papers.reports.links import NO_LINKS, Links
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.reader.tables.form_cells import form_cells
from daibiao.papers.reports.scopes.paper_scope import PaperSubject, scope_of, subjects_of
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns, cited_column
from daibiao.papers.reports.uploads.renewing.numbers import bindings_of, number_edit
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.subject_names import find_subject_blanks

SUBJECTS_AT_ONCE = 30  # one statement counts for all of them, and may have only so many columns
CHARS_BEFORE = 10
_CLAUSE_END = lazy_re("[，。；\t\n]")
_DATE_LINE = lazy_re("[^年月\t：]{1,5}年[^年月]{1,3}月[^年月]{1,4}日")


@dataclass(frozen=True)
class PaperForOne:
    subject: PaperSubject
    draft: Draft
    open: Sequence[OpenPlace]
    template: Draft

    @property
    def file_name(self) -> str:
        """The name of the deputy, group or home as a safe file name, without an extension."""
        return safe_file_name(self.subject.label)

    def open_words(self, hide: Callable[[str], str] = str) -> list[str]:
        """Return each unfilled blank's headings or clause, masked by length-preserving `hide`."""
        text = hide(self.draft.text) if self.open else ""
        # Once a card is filled, its values cannot be told from headings.
        cells = (cell for table in form_cells(self.template.text) for cell in table)
        labels = {cell.start: hide(cell.name) for cell in cells}
        alignment = Alignment(self.draft.text, self.template.text) if labels and text else None
        return [
            (alignment and labels.get(alignment.span(blank.start, blank.end)[0]))
            or _CLAUSE_END.split(text[: blank.start])[-1][-CHARS_BEFORE:] + blank.text
            for blank in self.open
        ]


def subjects_in(town: Township, period: Period, kind: SubjectKind) -> list[PaperSubject]:
    """Return the town's deputies, groups or homes in the period. Raises Refused if none."""
    if kind is SubjectKind.DEPUTY:
        rows = [seat.person_id for seat in seats_in(town, period)]
    elif kind is SubjectKind.GROUP:
        groups = Group.objects.filter(township=town).exclude(founded_on__gt=period.last)
        rows = [*groups.exclude(dissolved_on__lt=period.first).values_list("pk", flat=True)]
    else:
        is_gone = Q(closed_on__lt=period.first) | Q(closed_on=None, state=HomeState.CLOSED)
        rows = [*Home.objects.filter(township=town).exclude(is_gone).values_list("pk", flat=True)]
    known = {subject.row: subject for subject in subjects_of(town) if subject.kind is kind}
    if subjects := [known[row] for row in rows if row in known]:
        return subjects
    raise Refused(f"{town.name}这段时间还没有登记{kind.label}，没有可填的。")


def set_for_each(*, report: Report, kind: SubjectKind | None, by: Author) -> None:
    """Make a report produce one copy for each deputy, group or home; None turns that off.

    A report that is not about one of that `kind` yet is refilled for the first of them. Raises
    Refused, NotAllowed.
    """
    scope = ReportScope.of_report(report)
    if kind and (report.form or scope.town is None):
        raise Refused("这一份是照台账起草的，不能套给别人。请上传一份模板。")
    if kind and scope.town and report.book != kind.register_slug:
        first = scope_of(scope.town, scope.period, subjects_in(scope.town, scope.period, kind)[0])
        rescope_report(report=report, version=report.version, scope=first, by=by)
    store_fields(report, by, "各填一份" if kind else "只填一份", is_for_each=kind is not None)


def papers_of(report: Report, by: Author) -> list[PaperForOne]:
    """Return a report's copy for each deputy, group or home, filled now. Raises Refused."""
    facts, places = recent_facts(ReportScope.of_report(report)), document_of(report).places
    draft, links = draft_of_report(report), document_of(report).links
    papers, lists = SettledPaper(draft, facts, links, places, by).papers(), load_lists(report.lists)
    return [with_own_lists(one, lists, facts.scope) for one in papers]


def changed_copies(report: Report, by: Author) -> list[str]:
    """Return the names of the deputies, groups or homes whose signed copies are now outdated."""
    edition = report.editions.filter(version=report.version).first() if report.is_for_each else None
    if edition is None or not edition.copies:
        return []
    signed = {from_stored(paragraphs).text for _, paragraphs in edition.copies}
    with suppress(Refused):
        return [
            copy.subject.label for copy in papers_of(report, by) if copy.draft.text not in signed
        ]
    return []


def reopen_changed_copies(*, report: Report, version: int, by: Author) -> int:
    """Start a new version if the signed copy of any deputy, group or home is outdated.

    Return how many are. Raises NotAllowed, DraftConflict.
    """
    if count := len(changed_copies(report, by)):
        write_draft(report, version, draft_of_report(report), by, None, is_verified=True)
    return count


def with_own_lists(
    paper: PaperForOne, lists: Sequence[ListSettings], first: ReportScope
) -> PaperForOne:
    """Return the copy with its lists showing the records of its own deputy, group or home.

    Raises TooManyRows.
    """
    if not lists:
        return paper
    draft, _ = write_lists(paper.draft, lists, replace(first, row=paper.subject.row))
    return replace(paper, draft=draft, open=open_places(draft))


class SettledPaper:
    """A paper filled for one deputy, group or home, from which the others' copies are generated.

    Each copy is the same template, filled from the same sources. A blank without one stays open.
    """

    def __init__(
        self,
        draft: Draft,
        facts: ReportFacts,
        links: Links = NO_LINKS,
        places: Sequence[TemplatePlace] = (),
        by: Author | None = None,
    ) -> None:
        town, subject = facts.scope.town, facts.scope.subject
        if town is None or subject is None or subject.kind not in SUBJECT_MODELS:
            raise Refused("请先在“写谁”里选一位代表、一个小组或代表之家，把那一份办好。")
        self.draft, self.facts, self.links, self.places = draft, facts, links, places
        self.town, self.scope, self.subject = town, facts.scope, subject
        self.columns = SubjectColumns(facts, by)
        self.template = TemplateBlanks(draft, places, open_places(draft))

    def papers(self) -> Iterator[PaperForOne]:
        """Yield a filled paper for each deputy, group or home, in register order."""
        subjects = subjects_in(self.town, self.scope.period, self.subject.kind)
        for start in range(0, len(subjects), SUBJECTS_AT_ONCE):
            batch = subjects[start : start + SUBJECTS_AT_ONCE]
            codes = (self._moved(code, subject) for subject in batch for code in self._codes)
            context = load_context(self.facts, self.scope.year, [*filter(None, codes)])
            kind, keys = record_kind_of(self.subject.kind), map(self._subject, batch)
            self.facts.load_cited([Citation(kind, NAME, subject.offset) for subject in keys])
            yield from (self._paper_for(subject, context) for subject in batch)

    def _paper_for(self, one: PaperSubject, context: ReportContext) -> PaperForOne:
        changes = [Edit(start, end, (one.name,)) for start, end in self._names]
        fillings = ((blank, self._filling(blank, one, context)) for blank in self.template.blanks)
        written = [Edit(*blank.in_template, pieces) for blank, pieces in fillings if pieces]
        left = (
            TemplatePlace(*blank.in_template) for blank in self.template.blanks if blank.is_left
        )
        template = Document(self.template.draft, tuple(left))
        filled = apply_edits(template, _first_at_each_place([*changes, *written]))
        draft = with_column_sums(filled.draft)
        followed = follow_fields(filled.fields, filled.draft.text, draft.text)
        still_open = open_places(draft, {(p.start, p.end) for p in followed})
        return PaperForOne(one, draft, still_open, self.template.draft)

    def _filling(
        self, blank: TemplateBlank, one: PaperSubject, context: ReportContext
    ) -> Sequence[Piece]:
        """Return what fills a blank in the copy for deputy, group or home `one`; () for nothing."""
        code = blank.chip.code if blank.chip else ""
        if one.row == self.scope.row or blank.link == FOR_ALL or self._is_in_date_line(blank):
            return blank.pieces
        if blank.link == FOR_ONE or code == COLUMN_SUM:
            return ()
        if column := self._column_of(blank):
            return blank.filled_with(self.columns.chip(self._subject(one), column))
        if blank.is_left:
            return ()
        if blank.chip:
            return self._recounted(blank, blank.chip, one, context)
        if place := self._linked.get(blank):
            return self._linked_value(blank, place, one)
        return self._counted(blank, one, context)

    def _is_in_date_line(self, blank: TemplateBlank) -> bool:
        """Whether a blank without a source is in the paper's date line, which all copies share."""
        paragraph = self.draft.paragraphs[self.draft.paragraph_at(blank.start)]
        return not (blank.link or blank.chip) and bool(_DATE_LINE.fullmatch(paragraph.text.strip()))

    def _subject(self, one: PaperSubject) -> Subject:
        return Subject(one.kind, one.row - self.scope.key_origin)

    def _moved(self, code: str, one: PaperSubject) -> str:
        """Return a statistic's code as counted for `one`; a town-wide code is unchanged."""
        return of_subject(code, self._subject(one)) if subject_of(code) == self.subject else code

    @cached_property
    def _codes(self) -> list[str]:
        codes = [placed.chip.code for placed in self.draft.chips]
        codes += (one.code for one in self._bindings.values())
        return [code for code in dict.fromkeys(codes) if figure_of(code)]

    @cached_property
    def _bindings(self) -> dict[int, NumberBinding]:
        """The statistic that each blank of the template certainly means, by the blank's offset."""
        text = self.template.draft.text
        context = load_context(self.facts, self.scope.year, text=text)
        bindings = bindings_of(text, context)
        return {one.slot.start: one for one in bindings if one.figure and one.slot.is_placeholder}

    @cached_property
    def _names(self) -> list[tuple[int, int]]:
        """The spans of blanks for the deputy's, group's or home's name.

        Those that the clerk gave a source or left empty are not among them.
        """
        said = [one.in_template for one in self.template.blanks if one.link or one.is_left]
        names = find_subject_blanks(self.template.draft.text, self.subject.kind)
        return [(at, to) for at, to in names if not any(a < to and at < b for a, b in said)]

    @cached_property
    def _labelled(self) -> dict[int, str]:
        labelled = self.columns.labelled_blanks(self.template.draft.text)
        return {start: column for start, _, whose, column in labelled if whose == self.subject}

    @cached_property
    def _linked(self) -> dict[TemplateBlank, ValueSpan]:
        """The blanks whose source the clerk or a model chose, each with its value span."""
        places = read_paper(self.draft, self.facts).places if self.links else {}
        spans = [
            (*place.span_in(self.draft), place)
            for key, place in places.items()
            if key in self.links
        ]
        return {
            blank: place
            for blank in self.template.blanks
            for start, end, place in spans
            if start < blank.end and blank.start < end
        }

    def _column_of(self, blank: TemplateBlank) -> str:
        if blank.chip:
            whose, column = cited_column(blank.chip.code) or (None, "")
            return column if whose == self.subject else ""
        if blank.link.startswith(COLUMN):
            return blank.link.removeprefix(COLUMN)
        if blank.words == self.scope.subject_name:
            return NAME
        return self._labelled.get(blank.in_template[0], "")

    def _recounted(
        self, blank: TemplateBlank, own: Chip, one: PaperSubject, context: ReportContext
    ) -> Sequence[Piece]:
        """Return the live value `own` recounted for `one`; () if unknown or only a lower bound."""
        if own.cites_record and not cited_column(own.code):
            return ()
        if subject_of(own.code) != self.subject:
            return blank.pieces
        return blank.filled_with(counted_chip(self._moved(own.code, one), own.per, context))

    def _counted(
        self, blank: TemplateBlank, one: PaperSubject, context: ReportContext
    ) -> Sequence[Piece]:
        """Return the total for `one` of the statistic that a blank's words name; () if none."""
        binding = self._bindings.get(blank.in_template[0])
        if binding is None:
            return ()
        moved = replace(binding, figure=self._moved(binding.code, one) or None)
        edit = number_edit(moved, context, self.template.draft.text)
        if not edit.figure or edit.is_open:
            return ()
        number, *unit = chip_and_unit(edit.figure, edit.text)
        return (number, *unit) if edit.end == blank.in_template[1] else (number,)

    def _linked_value(
        self, blank: TemplateBlank, place: ValueSpan, one: PaperSubject
    ) -> Sequence[Piece]:
        """Return a blank's linked calculation or date, worked out for `one`, as text; or ()."""
        scope, records = self.scope, read_paper(self.draft, self.facts).period.records
        link = links_for(self.links, scope, scope_of(self.town, scope.period, one)).get(place.key)
        linked = resolve(link, place.mention, records) if link and link.has_filled else None
        words = linked.words_like(place.mention, scope.year) if linked else ""
        unit = self.draft.text[blank.end : place.span_in(self.draft)[1]]
        return (words.removesuffix(unit),) if words else ()


def _first_at_each_place(edits: Sequence[Edit]) -> Iterator[Edit]:
    """Yield the edits, skipping any that overlaps an earlier one in the list."""
    taken: set[int] = set()
    for edit in edits:
        if taken.isdisjoint(offsets := range(edit.start, edit.end)):
            taken.update(offsets)
            yield edit
