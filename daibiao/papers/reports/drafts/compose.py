"""Update a past report or fill a template: write in counted numbers, and flag what has none.

Pure: the values come from outside. The template is tidied but its words stay as they are, and
nothing is added but numbers, names, the year and review marks.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, replace
from itertools import groupby

from daibiao.figures.codes import AS
from daibiao.lib.date_tokens import parse_numeral
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.blanks import NAME_FIGURES, places_filled
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import RECORD_PREFIX, Draft, Piece, chip, chip_and_unit
from daibiao.papers.reports.drafts.edits import Edit, EditedDocument, without_overlaps
from daibiao.papers.reports.drafts.from_earlier import with_chosen_figures, word_edits
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.drafts.tidying import tidied, trimmed, with_kinds
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, column_sums
from daibiao.papers.reports.uploads.renewing.captions import caption_edits
from daibiao.papers.reports.uploads.renewing.cleanup import cleaning_edits, is_cleaned
from daibiao.papers.reports.uploads.renewing.front_matter import opening_edits
from daibiao.papers.reports.uploads.renewing.last_years import (
    MARK,
    dated_findings,
    find_dated_sentences,
    mark_edits,
    old_picture_finding,
)
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE, name_edits
from daibiao.papers.reports.uploads.renewing.numbers import bindings_of, number_edit
from daibiao.papers.reports.uploads.renewing.period_words import is_same_part_of_year, time_edits
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED, TextEdit
from daibiao.papers.reports.uploads.renewing.redundant_findings import drop_redundant_findings
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.rough_shares import rough_share_edits
from daibiao.papers.reports.uploads.renewing.sessions import day_before, session_edits
from daibiao.papers.reports.uploads.renewing.source_town import (
    flag_third_towns,
    kind_edits,
    town_edits,
)
from daibiao.papers.reports.uploads.renewing.tables.unstructured import flag_unread_numbers
from daibiao.papers.reports.uploads.renewing.years import (
    NO_YEAR,
    OtherYear,
    blank_year_edits,
    other_years,
    shift_date,
    title_without_year,
    year_edits,
)
from daibiao.text.proofreading.facts import BoundNumber
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.rules.n102_no_evidence import RULE as NO_FIGURE
from daibiao.text.proofreading.run import find_debris, proofread
from daibiao.text.prose.document import parse
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.quantities.blanks import NameBlank, find_name_blanks, with_whole_days
from daibiao.text.prose.reported_year import SINGLE_YEAR, Basis, title_lines


@dataclass(frozen=True)
class UnfilledPlace:
    """A blank or number of the template that nothing could fill, with statistics that might fit."""

    start: int
    end: int
    text: str
    why: str
    alternatives: tuple[str, ...] = ()


@dataclass(frozen=True)
class RenewedText:
    """A past report or template after updating, with its statistics, open blanks and findings.

    Their offsets, and those of the `edits` that were made, are in `template`, the tidied text.
    `edited` maps offsets from the updated paper back to `template`, and `tidied` from `template`
    back to the text as it was given.
    """

    tidied: EditedDocument
    edited: EditedDocument
    edits: Sequence[TextEdit]
    bindings: tuple[NumberBinding, ...]
    open: tuple[UnfilledPlace, ...]
    findings: tuple[Finding, ...]
    tidy_notices: tuple[str, ...]

    @property
    def template(self) -> str:
        return self.tidied.text

    @property
    def document(self) -> Document:
        return self.edited.document

    @property
    def draft(self) -> Draft:
        return self.document.draft

    @property
    def text(self) -> str:
        return self.edited.text

    @property
    def bound(self) -> tuple[NumberBinding, ...]:
        filled = {edit.start for edit in self.edits if edit.figure and not edit.is_open}
        filled -= {edit.start for edit in self.filled_without_figure}
        return tuple(b for b in self.bindings if b.figure and b.slot.start in filled)

    @property
    def filled_without_figure(self) -> list[TextEdit]:
        """The edits that wrote a column's sum, or a column of somebody's record."""
        codes = (COLUMN_SUM, RECORD_PREFIX)
        return [edit for edit in self.edits if (edit.figure or "").startswith(codes)]


@dataclass(frozen=True, kw_only=True)
class RenewalOptions:
    """Options for updating a past report or template, beyond filling its blanks.

    `renews` replaces written years and numbers too; None decides by the look of the text. With
    `is_own_file`, leftovers of copying are not removed. `labelled` gives the edits of blanks that a
    label explains, such as 性别. For a paper written in this program, `periods` are its old and its
    new period, and its paragraphs keep their kinds.
    """

    renews: bool | None = None
    is_own_file: bool = False
    labelled: Callable[[str], Iterable[TextEdit]] = lambda _: ()
    periods: tuple[Period, Period] | None = None

    @property
    def only_fills(self) -> bool:
        return self.is_own_file and self.renews is False

    @property
    def is_of_another_time(self) -> bool:
        """Whether the old text covers another part of the year, such as the previous quarter."""
        return self.periods is not None and not is_same_part_of_year(*self.periods)


ANY_TEXT = RenewalOptions()


def compose(given: Document, context: ReportContext, job: RenewalOptions = ANY_TEXT) -> RenewedText:
    """Update a past report's numbers, names and years, and flag what needs review.

    Statistics that users chose for numbers of the `given` document are used again.
    """
    tidy = tidied(given)
    template, plain = tidy.text, Document(tidy.document.draft.without_chips())
    labelled = [*job.labelled(template)]
    taken = {at for edit in labelled for at in range(edit.start, edit.end)}
    numbers = _numbers_to_fill(tidy.document, context, job)
    bindings = tuple(binding for binding in numbers if binding.slot.start not in taken)
    blanks = [blank for blank in find_name_blanks(template) if blank.start not in taken]
    chosen = [] if job.only_fills else [*_chosen_edits(tidy.document.draft, context, job)]
    edits = [
        *labelled,
        *chosen,
        *(number_edit(binding, context, template) for binding in bindings),
        *name_edits(template, blanks, context.known),
    ]
    if job.only_fills:
        edits, findings = _only_filled(plain, edits, blanks, context)
    else:
        edits, findings = _renewed(plain, (edits, chosen), blanks, context, job)
    made = without_overlaps(edits)
    unfilled = tuple(_unfilled_places(made, bindings))
    ordered, notices = tuple(sorted(set(findings))), tidy_text(given.draft.text).done
    return RenewedText(tidy, _paper(plain, made, job), made, bindings, unfilled, ordered, notices)


def _chosen_edits(
    template: Draft, context: ReportContext, job: RenewalOptions
) -> Iterator[TextEdit]:
    if job.periods:
        yield from time_edits(template.text, *job.periods)
    yield from word_edits(template, context)


def _only_filled(
    plain: Document, values: Sequence[TextEdit], blanks: Sequence[NameBlank], context: ReportContext
) -> tuple[list[TextEdit], Iterable[Finding]]:
    """Return the edits that fill blanks and change nothing else, and the proofreading findings."""
    template = plain.draft.text
    edits = [*values, *blank_year_edits(template, blanks, context.year)]
    edits += [*_other_blanks(with_whole_days(template, blanks), edits)]
    edits = _with_column_sums(plain, edits)
    remarks = [*_proofread(plain, edits, context)]
    return edits, drop_redundant_findings(remarks, (edit for edit in edits if edit.is_open))


def _renewed(
    plain: Document,
    values: tuple[Sequence[TextEdit], Sequence[TextEdit]],
    blanks: Sequence[NameBlank],
    context: ReportContext,
    job: RenewalOptions,
) -> tuple[list[TextEdit], Iterable[Finding]]:
    """Return all edits that update a past report, and the proofreading findings.

    `values` are the edits so far, and those among them that update periods and live values.
    """
    template, (filled, chosen) = plain.draft.text, values
    pictures = [at for at, inset in plain.draft.insets if inset.key]
    debris = [] if job.is_own_file else find_debris(template, context.style)
    # A paper that is counted for its own years keeps them, and tells no past events.
    keeps_years = context.frame.year is not None
    moved_years = [] if keeps_years else [*year_edits(template, context.year)]
    session_changes = [*session_edits(template, context.known.sittings, context.cut_off)]
    edits = [
        *filled,
        *town_edits(template, context.known.town),
        *kind_edits(template, context.known.town),
        *moved_years,
        *blank_year_edits(template, blanks, context.year),
        *map(_add_mark, opening_edits(template, context.year, context.names)),
        *map(_add_mark, flag_third_towns(template, context.known.town)),
        *session_changes,
        *map(_add_mark, caption_edits(template, pictures)),
        *rough_share_edits(template),
    ]
    edits += (cleaned := [*cleaning_edits(debris, edits)])
    edits += [
        *_other_blanks(with_whole_days(template, blanks), edits),
        *(() if job.renews is False else flag_unread_numbers(template, edits)),
    ]
    is_past = job.is_of_another_time or not (
        is_template(template)
        or job.renews is False
        or context.frame.years
        or parse(template).reported_year() == context.year
    )
    masked = _masked(template, [*cleaned, *(e for e in chosen if e.figure != TOWN_FIGURE)])
    town, names = context.known.town, context.names
    asked = {at for edit in chosen if edit.is_open for at in range(edit.start, edit.end)}
    moved_years = [edit for edit in moved_years if edit.start not in asked]
    found = find_dated_sentences(masked, context.year, town, edits, names, moved_years)
    dated = tuple(found) if is_past else ()
    # proofread without the marks: they would stand between words that belong together
    remarks = [*(f for f in debris if is_cleaned(f)), *_proofread(plain, edits, context)]
    remarks += map(old_picture_finding, pictures if is_past else ())
    unmoved = [*_unchanged_years(template, context.year, {edit.start for edit in session_changes})]
    edits += _marked_sessions(template, unmoved, context.year)
    remarks += [*_year_findings(template, unmoved), *dated_findings(dated)]
    findings = drop_redundant_findings(remarks, (edit for edit in edits if edit.is_open))
    return [*_with_column_sums(plain, edits), *mark_edits(dated)], findings


def _paper(plain: Document, edits: Sequence[TextEdit], job: RenewalOptions) -> EditedDocument:
    """Return the document with the edits made, recording each value or blank that they replaced."""
    template = plain.draft.text

    def with_places(edit: Edit) -> Edit:
        places = places_filled(template[edit.start : edit.end], plain_text(edit.pieces))
        return replace(edit, fields=[*places])

    edited = EditedDocument(plain).then(with_places(_as_edit(edit)) for edit in edits)
    if job.periods is None:
        classified = replace(edited.document, draft=with_kinds(edited.document.draft))
        edited = replace(edited, document=classified)
    is_past = parse(template).reported_year() != parse(edited.text).reported_year()
    if is_past or job.is_of_another_time:
        edited = edited.then(_picture_marks(edited.document.draft))
    return trimmed(edited)


def _as_edit(edit: TextEdit) -> Edit:
    """Convert a text edit to a document edit, in which a counted value is live (a chip)."""
    code = edit.figure
    pieces: Sequence[Piece]
    if code is None or edit.is_open:
        pieces = (edit.text,)
    elif code in {*NAME_FIGURES, COLUMN_SUM} or AS in code or code.startswith(RECORD_PREFIX):
        pieces = (chip(code, edit.text),)
    else:
        pieces = (chip(code, edit.text, edit.per),) if edit.per else chip_and_unit(code, edit.text)
    return Edit(edit.start, edit.end, pieces)


def _picture_marks(draft: Draft) -> Iterator[Edit]:
    """Yield the edits that put a "last year's" mark after each picture, for the clerk to review."""
    for at, group in groupby(draft.insets, key=lambda placed: placed[0]):
        insets = [inset for _, inset in group]
        if any(inset.key for inset in insets):
            yield Edit(
                at, at, [piece for inset in insets for piece in (inset, MARK * bool(inset.key))]
            )


def _masked(text: str, edits: Iterable[TextEdit]) -> str:
    """Return the text with each edited range overwritten by □, keeping offsets."""
    signs = [*text]
    for edit in without_overlaps(edits):
        signs[edit.start : edit.end] = "□" * (edit.end - edit.start)
    return "".join(signs)


def _with_column_sums(plain: Document, edits: list[TextEdit]) -> list[TextEdit]:
    """Return the edits, with each blank total of a table filled with the sum of its column."""
    edited = EditedDocument(plain).then(map(_as_edit, edits))
    sums = {
        edited.back(cell.start, cell.end): words
        for cell, words in column_sums(edited.text)
        if cell.is_blank and words
    }
    return [
        *(TextEdit(start=at, end=end, text=sums[at, end], figure=COLUMN_SUM) for at, end in sums),
        *(edit for edit in edits if (edit.start, edit.end) not in sums),
    ]


def is_of_earlier_year(text: str, year: int) -> bool:
    """Whether the paper's title or opening says that it reports on a year before `year`."""
    document = parse(text)
    title = "".join(line.text for line in title_lines(document.lines)).partition("。")[0]
    named = SINGLE_YEAR.search(title)
    reported = document.reported_year(Basis.STATED) or (named and parse_numeral(named[1]))
    return bool(reported and reported < year)


