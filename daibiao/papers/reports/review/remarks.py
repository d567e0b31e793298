"""Proofread a paper, leaving out the findings on text that the records already support."""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.drafts.chip_values import STATED_PREFIX, ShownChip
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.findings import DraftFinding, remark_of
from daibiao.papers.reports.drafts.fixes import apply_fix, remove_marks
from daibiao.papers.reports.drafts.list_rows import LIST_TOTAL, is_list_code
from daibiao.papers.reports.drafts.sentences import is_generated, written_spans
from daibiao.papers.reports.drafts.table_totals import wrong_totals
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.uploads.renewing.cleanup import is_cut_out
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.years import other_years
from daibiao.text.documents.paper import Part
from daibiao.text.proofreading.facts import BoundNumber
from daibiao.text.proofreading.language_model import proofreader
from daibiao.text.proofreading.language_model.cache import TyposByParagraph
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.run import proofread

_PLACEHOLDER = "leftover_placeholder"
_TYPED_BY_THE_CLERK = ("record.note.", STATED_PREFIX)
_SOURCE_FINDING_KINDS = frozenset({"no_evidence", "other_year"})
_CHECKED_FINDING_KINDS = _SOURCE_FINDING_KINDS | {"name_not_in_records"}


def proofread_draft(
    draft: Draft, context: ReportContext, chips: Sequence[ShownChip], typos: TyposByParagraph
) -> set[Finding]:
    """Return the draft's proofreading findings: rules, a model's `typos`, table sums and years."""
    text = draft.text
    by_rules = proofread(text, context.facts(_chip_numbers(chips, context)))
    by_model = proofreader.findings(text, typos, by_rules)
    return {
        *(
            replace(finding, replacement="") if is_cut_out(finding) else finding
            for finding in by_rules
        ),
        *(finding for finding in by_model if not finding.is_silenced(text, context.style)),
        *wrong_totals(draft),
        *_other_year_findings(draft, context.year),
    }


def remarks_on(
    draft: Draft,
    findings: Iterable[Finding],
    checked: Sequence[CheckedSentence] = (),
    dismissed: Collection[str] = (),
) -> Iterator[DraftFinding]:
    """Yield the findings with their fixes, in text order, without those that the records answer."""
    for finding in sorted(findings):
        if not (_is_backed(draft, finding) or _is_already_compared(finding, checked)):
            fixes = apply_fix(draft, finding), remove_marks(draft, finding)
            yield remark_of(draft, finding, dismissed, fixes)


def _is_already_compared(finding: Finding, checked: Sequence[CheckedSentence]) -> bool:
    """Whether the comparison with the records already covers this proofreading finding."""
    around = (one for one in checked if one.start <= finding.start < one.end)
    return finding.kind in _CHECKED_FINDING_KINDS and any(one.facts for one in around)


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
    return bool(inside) or is_generated(draft, start, end)


def _is_in_listed_cell(draft: Draft, start: int, end: int) -> bool:
    """Return whether the span is inside a list cell copied from a record, so is no blank."""
    index = bisect_right(draft.chips, start, key=lambda placed: placed.start)
    around = draft.chips[max(0, index - 1) : index]
    return any(end <= placed.end and is_list_code(placed.chip.code) for placed in around)


def _chip_numbers(chips: Sequence[ShownChip], context: ReportContext) -> Iterator[BoundNumber]:
    """Yield each live number (chip) for proofreading, with the value that it displays."""
    for shown in chips:
        counted, placed = context.values.get(shown.placed.chip.code), shown.placed
        if counted and placed.chip.is_number:
            end = placed.end + len(shown.unit)
            value, unit = float(placed.chip.text), shown.unit or counted.unit
            yield BoundNumber(placed.start, end, counted.code, counted.name, value, unit)


def _other_year_findings(draft: Draft, year: int) -> Iterator[Finding]:
    for other in other_years(draft.text, year):
        if draft.paragraphs[draft.paragraph_at(other.start)].kind == Part.ISSUED_ON:
            continue  # a paper on one year is often signed in the next
        message = f"这里写的是{other.text}，不是本报告年度，请核对"
        yield Finding(
            other.start, other.end, "other_year", "R001", "hint", other.text, message, None
        )
