"""Print the list of follow-up tasks handed to government units (交办事项台账) as a table."""

from collections.abc import Sequence
from datetime import date

from daibiao.lib.date_text import format_day
from daibiao.papers.binder.evidence import Scope
from daibiao.records.catalogue.follow_ups import SourceRecord
from daibiao.records.catalogue.reader import mask_for_outside
from daibiao.records.supervision.replay import History
from daibiao.records.supervision.steps import Verb
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister

HEADINGS = ("序号", "来源", "交办事项", "承办单位", "交办日期", "办理期限", "状态", "办理情况")
# These explain a unit or a deadline that differs from the letter's.
CHANGES_TERMS = (Verb.REASSIGN, Verb.SEND_BACK, Verb.EXTEND)


def build_ledger(
    scope: Scope, ledger: Sequence[tuple[History, SourceRecord]], as_of: date | None = None
) -> PrintedRegister:
    """Return the masked table of follow-up tasks, dated `as_of` or else at the period's end."""
    mask = mask_for_outside(scope.township)
    rows = [(str(number), *map(mask, _cells(*entry))) for number, entry in enumerate(ledger, 1)]
    earlier = sum(
        (history.item.handed_over_on or date.max) < scope.period.first for history, _ in ledger
    )
    count = f"共{len(rows)}项" + (f"，其中往年交办{earlier}项" if earlier else "")
    return PrintedRegister(
        title=f"{scope.township.name}{scope.year}年交办事项台账",
        lines=(
            f"填报单位：{scope.township.office}",
            f"截至：{format_day(as_of or scope.period.last)}",
            count,
        ),
        columns=tuple(
            PrintedColumn(heading=heading, is_key=heading == "序号") for heading in HEADINGS
        ),
        rows=tuple(rows),
        signed=(),
    )


def _cells(history: History, source: SourceRecord) -> tuple[str, ...]:
    item = history.item
    notes = [f"{_day(step.taken_on)}{step}" for step in history.steps if step.verb in CHANGES_TERMS]
    notes.append(item.outcome)
    if item.closed_on:
        notes.append(f"{_day(item.closed_on)}销号")
    if step := history.in_round(Verb.REVISIT, Verb.RELAPSE, Verb.DROP):
        notes += [f"{_day(step.taken_on)}{step}", step.words]
    course = "；".join(note.rstrip("。") for note in notes if note)
    return (
        source.title,
        item.text,
        item.unit,
        _day(item.handed_over_on),
        _day(item.due_on),
        item.state.value,
        course,
    )


def _day(day: date | None) -> str:
    return format_day(day) if day else ""