def is_template(text: str) -> bool:
    """Whether the text is a template, not a past report: several blanks, and fewer numbers."""
    slots = parse(text).slots
    blanks = sum(slot.is_placeholder for slot in slots)
    return blanks > max(1, len(slots) - blanks)


def is_of_another_year(text: str, year: int) -> bool:
    """Whether the text reports on a year other than `year`; a text with blanks must state it."""
    document = parse(text)
    has_blanks = any(slot.is_placeholder for slot in document.slots)
    reported = document.reported_year(Basis.STATED) if has_blanks else document.reported_year()
    return reported not in {None, year}


def _numbers_to_fill(
    document: Document, context: ReportContext, job: RenewalOptions
) -> tuple[NumberBinding, ...]:
    """Return the numbers and blanks to replace; only the blanks if written numbers are to stay."""
    template = document.draft.text
    read = with_chosen_figures(document, context.figures_in(template))
    bindings = bindings_of(template, context, read)
    is_of_this_year = parse(template).reported_year(Basis.STATED) in {None, context.year}
    seems_template = is_template(template) and is_of_this_year and not job.is_of_another_time
    if seems_template if job.renews is None else not job.renews:
        return tuple(binding for binding in bindings if binding.slot.is_placeholder)
    return bindings


def _add_mark(edit: TextEdit) -> TextEdit:
    return replace(edit, text=edit.text + UNCHECKED)


