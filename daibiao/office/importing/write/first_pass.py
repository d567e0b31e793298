"""A first pass over a re-imported upload, to find which rows correct stored records.

Rows are checked in chunks, but whether a record is missing is only known after the last row.
"""

from collections.abc import Callable, Sequence
from copy import copy
from dataclasses import replace

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.agreement import AgreeingRecords
from daibiao.office.importing.merge.pairing import DraftPairings, PairFinder, correction_key
from daibiao.office.importing.merge.questions import SAME_RECORD, joined_wordings, pairing_question
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import ImportedRow
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.headcounts import HeadcountIndex
from daibiao.office.importing.resolve.line import LineExaminer
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.office.importing.resolve.questions import QuestionFinder
from daibiao.records.catalogue import BY_CODE, BY_SLUG

PROGRESS_EVERY = 4000


def find_pairings(
    page_states: Sequence[PageState],
    context: ImportContext,
    finder: PairFinder,
    decisions: RowDecisions,
    heads: HeadcountIndex,
    progress: Callable[[str], None],
) -> DraftPairings:
    """Return the uploaded rows paired with the records they correct. Only `finder` is modified."""
    tables = {BY_SLUG[page_state.slug].model._meta.label for page_state in page_states}
    earlier = ImportedRow.objects.filter(batch__township=context.township, batch__undone_at=None)
    if not earlier.filter(table__in=tables).exists():
        return DraftPairings()
    scratch = ImportContext(context.township, context.year, takes_names=context.takes_names)
    scratch.stages, scratch.listed = {slug: {} for slug in context.stages}, context.listed
    scratch.is_first_pass = True
    questions, decisions = QuestionFinder(heads), replace(decisions, fresh={})
    # Kept copies are paired apart: they do not show that a record is still in the upload.
    retained_finder = PairFinder(finder.baseline, {})
    records = AgreeingRecords(scratch)
    for page_state in page_states:
        examiner = LineExaminer(scratch, questions, decisions)
        scratch.headings = page_state.page.headings
        for count, line in enumerate(page_state.lines):
            if count % PROGRESS_EVERY == 0:
                progress(f"比对 {page_state.file} {page_state.page.sheet}")
            # Examining changes a line, and some layouts hand out the same objects on every pass.
            problems = [copy(problem) for problem in line.problems]
            line_copy = replace(
                line, values=line.values.copy(), facts={**line.facts}, problems=problems
            )
            drafts = examiner.examine(line_copy, page_state.source(line.row)).drafts
            if page_state.workbook_id is None:
                finder.add(BY_CODE[line.register].slug, drafts, records)
            elif page_state.was_written(line.row):
                retained_finder.add(BY_CODE[line.register].slug, drafts, records)
    pairings = finder.pairings()
    claimed = {(type(draft.row), pk) for draft, pk in pairings.certain}
    pairings.certain += [
        (d, pk) for d, pk in retained_finder.pairings().certain if (type(d.row), pk) not in claimed
    ]
    return pairings


def settle_pairings(pairings: DraftPairings, context: ImportContext, merge: MergeState) -> None:
    """Store the sure corrections in `context`, and questions on doubtful pairs in `merge`."""
    pairs = list(pairings.certain)
    taken = {(type(draft.row), pk) for draft, pk in pairs}
    settled, unanswered = set[RowDraft](), []
    for draft, pk in pairings.unsure:
        table = type(draft.row)
        stored = table._default_manager.get(pk=pk)
        question = pairing_question(stored, draft.row)
        answer = merge.ask(draft.source, question)
        if not answer and joined_wordings(merge.ask, draft.source, stored, draft.row):
            answer = SAME_RECORD
        if answer == SAME_RECORD and (table, pk) not in taken and draft not in settled:
            settled.add(draft)
            taken.add((table, pk))
            pairs.append((draft, pk))
        elif not answer:
            unanswered.append((draft, (table, pk), question))
    for draft, record, question in unanswered:  # one question at a time for each row
        if draft not in settled and record not in taken:
            settled.add(draft)
            merge.questions.setdefault(draft.source, []).append(question)
            merge.undecided.add(record)
    context.corrections = {correction_key(draft.row, draft.source): pk for draft, pk in pairs}
    context.paired_lines = {draft.source for draft, _ in pairs}
    for sheet, origins in pairings.lineage.items():
        merge.lineage[sheet] |= origins
