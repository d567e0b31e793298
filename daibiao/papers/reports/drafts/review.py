"""Check a draft against the registers: blanks, unbound numbers, stale chips and findings."""

import re
from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from daibiao.papers.reports.check_results import (
    CheckedSentence,
    ProblemCause,
    ProblemLevel,
    SentenceProblem,
    ValueVerdict,
    VerdictCounts,
)
from daibiao.papers.reports.drafts.chip_values import current_text
from daibiao.papers.reports.drafts.draft import BODY, MARKS, ROWS, Chip, Draft, PlacedChip
from daibiao.papers.reports.drafts.findings import BORROWED, DraftFinding, remark_of
from daibiao.papers.reports.drafts.fixes import apply_fix, explain_mark, remove_marks
from daibiao.papers.reports.drafts.list_rows import LIST_TOTAL, is_list_code
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind, identity_of
from daibiao.papers.reports.drafts.note_findings import comment_remarks, sentence_remark
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of, written_spans
from daibiao.papers.reports.drafts.table_totals import wrong_totals
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.phrases import ChoiceSource, RememberedFigures, phrases_of
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.uploads.renewing.cleanup import is_cut_out
from daibiao.papers.reports.uploads.renewing.doubts import find_doubts
from daibiao.papers.reports.uploads.renewing.edits import UNCHECKED
from daibiao.papers.reports.uploads.renewing.last_years import remaining_mark_findings
from daibiao.papers.reports.uploads.renewing.numbers import withholding_reason
from daibiao.papers.reports.uploads.renewing.redundant_findings import drop_redundant_findings
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.tables.doubts import doubts_in_tables
from daibiao.papers.reports.uploads.renewing.years import other_years
from daibiao.text.documents.paper import Part
from daibiao.text.proofreading.facts import BoundNumber
from daibiao.text.proofreading.language_model.cache import TyposByParagraph
from daibiao.text.proofreading.language_model.proofreader import findings as second_look
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.run import proofread
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import find_name_blanks, with_whole_days
from daibiao.text.prose.quantities.slots import Slot

MAX_OFFERS = 6
_PLACEHOLDER = "leftover_placeholder"
_STATED = "record.stated."
_TYPED_BY_THE_CLERK = ("record.note.", _STATED)
_SOURCE_FINDING_KINDS = frozenset({"no_evidence", "other_year"})
_CHECKED_FINDING_KINDS = _SOURCE_FINDING_KINDS | {"name_not_in_records"}
NO_MODEL_RESULTS: TyposByParagraph = {}
_MASK = re.compile("[^某]某某")
_RULED_LINE = "＿＿"
_LEFT_TO_WRITE = "台账里没有这一处的内容，请补写"


@dataclass(frozen=True)
class OpenPlace:
    """A blank, or a typed number, that is not linked to a figure.

    `why` is the reason it was not filled, if any. `offers` are candidate figure codes, best first,
    and `meant` those chosen for this phrase before. `per` is the 万 of its table column.
    """

    start: int
    end: int
    text: str
    why: str
    offers: tuple[str, ...] = ()
    paragraph: int = 0
    slot: Slot | None = None
    meant: Mapping[str, ChoiceSource] = field(default_factory=dict)
    per: str = ""


@dataclass(frozen=True)
class ShownChip:
    """A chip with its current value (`now`), or None if the registers have none."""

    placed: PlacedChip
    now: str | None
    unit: str = ""
    is_prose: bool = False
    is_confirmed_total: bool = False

    @property
    def is_stated(self) -> bool:
        """Whether the value was entered or confirmed by the clerk, not taken from records."""
        return self.is_confirmed_total or self.placed.chip.code.startswith(_STATED)

    @property
    def is_changed(self) -> bool:
        """Whether the chip differs from its current value, or quotes a record that is gone."""
        chip = self.placed.chip
        return chip.cites_record if self.now is None else self.now != chip.text