def _other_blanks(blanks: Iterable[NameBlank], edits: Sequence[TextEdit]) -> Iterator[TextEdit]:
    taken = {edit.start for edit in edits}
    for blank in blanks:
        if blank.start not in taken:
            why = "请填写名称、日期或届次"
            yield TextEdit(start=blank.start, end=blank.end, text=blank.text, is_open=True, why=why)


def _proofread(
    plain: Document, edits: Iterable[TextEdit], context: ReportContext
) -> Iterator[Finding]:
    """Proofread the text with these edits made, with offsets mapped back to the template."""
    made = without_overlaps(edits)
    edited = EditedDocument(plain).then(map(_as_edit, made))
    numbers, worked_out = [], set()
    for edit, (*_, start, end) in zip(made, edited.batches[0], strict=True):
        counted = context.values.get(edit.figure or "")
        if counted and counted.value is not None:
            numbers.append(
                BoundNumber(start, end, counted.code, counted.name, counted.value, counted.unit)
            )
        if edit.figure == COLUMN_SUM:
            worked_out.add(start)
    for finding in proofread(edited.text, context.facts(numbers)):
        if not (finding.kind == NO_FIGURE.kind and finding.start in worked_out):
            start, end = edited.back(finding.start, finding.end)
            yield replace(finding, start=start, end=end)


