"""One line: looked up, questioned, decided, and made into drafts if it may be written."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from daibiao.exchange.builders import build
from daibiao.exchange.builders.common import ResolvedLine
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.drafts import Draft, Source
from daibiao.exchange.examining.decisions import Decision, DecisionKind, Decisions, apply_decision
from daibiao.exchange.examining.details import is_a_detail, move_to_remark
from daibiao.exchange.examining.fast_path import PlainLines
from daibiao.exchange.examining.people import BY_NAME
from daibiao.exchange.examining.questions import Questions
from daibiao.exchange.examining.resolving import resolve
from daibiao.exchange.examining.verdicts import RowState
from daibiao.exchange.layouts.item_results import ITEM_STATES
from daibiao.reading.lines import Line, Problem, Severity

_WAIVED_IF_CARRIED_OVER = ("missing_date", "year_typo")


@dataclass(slots=True)
class Examined:
    """``state`` is None until the drafts have been compared with what is stored.

    ``lost``: somebody or something that the line names is not known.
    """

    line: Line
    source: Source
    state: RowState | None = None
    drafts: list[Draft] = field(default_factory=list)
    problems: list[tuple[Problem, bool]] = field(default_factory=list)
    lost: bool = False


@dataclass(slots=True)
class Examiner:
    context: ImportContext
    questions: Questions
    decisions: Decisions
    held: Mapping[Source, list[Problem]] = field(default_factory=dict)
    plain: PlainLines = field(init=False)

    def __post_init__(self) -> None:
        self.plain = PlainLines(self.context)

    def examine(self, line: Line, source: Source) -> Examined:
        if self.held and (questions := self.held.get(source)):
            asked = [(replace(problem, cell=line.cell("")), False) for problem in questions]
            return Examined(line, source, RowState.DOUBTFUL, problems=asked)
        if self.decisions.is_empty and (draft := self.plain.draft(line, source)):
            return Examined(line, source, None, [draft])
        parse_problems = list(line.problems)
        resolved = self._look_up(line, source)
        if self.decisions.skips(line, source):
            return Examined(line, source, RowState.IGNORED)
        if edits := self.decisions.edits(line, source):
            line.values |= edits
            line.problems = [problem for problem in parse_problems if problem.field not in edits]
            resolved = self._look_up(line, source)
        if not line.problems:
            return Examined(line, source, None, build(resolved), lost=resolved.lost)
        decided = self._decide(line, source)
        examined = Examined(line, source, _blocking_state(line, decided))
        examined.problems = [(p, d.way is not DecisionKind.WAIT) for p, d in decided]
        if examined.state is None:
            for problem, decision in decided:
                apply_decision(line, problem, decision)
            by_name = any(
                p.suggestion == BY_NAME and d.way is DecisionKind.TAKE for p, d in decided
            )
            resolved, _ = resolve(self.context, line, source, by_name=by_name)
            examined.drafts = build(resolved)
            examined.lost = resolved.lost
        return examined

    def _look_up(self, line: Line, source: Source) -> ResolvedLine:
        """Return the resolved line, adding the questions that the lookup raises."""
        resolved, asked = resolve(self.context, line, source)
        if line.facts.get("carried_over"):
            # a project taken over from last year was collected then: its day is neither missing
            # nor mistyped
            line.problems = [p for p in line.problems if p.code not in _WAIVED_IF_CARRIED_OVER]
        if line.problems:
            line.problems = [p for p in line.problems if p.field not in _repaired_fields(asked)]
        if ITEM_STATES in line.facts:
            # what became of each is written by number too: nothing is doubtful about how many
            line.problems = [p for p in line.problems if p.code != "several_items_in_one_cell"]
        line.problems += asked
        line.problems += self.questions.ask(line, resolved)
        return resolved

    def _decide(self, line: Line, source: Source) -> list[tuple[Problem, Decision]]:
        decided = []
        for problem in line.problems:
            doubtful = problem.kind is Severity.DOUBTFUL
            decision = (
                self.decisions.on(line, problem, source)
                if doubtful
                else Decision(DecisionKind.WAIT)
            )
            if (
                decision.way is DecisionKind.WAIT
                and self.decisions.accept
                and is_a_detail(line, problem)
            ):
                decided.append((move_to_remark(line, problem), Decision(DecisionKind.KEEP)))
            else:
                decided.append((problem, decision))
        return decided


def _repaired_fields(asked: list[Problem]) -> set[str]:
    """Fields about which the look-up knows better than the cell alone."""
    return {problem.field for problem in asked if problem.kind is Severity.REPAIRED}


def _blocking_state(line: Line, decided: list[tuple[Problem, Decision]]) -> RowState | None:
    """Return the state that prevents writing the line, or None."""
    if any(problem.kind is Severity.WRONG for problem in line.problems):
        return RowState.WRONG
    ways = [d.way for p, d in decided if p.kind is Severity.DOUBTFUL]
    if DecisionKind.SKIP in ways:
        return RowState.IGNORED
    return RowState.DOUBTFUL if DecisionKind.WAIT in ways else None