@dataclass(frozen=True)
class UnseenCase:
    """A sentence whose `chips` quote text of a record that nobody has confirmed yet."""

    sentence: DraftSentence
    chips: tuple[Chip, ...]

    @property
    def identity(self) -> str:
        """A digest of the sentence, so that a click confirms only the words that were shown."""
        return identity_of(self.sentence.text, *(chip.code for chip in self.chips))


@dataclass(frozen=True)
class DraftReview:
    """What a check of a draft found: its chips, blanks, unlinked numbers and findings.

    `open` are blanks to fill, `left` those that stay empty, and `loose` typed numbers without a
    figure. `checked` are the sentences that a person or a model wrote; `noted` has one finding for
    each, in order, and then the comments. `agreeing` are the spans of the values found in the
    records.
    """

    draft: Draft
    chips: tuple[ShownChip, ...]
    open: tuple[OpenPlace, ...]
    loose: tuple[OpenPlace, ...]
    remarks: tuple[DraftFinding, ...]
    noted: tuple[DraftFinding, ...] = ()
    checked: tuple[CheckedSentence, ...] = ()
    unseen_cases: tuple[UnseenCase, ...] = ()
    left: tuple[OpenPlace, ...] = ()
    agreeing: frozenset[tuple[int, int]] = frozenset()

    @property
    def changed(self) -> tuple[ShownChip, ...]:
        return tuple(shown for shown in self.chips if shown.is_changed)

    @property
    def stated(self) -> list[PlacedChip]:
        """The chips whose values the clerk entered or confirmed, not taken from records."""
        return [shown.placed for shown in self.chips if shown.is_stated]

    @property
    def recorded(self) -> int:
        return len(self.chips) - len(self.stated)

    @property
    def proposals(self) -> list[int]:
        """The indexes of the suggested paragraphs that the clerk has not accepted yet."""
        recipes = enumerate(paragraph.recipe for paragraph in self.draft.paragraphs)
        return [index for index, recipe in recipes if recipe and recipe.is_proposal]

    @property
    def heeded(self) -> tuple[DraftFinding, ...]:
        """The remarks that have not been dismissed."""
        return tuple(remark for remark in self.remarks if not remark.is_kept)

    @property
    def reminders(self) -> int:
        """The number of undismissed errors and warnings; hints are not counted."""
        return sum(remark.finding.level != "hint" for remark in self.heeded)

    @property
    def borrowed(self) -> list[DraftFinding]:
        """The undismissed findings on words that seem to come from another town or year."""
        return [remark for remark in self.heeded if remark.finding.kind == BORROWED]

    @property
    def kept(self) -> tuple[DraftFinding, ...]:
        return tuple(remark for remark in (*self.remarks, *self.noted) if remark.is_kept)

    @property
    def reworded(self) -> list[DraftFinding]:
        """The findings of sentences that a person or a model wrote, still to be confirmed."""
        return [remark for _, remark in self.unsettled if remark.finding.level != "error"]

    @property
    def errors(self) -> list[DraftFinding]:
        """The findings of checked sentences with an error, not yet fixed or dismissed."""
        return [remark for _, remark in self.unsettled if remark.finding.level == "error"]

    @property
    def unsettled(self) -> list[tuple[CheckedSentence, DraftFinding]]:
        pairs = zip(self.checked, self.noted, strict=False)
        return [(sentence, remark) for sentence, remark in pairs if not remark.is_kept]

    @property
    def comments(self) -> list[DraftFinding]:
        """The comments that nobody has dealt with."""
        return [r for r in self.noted if r.finding.kind == NoteKind.COMMENT and not r.is_kept]

    @property
    def counts_as_written(self) -> VerdictCounts:
        """How many chips in unedited generated sentences agree with or differ from the records."""
        chips = [c for c in self.chips if _is_written(self.draft, c.placed.start, c.placed.end)]
        agreeing = sum(not (c.is_changed or c.is_prose or c.is_stated) for c in chips)
        return VerdictCounts(agreeing, sum(shown.is_changed for shown in chips))

    @property
    def counts(self) -> VerdictCounts:
        """How many values of the whole draft agree, differ, were filled in or are unchecked."""

        def is_checked(offset: int) -> bool:
            return any(one.start <= offset < one.end for one in self.checked)

        own = VerdictCounts.of(self.checked)
        chips = [shown for shown in self.chips if not is_checked(shown.placed.start)]
        current = [c.placed for c in chips if not (c.is_changed or c.is_prose or c.is_stated)]
        filled = sum(not _is_written(self.draft, one.start, one.end) for one in current)
        return VerdictCounts(
            own.agreeing + len(current) - filled,
            own.differing + sum(shown.is_changed for shown in chips),
            own.not_compared + sum(not is_checked(place.start) for place in self.loose),
            own.questions,
            own.filled + filled,
        )


