"""Renew a past report's text: fill each placeholder with a counted number, or mark it as open.

Pure: the values come from outside, the template is tidied but its words stay as they are, nothing
is added but numbers, names, the year, and the mark of what nobody has counted.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.lib.date_tokens import parse_numeral
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, column_sums
from daibiao.papers.reports.uploads.renewing.captions import caption_edits
from daibiao.papers.reports.uploads.renewing.cleanup import cleaning_edits, is_cleaned
from daibiao.papers.reports.uploads.renewing.edits import (
    UNCHECKED,
    EditedText,
    TextEdit,
    apply_edits,
    mask_edited,
)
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
from daibiao.papers.reports.uploads.renewing.prior_bindings import (
    NO_PRIOR_BINDINGS,
    ChosenFigure,
    PriorBindings,
    word_edits,
)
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
from daibiao.text.documents.paper import Paper
from daibiao.text.documents.text_to_paper import MarkedText, paper_from_text
from daibiao.text.proofreading.facts import BoundNumber
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.rules.n102_no_evidence import RULE as NO_FIGURE
from daibiao.text.proofreading.run import find_debris, proofread
from daibiao.text.prose.document import parse
from daibiao.text.prose.normalization.tidy import Tidied, tidy_text
from daibiao.text.prose.quantities.blanks import NameBlank, find_name_blanks, with_whole_days
from daibiao.text.prose.reported_year import SINGLE_YEAR, Basis, title_lines


@dataclass(frozen=True)
class UnfilledPlace:
    """A place of the template that nothing could fill; `alternatives` might fit it."""

    start: int
    end: int
    text: str
    why: str
    alternatives: tuple[str, ...] = ()


@dataclass(frozen=True)
class RenewedText:
    """A past report or template after updating, with its figures, open blanks and findings.

    Offsets are those of `template`; `tidy` maps them to the text as it was given.
    """

    tidy: Tidied
    edited: EditedText
    bindings: tuple[NumberBinding, ...]
    open: tuple[UnfilledPlace, ...]
    findings: tuple[Finding, ...]
    is_of_another_time: bool = False

    @property
    def template(self) -> str:
        return self.tidy.text

    @property
    def text(self) -> str:
        return self.edited.text

    @property
    def bound(self) -> tuple[NumberBinding, ...]:
        filled = {edit.start for edit in _edits(self.edited) if edit.figure and not edit.is_open}
        filled -= {edit.start for edit in self.filled_without_figure}
        return tuple(b for b in self.bindings if b.figure and b.slot.start in filled)

    @property
    def filled_without_figure(self) -> list[TextEdit]:
        """The edits that wrote a column's sum, or a column of somebody's record."""
        codes = (COLUMN_SUM, "record.")
        return [edit for edit in _edits(self.edited) if (edit.figure or "").startswith(codes)]

    @cached_property
    def paper(self) -> Paper:
        """The official paper, figures and open blanks marked."""
        marks = [
            MarkedText(piece.start, piece.end, piece.edit.figure, piece.edit.figure is None)
            for piece in self.edited.pieces
            if piece.edit and (piece.edit.figure or piece.edit.is_open or piece.edit.text == MARK)
        ]
        return paper_from_text(self.text, marks)


@dataclass(frozen=True, kw_only=True)
class RenewalOptions:
    """What to do to a text besides filling its blanks.

    `renews` replaces written years and numbers too; None decides by the look of the text. With
    `is_own_file`, no debris is cleaned out. `labelled` gives the edits of blanks that a label
    explains, such as 性别, and `chosen` are the figures that its cells had when it was last filled.
    """

    renews: bool | None = None
    is_own_file: bool = False
    labelled: Callable[[str], Iterable[TextEdit]] = lambda _: ()
    chosen: tuple[ChosenFigure, ...] = ()


ANY_TEXT = RenewalOptions()


def compose(
    past: str,
    context: ReportContext,
    pictures: Sequence[int] = (),
    settled: PriorBindings = NO_PRIOR_BINDINGS,
    job: RenewalOptions = ANY_TEXT,
) -> RenewedText:
    """Update a past report's numbers, names and years, and mark what needs review.

    `pictures` are the offsets of its pictures; `settled` holds the figures that users chose in it
    before.
    """
    tidy = tidy_text(past)
    template, pictures = tidy.text, [*map(tidy.forth, pictures)]
    settled = settled.moved(tidy.forth)
    labelled, bindings, blanks = _places_to_fill(template, context, settled, job)
    if job.is_own_file and job.renews is False:
        return _fill_blanks(tidy, bindings, blanks, labelled, context)
    debris = [] if job.is_own_file else find_debris(template, context.style)
    prior_edits = [*word_edits(template, settled, context)]
    # A paper that is counted for its own years keeps them, and tells no past events.
    keeps_years = context.frame.year is not None
    moved_years = [] if keeps_years else [*year_edits(template, context.year)]
    edits = [
        *labelled,
        *prior_edits,
        *(number_edit(binding, context, template) for binding in bindings),
        *name_edits(template, blanks, context.known),
        *town_edits(template, context.known.town),
        *kind_edits(template, context.known.town),
        *moved_years,
        *blank_year_edits(template, blanks, context.year),
    ]
    session_changes = [*session_edits(template, context.known.sittings, context.cut_off)]
    edits += [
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
    is_past = settled.is_of_another_time or not (
        is_template(template)
        or job.renews is False
        or context.frame.years
        or parse(template).reported_year() == context.year
    )
    masked = mask_edited(template, [*cleaned, *(e for e in prior_edits if e.figure != TOWN_FIGURE)])
    town, names = context.known.town, context.names
    asked = {at for edit in prior_edits if edit.is_open for at in range(edit.start, edit.end)}
    moved_years = [edit for edit in moved_years if edit.start not in asked]
    found = find_dated_sentences(masked, context.year, town, edits, names, moved_years)
    dated = tuple(found) if is_past else ()
    # proofread without the marks: they would stand between words that belong together
    remarks = [
        *(f for f in debris if is_cleaned(f)),
        *_proofread(apply_edits(template, edits), context),
    ]
    remarks += map(old_picture_finding, pictures if is_past else ())
    unmoved = [*_unchanged_years(template, context.year, {edit.start for edit in session_changes})]
    edits += _marked_sessions(template, unmoved, context.year)
    edited = apply_edits(template, [*_with_column_sums(template, edits), *mark_edits(dated)])
    remarks += [*_year_findings(template, unmoved), *dated_findings(dated)]
    ordered = tuple(
        sorted(set(drop_redundant_findings(remarks, (edit for edit in edits if edit.is_open))))
    )
    unfilled = tuple(_unfilled_places(edited, bindings))
    return RenewedText(tidy, edited, bindings, unfilled, ordered, settled.is_of_another_time)


def _places_to_fill(
    template: str, context: ReportContext, settled: PriorBindings, job: RenewalOptions
) -> tuple[list[TextEdit], tuple[NumberBinding, ...], list[NameBlank]]:
    """Return the edits of labelled blanks, the other numbers to fill, and the name blanks."""
    labelled = [*job.labelled(template)]
    taken = {at for edit in labelled for at in range(edit.start, edit.end)}
    numbers = _numbers_to_fill(template, context, settled, job)
    bindings = tuple(one for one in numbers if one.slot.start not in taken)
    return labelled, bindings, [one for one in find_name_blanks(template) if one.start not in taken]


def _fill_blanks(
    tidy: Tidied,
    bindings: tuple[NumberBinding, ...],
    blanks: Sequence[NameBlank],
    labelled: Sequence[TextEdit],
    context: ReportContext,
) -> RenewedText:
    """Fill the blanks and write nothing else; what is doubtful is only a finding."""
    template = tidy.text
    edits = [
        *labelled,
        *(number_edit(binding, context, template) for binding in bindings),
        *name_edits(template, blanks, context.known),
        *blank_year_edits(template, blanks, context.year),
    ]
    edits += [*_other_blanks(with_whole_days(template, blanks), edits)]
    edits = _with_column_sums(template, edits)
    edited = apply_edits(template, edits)
    remarks = drop_redundant_findings(
        [*_proofread(edited, context)], (edit for edit in edits if edit.is_open)
    )
    unfilled = tuple(_unfilled_places(edited, bindings))
    return RenewedText(tidy, edited, bindings, unfilled, tuple(sorted(set(remarks))))


def _with_column_sums(template: str, edits: list[TextEdit]) -> list[TextEdit]:
    """Return the edits with each 合计 blank that is still open as the sum of its column."""
    edited = apply_edits(template, edits)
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
    """Whether the paper's head names a year before this one as that of its work."""
    document = parse(text)
    title = "".join(line.text for line in title_lines(document.lines)).partition("。")[0]
    named = SINGLE_YEAR.search(title)
    reported = document.reported_year(Basis.STATED) or (named and parse_numeral(named[1]))
    return bool(reported and reported < year)