def _unchanged_years(template: str, year: int, moved: AbstractSet[int]) -> Iterator[OtherYear]:
    """Yield mentions of other years, except the sessions and dates replaced at `moved`."""
    others = other_years(template, year)
    return (other for other in others if moved.isdisjoint(range(other.start, other.end)))


def _marked_sessions(template: str, unmoved: Iterable[OtherYear], year: int) -> Iterator[TextEdit]:
    """Yield edits that add 【待核】 to last year's session names and their dates."""
    for other in unmoved:
        if other.text.endswith("会议"):
            if day := day_before(template, other.start):
                start, end = day
                message = "台账里没有登记这次会议，请写明是哪一天"
                marked_day = shift_date(template, (start, end), year) + UNCHECKED
                yield TextEdit(start=start, end=end, text=marked_day, is_open=True, why=message)
            # 镇 before it belongs to the town's name, which may change too
            start = other.start + other.text.startswith(("镇", "乡"))
            text, why = template[start : other.end], "台账里没有登记下一次会议，请写明是第几次"
            yield TextEdit(start=start, end=other.end, text=text + UNCHECKED, is_open=True, why=why)


def _year_findings(template: str, unmoved: Iterable[OtherYear]) -> Iterator[Finding]:
    if place := title_without_year(template):
        title = template[slice(*place)]
        yield Finding(*place, "other_year", "R001", "warning", title, NO_YEAR, None)
    for other in unmoved:
        message = f"这里写的是{other.text}，不是本报告年度，没有改动，请核对"
        yield Finding(
            other.start, other.end, "other_year", "R001", "hint", other.text, message, None
        )


def _unfilled_places(
    edits: Iterable[TextEdit], bindings: Sequence[NumberBinding]
) -> Iterator[UnfilledPlace]:
    alternatives = {binding.slot.start: binding.alternatives for binding in bindings}
    for edit in edits:
        if edit.is_open:
            text = edit.text.removesuffix(UNCHECKED)
            yield UnfilledPlace(
                edit.start, edit.end, text, edit.why, alternatives.get(edit.start, ())
            )