def review(
    draft: Draft,
    context: ReportContext,
    dismissed: Collection[str] = (),
    model_results: TyposByParagraph = NO_MODEL_RESULTS,
    notes: Sequence[MarginNote] = (),
) -> DraftReview:
    """Review a draft. `dismissed` holds the identities of dismissed findings."""
    text = draft.text
    unread = text_to_bind(draft, context.checked)
    bindings, cells = _bind_text(unread, context) if unread else ([], [])
    chips = tuple(_current_chips(draft, context, parse(text).slots))
    free = _unbound_slots(draft, [binding.slot for binding in bindings], context.checked)
    outliers = find_doubts(text, bindings, context)
    explained = [_with_objection(binding, context, outliers) for binding in bindings]
    blanks, loose = _open_and_loose_places(draft, explained, free, context.meant, cells)
    facts = context.facts(_chip_numbers(chips, context))
    rule_findings = proofread(text, facts)
    findings = {
        *(replace(f, replacement="") if is_cut_out(f) else f for f in rule_findings),
        *context.unrecorded,
        *wrong_totals(draft),
        *(
            f
            for f in second_look(text, model_results, rule_findings)
            if not f.is_silenced(text, context.style)
        ),
        *_other_year_findings(draft, context.year),
        *remaining_mark_findings(text, context.year, context.known.town, context.names),
    }
    remarks = (
        remark_of(
            draft, finding, dismissed, (apply_fix(draft, finding), remove_marks(draft, finding))
        )
        for finding in sorted(drop_redundant_findings(findings, blanks, loose))
        if not (_is_backed(draft, finding) or _is_left_to_check(finding, context.checked))
        if not (context.has_masks and _MASK.fullmatch(finding.quote))
    )
    checked = tuple(_with_changed_chips(sentence, chips) for sentence in context.checked)
    noted = (
        *(sentence_remark(sentence, dismissed) for sentence in checked),
        *comment_remarks(draft, notes, dismissed),
    )
    cases = unseen_cases(draft, context.unseen)
    left = tuple(one for one in blanks if _is_left(one, context.left))
    still_open = tuple(one for one in blanks if not _is_left(one, context.left))
    return DraftReview(
        draft,
        chips,
        still_open,
        loose,
        tuple(remarks),
        noted,
        checked,
        cases,
        left,
        context.agreeing,
    )


def _with_changed_chips(sentence: CheckedSentence, chips: Sequence[ShownChip]) -> CheckedSentence:
    problems = [
        SentenceProblem(
            ProblemLevel.ERROR,
            ProblemCause.CHANGED_CHIP,
            f"台账里现在是“{shown.now}”" if shown.now else "记录已作废或修改",
            shown.placed.start - sentence.start,
            shown.placed.end - sentence.start,
        )
        for shown in chips
        if shown.is_changed and sentence.start <= shown.placed.start < sentence.end
    ]
    values = tuple(
        replace(value, verdict=ValueVerdict.DIFFERS, is_question=False)
        if any(problem.start < value.end and value.start < problem.end for problem in problems)
        else value
        for value in sentence.values
    )
    return replace(sentence, problems=(*problems, *sentence.problems), values=values)