def is_template(text: str) -> bool:
    """Whether it has several blanks and fewer numbers, so that it is no past report."""
    slots = parse(text).slots
    blanks = sum(slot.is_placeholder for slot in slots)
    return blanks > max(1, len(slots) - blanks)


def is_of_another_year(text: str, year: int) -> bool:
    """Whether the paper reports on another year. One with blanks must say so in its head."""
    document = parse(text)
    has_blanks = any(slot.is_placeholder for slot in document.slots)
    reported = document.reported_year(Basis.STATED) if has_blanks else document.reported_year()
    return reported not in {None, year}


def _numbers_to_fill(
    template: str, context: ReportContext, settled: PriorBindings, job: RenewalOptions
) -> tuple[NumberBinding, ...]:
    """Return the numbers and blanks to replace; only the blanks if the text is not renewed."""
    bindings = bindings_of(template, context, settled)
    is_of_this_year = parse(template).reported_year(Basis.STATED) in {None, context.year}
    seems_template = is_template(template) and is_of_this_year and not settled.is_of_another_time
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


def _proofread(edited: EditedText, context: ReportContext) -> Iterator[Finding]:
    """Proofread the new text, with offsets mapped back to the template."""
    facts = context.facts(_filled_numbers(edited, context))
    worked_out = {one.start for one in edited.pieces if one.edit and one.edit.figure == COLUMN_SUM}
    for finding in proofread(edited.text, facts):
        if not (finding.kind == NO_FIGURE.kind and finding.start in worked_out):
            start, end = edited.back(finding.start, finding.end)
            yield replace(finding, start=start, end=end)


def _filled_numbers(edited: EditedText, context: ReportContext) -> Iterator[BoundNumber]:
    for piece in edited.pieces:
        counted = context.values.get(piece.edit.figure or "") if piece.edit else None
        if counted and counted.value is not None:
            yield BoundNumber(
                piece.start, piece.end, counted.code, counted.name, counted.value, counted.unit
            )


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
    edited: EditedText, bindings: Sequence[NumberBinding]
) -> Iterator[UnfilledPlace]:
    alternatives = {binding.slot.start: binding.alternatives for binding in bindings}
    for edit in _edits(edited):
        if edit.is_open:
            text = edit.text.removesuffix(UNCHECKED)
            yield UnfilledPlace(
                edit.start, edit.end, text, edit.why, alternatives.get(edit.start, ())
            )


def _edits(edited: EditedText) -> Iterator[TextEdit]:
    return (piece.edit for piece in edited.pieces if piece.edit)
