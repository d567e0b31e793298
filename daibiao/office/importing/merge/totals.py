"""Reconcile a training's total attendance with its separate counts of deputies and residents."""

from dataclasses import replace

from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.questions import TAKE_FILE, conflict_question
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import ImportSource
from daibiao.office.importing.plan.files import load_plans
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.activities.models import Training

PARTS = ("deputies", "residents")


def settle_total(draft: RowDraft, merge: MergeState) -> tuple[str, ...]:
    """Reconcile a training row's total head count with the stored deputies and residents.

    Returns the count fields to leave unchanged: a total is never added beside a stored part. If it
    contradicts the record, the draft gets a question; taking the file's total then keeps the
    deputies and makes the rest residents.
    """
    row, known, total = draft.row, draft.known, draft.total
    if not (isinstance(row, Training) and isinstance(known, Training)):
        return ()
    if total is None:
        _divide_stored_total(draft, row, known, merge)
        return ()
    deputies, residents = known.deputies or 0, known.residents or 0
    if not (deputies or residents):
        return ()
    is_of_deputies = row.deputies is not None
    if total == deputies + residents or (is_of_deputies and total == deputies):
        return PARTS
    if not (residents if is_of_deputies else deputies):
        return ()  # it corrects the only stored count
    stored = f"代表{deputies}人、群众{residents}人"
    kept = min(deputies, total)
    message = (
        f"“{known}”已登记{stored}，表里是合计{total}人。"
        f"改用表里的，记为代表{kept}人、群众{total - kept}人。"
    )
    question = replace(
        conflict_question(known, "attended", "", stored, str(total)), message=message
    )
    answer = merge.ask(draft.source, question)
    if not answer:
        draft.problems += (question,)
    if answer != TAKE_FILE:
        return PARTS
    row.deputies, row.residents = kept, total - kept
    draft.implied -= {*PARTS}
    return ()


def divide_total(one: RowDraft, other: RowDraft) -> None:
    """Subtract one training draft's deputies from the other's total, leaving the residents."""
    for whole, part in ((one, other), (other, one)):
        if not (isinstance(whole.row, Training) and isinstance(part.row, Training)):
            return
        is_undivided = whole.row.deputies is None and part.row.residents is None
        if whole.total and is_undivided and part.total is None and part.row.deputies:
            whole.row.residents = max(whole.total - part.row.deputies, 0)


def _divide_stored_total(
    draft: RowDraft, row: Training, known: Training, merge: MergeState
) -> None:
    """Subtract the row's deputies from a total that an earlier import stored as `residents`."""
    deputies, total = row.deputies, known.residents
    if not (deputies and total) or row.residents is not None or known.deputies is not None:
        return
    if _holds_total(known, merge):
        row.residents = max(total - deputies, 0)
        message = (
            f"原先只有合计{total}人，其中已含代表，现记为代表{deputies}人、群众{row.residents}人"
        )
        draft.problems += (
            LineProblem(ProblemSeverity.REPAIRED, "total_divided", message, "residents"),
        )


def _holds_total(known: Training, merge: MergeState) -> bool:
    """Whether the training's `residents` count was imported from a column of total attendance."""
    if not known.pk or "residents" in merge.baseline.edits(Training).get(known.pk, {}):
        return False
    uses = set[str]()
    for note in merge.baseline.notes(Training).filter(row=known.pk):
        for source in ImportSource.objects.filter(batch=note.batch_id, file=note.file):
            plans = (plan for plan in load_plans(source.plans) if plan.sheet == note.sheet)
            uses |= {c.use for plan in plans for table in plan.tables for c in table.columns}
    return "attended" in uses and "residents" not in uses