def _is_left_to_check(finding: Finding, checked: Sequence[CheckedSentence]) -> bool:
    """Whether a finding is redundant, since its sentence was compared with its facts."""
    around = (one for one in checked if one.start <= finding.start < one.end)
    return finding.kind in _CHECKED_FINDING_KINDS and any(one.facts for one in around)


def unseen_cases(draft: Draft, codes: Collection[str]) -> tuple[UnseenCase, ...]:
    """Return the sentences that have a chip with one of these codes."""
    cases = (
        UnseenCase(sentence, tuple(chip for chip in sentence.chips if chip.code in codes))
        for sentence in sentences_of(draft)
    )
    return tuple(case for case in cases if case.chips)


@lru_cache(maxsize=8)
def text_to_bind(draft: Draft, checked: tuple[CheckedSentence, ...] = ()) -> str:
    """Return the text to search for what unlinked numbers count, or "" if there are none.

    That search is slow, so generated sentences are blanked out, except in the paragraphs of such
    numbers or of review marks, the paragraphs before them and the headings. So are tables without
    such a number. A number that the `checked` sentences confirm is not searched. Offsets stay as
    they are.
    """
    slots = parse(draft.text).slots
    starts = [slots[number].start for number in _unbound_slots(draft, slots, checked)]
    starts += [mark.start() for mark in MARKS.finditer(draft.text)]
    if not starts:
        return ""
    kept = {draft.paragraph_at(start) - back for start in starts for back in (0, 1)}
    signs = list(draft.text)
    for start, end in written_spans(draft):
        index = draft.paragraph_at(start)
        is_heading = draft.paragraphs[index].kind != BODY and start == draft.starts[index]
        if index not in kept and not is_heading:
            signs[start:end] = "。".rjust(end - start, "…")
    if not any(draft.paragraphs[draft.paragraph_at(start)].kind in ROWS for start in starts):
        for at, row in zip(draft.starts, draft.paragraphs, strict=True):
            if row.kind in ROWS and row.text:
                signs[at : at + len(row.text)] = "。".rjust(len(row.text), "…")
    return "".join(signs)


def _is_backed(draft: Draft, finding: Finding) -> bool:
    """Whether to drop a finding because its text comes from the records.

    Most errors still show, and so does a typo in a note that the clerk typed.
    """
    start, end = finding.start, finding.end
    if finding.kind == _PLACEHOLDER and _is_in_listed_cell(draft, start, end):
        return True
    touched = draft.chips_over(start, end)
    quoted = [p for p in touched if p.chip.cites_record]
    is_worked_out = any(p.chip.code in {COLUMN_SUM, LIST_TOTAL} for p in touched)
    if (quoted or is_worked_out) and finding.kind in _SOURCE_FINDING_KINDS:
        return True
    inside = [p.chip for p in quoted if p.start <= start and end <= p.end]
    if finding.kind == "same_as_last_year":  # two years may well have the same figures
        spans = written_spans(draft)
        covered = sum(max(0, min(end, last) - max(start, first)) for first, last in spans)
        if covered == end - start:
            return True
    if finding.level == "error" or any(c.code.startswith(_TYPED_BY_THE_CLERK) for c in inside):
        return False
    return bool(inside) or _is_written(draft, start, end)


def _is_in_listed_cell(draft: Draft, start: int, end: int) -> bool:
    """Return whether the span is inside a list cell copied from a record, so is no blank."""
    index = bisect_right(draft.chips, start, key=lambda placed: placed.start)
    around = draft.chips[max(0, index - 1) : index]
    return any(end <= placed.end and is_list_code(placed.chip.code) for placed in around)


def _is_written(draft: Draft, start: int, end: int) -> bool:
    """Whether the stretch lies in sentences that were written from the records and not changed."""
    spans = written_spans(draft)
    index = bisect_right(spans, start, key=lambda span: span[0])
    return any(end <= last for _, last in spans[max(0, index - 2) : index])


