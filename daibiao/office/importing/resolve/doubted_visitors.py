"""Let a reception day follow the answer to whether one of its visitors' rows counts."""

from __future__ import annotations

from daibiao.office.importing.drafts.draft import Source
from daibiao.office.importing.layouts.splitters.logbook import DOUBTED_VISITORS, DoubtedVisitor
from daibiao.office.importing.resolve.decisions import Decision, DecisionKind, Decisions
from daibiao.office.parsing.lines import Line, Problem, Standing
from daibiao.office.parsing.origins import FROM_ANSWER


def find_visitor(day: Line, problem: Problem) -> DoubtedVisitor | None:
    """Return the row that this question of a day is about, or None for any other question."""
    visitors: list[DoubtedVisitor] = day.facts.get(DOUBTED_VISITORS, [])
    return next(
        (
            visitor
            for visitor in visitors
            if (visitor.asked.code, visitor.asked.text) == (problem.code, problem.text)
        ),
        None,
    )


def decide_on_visitor(
    decisions: Decisions, day: Line, problem: Problem, visitor: DoubtedVisitor, source: Source
) -> Decision:
    """Return the answer given for the row's opinion, or else for the day."""
    # In a reshaped table the row has another number than in the sheet, where answers are given.
    row = visitor.opinion.row if problem is visitor.asked else 0
    decision = decisions.on(visitor.opinion, visitor.doubt, source._replace(line=row))
    if decision.way is DecisionKind.WAIT:
        decision = decisions.on(day, problem, source)
    # Leaving out one visitor must not leave out the day.
    return (
        Decision(DecisionKind.SET, Standing.VOID) if decision.way is DecisionKind.SKIP else decision
    )


def apply_to_day(day: Line, visitor: DoubtedVisitor, decision: Decision) -> None:
    """Take the row out of the day's counts, unless it was decided that it counts."""
    if isinstance(decision.value, Standing) and decision.value is not Standing.CONFIRMED:
        for name, number in visitor.counts.items():
            day.values.set(name, max(day.values[name] - number, 0), FROM_ANSWER)