def _with_objection(
    binding: NumberBinding, context: ReportContext, outliers: Mapping[int, str]
) -> NumberBinding:
    """Return the binding with `why` set to any reason against filling in its figure."""
    why = withholding_reason(binding, context) if binding.figure in context.values else ""
    why = why or outliers.get(binding.slot.start, "")
    return replace(binding, why=why) if why else binding


def _current_chips(
    draft: Draft, context: ReportContext, slots: Sequence[Slot]
) -> Iterator[ShownChip]:
    units = {slot.start: slot for slot in slots}
    for placed in draft.chips:
        slot = units.get(placed.start) or units.get(placed.start + placed.chip.is_quantity)  # 近300
        unit = slot.unit if slot and slot.end >= placed.end else ""
        is_prose = placed.chip.code in context.prose
        yield ShownChip(
            placed,
            current_text(draft, placed, context),
            unit,
            is_prose,
            placed.chip.code in context.confirmed,
        )


def open_places(draft: Draft, left: Collection[tuple[int, int]] = ()) -> tuple[OpenPlace, ...]:
    """Return the unfilled blanks outside the spans `left`, without counting or proofreading."""
    has_blank = UNCHECKED in draft.text or any(s.is_placeholder for s in parse(draft.text).slots)
    text = text_to_bind(draft) if has_blank else ""
    bindings = [NumberBinding(slot=slot, figure=None) for slot in parse(text).slots]
    free = _unbound_slots(draft, [binding.slot for binding in bindings])
    blanks, _ = _open_and_loose_places(draft, bindings, free, {})
    return tuple(one for one in blanks if not _is_left(one, left))


def _is_left(blank: OpenPlace, left: Collection[tuple[int, int]]) -> bool:
    return any(start <= blank.start and blank.end <= end for start, end in left)


def blank_at(draft: Draft, start: int, end: int) -> OpenPlace | None:
    """Return the blank, such as XX条, at exactly these offsets, reading only its paragraph.

    None is inconclusive: table cells, marks and typed numbers need the full review.
    """
    if not 0 <= start < end <= len(draft.text):
        return None
    index = draft.paragraph_at(start)
    paragraph, at = draft.paragraphs[index], draft.starts[index]
    if paragraph.kind in ROWS or draft.chips_over(start, end):
        return None
    for slot in parse(paragraph.text).slots:
        if slot.is_placeholder and (at + slot.start, at + slot.end) == (start, end):
            return _slot_place(draft, replace(slot, start=start, end=end), "", (), {})
    return None


def _unbound_slots(
    draft: Draft, slots: Sequence[Slot], checked: Sequence[CheckedSentence] = ()
) -> list[int]:
    """Return the indexes of blanks, and of numbers that are not linked, generated or confirmed."""

    def is_accounted_for(slot: Slot) -> bool:
        is_proved = any(one.proves(slot.start, slot.end) for one in checked)
        return is_proved or _is_written(draft, slot.start, slot.end)

    return [
        number
        for number, slot in enumerate(slots)
        if not draft.chips_over(slot.start, slot.end)
        and (slot.is_placeholder or not is_accounted_for(slot))
    ]


def _open_and_loose_places(
    draft: Draft,
    bindings: Sequence[NumberBinding],
    free: Sequence[int],
    meant: RememberedFigures,
    cells: Iterable[NumberBinding] = (),
) -> tuple[tuple[OpenPlace, ...], tuple[OpenPlace, ...]]:
    text, slots = draft.text, [binding.slot for binding in bindings]
    phrases = phrases_of(text, slots)
    blanks: list[OpenPlace] = [*_name_blanks(draft)]
    loose: list[OpenPlace] = []
    for number in free:
        slot, binding = slots[number], bindings[number]
        is_open = slot.is_placeholder or text.startswith(UNCHECKED, slot.end)
        place = _slot_place(draft, slot, binding.why, binding.codes, meant.get(phrases[number], {}))
        (blanks if is_open else loose).append(place)
    blanks += (
        replace(_slot_place(draft, cell.slot, cell.why, cell.codes, {}), per=cell.per)
        for cell in cells
    )
    marked = {place.end for place in blanks}
    blanks += [
        _mark_place(draft, m) for m in re.finditer(UNCHECKED, text) if m.start() not in marked
    ]
    return tuple(sorted(blanks, key=_start)), tuple(sorted(loose, key=_start))


def _bind_text(
    text: str, context: ReportContext
) -> tuple[list[NumberBinding], list[NumberBinding]]:
    """Return the figure matches of numbers with a unit, and of bare 【待核】 table cells."""
    bindings = context.figures_in(text)
    bare = text.replace(UNCHECKED, " " * len(UNCHECKED))
    doubts = doubts_in_tables(bare, [one for one in bindings if one.is_cell], context.names)
    for index, binding in enumerate(bindings):
        if doubt := doubts.get(binding.slot.start):
            bindings[index] = replace(binding, why=doubt)
    cells = (one for one in bindings if one.is_bare_cell)
    return (
        [one for one in bindings if not one.is_bare_cell],
        [cell for cell in cells if text.startswith(UNCHECKED, cell.slot.end)],
    )


def _start(place: OpenPlace) -> int:
    return place.start


def _name_blanks(draft: Draft) -> Iterator[OpenPlace]:
    for blank in with_whole_days(draft.text, find_name_blanks(draft.text)):
        if not draft.chips_over(blank.start, blank.end):
            paragraph = draft.paragraph_at(blank.start)
            why = _LEFT_TO_WRITE if blank.text.startswith(_RULED_LINE) else ""
            yield OpenPlace(blank.start, blank.end, blank.text, why, (), paragraph)


def _slot_place(
    draft: Draft, slot: Slot, why: str, codes: Sequence[str], meant: Mapping[str, ChoiceSource]
) -> OpenPlace:
    paragraph, offered = draft.paragraph_at(slot.start), tuple(dict.fromkeys([*meant, *codes]))
    return OpenPlace(
        slot.start, slot.end, slot.text, why, offered[:MAX_OFFERS], paragraph, slot, meant
    )


def _mark_place(draft: Draft, mark: re.Match[str]) -> OpenPlace:
    """Return the span and reason for a 【待核】 mark on a session, day, name or caption."""
    paragraph = draft.paragraph_at(mark.start())
    before = draft.text[draft.starts[paragraph] : mark.start()]
    if marked := explain_mark(
        before, is_subtitle=draft.paragraphs[paragraph].kind == Part.SUBTITLE
    ):
        words, why = marked
        return OpenPlace(mark.start() - len(words), mark.start(), words, why, (), paragraph)
    return OpenPlace(mark.start(), mark.end(), mark[0], "", (), paragraph)


def _chip_numbers(chips: Sequence[ShownChip], context: ReportContext) -> Iterator[BoundNumber]:
    """Yield each numeric chip for proofreading, with the value that it displays."""
    for shown in chips:
        counted, placed = context.values.get(shown.placed.chip.code), shown.placed
        if counted and placed.chip.is_number:
            end = placed.end + len(shown.unit)
            value, unit = _as_number(placed.chip), shown.unit or counted.unit
            yield BoundNumber(placed.start, end, counted.code, counted.name, value, unit)


def _as_number(chip: Chip) -> float:
    return float(chip.text)


def _other_year_findings(draft: Draft, year: int) -> Iterator[Finding]:
    for other in other_years(draft.text, year):
        if draft.paragraphs[draft.paragraph_at(other.start)].kind == Part.ISSUED_ON:
            continue  # a paper on one year is often signed in the next
        message = f"这里写的是{other.text}，不是本报告年度，请核对"
        yield Finding(
            other.start, other.end, "other_year", "R001", "hint", other.text, message, None
        )
