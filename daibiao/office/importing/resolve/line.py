"""Check one parsed row: look up its names, apply the user's replies, and build its records.

A doubt about one value withholds that value, not its row: where the record is certain it is written
with the field unknown, and the question stays open until an answer fills it in.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from django.db.models import Model

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.rules import LEFT_EMPTY
from daibiao.lib.date_ranges import is_year_only
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.layouts.parsers.event_rows import RESIDENTS
from daibiao.office.importing.merge.agreement import AgreeingRecords
from daibiao.office.importing.merge.similarity import ONE_OFF
from daibiao.office.importing.merge.titles import NAMED_ONCE_A_YEAR
from daibiao.office.importing.plan.guesses import GuessKind
from daibiao.office.importing.plan.weighty_fields import may_stay_unknown
from daibiao.office.importing.resolve.builders import build
from daibiao.office.importing.resolve.builders.common import ResolvedLine, build_row
from daibiao.office.importing.resolve.contrary_words import ask_about_contrary_words
from daibiao.office.importing.resolve.decisions import (
    DecisionKind,
    RowDecision,
    RowDecisions,
    apply_decision,
)
from daibiao.office.importing.resolve.gate import (
    ASSUMED,
    OUT_OF_RANGE,
    ask_about_guesses,
    ask_about_sizes,
)
from daibiao.office.importing.resolve.listed_opinions import (
    apply_opinion_count,
    follow_stored_opinions,
)
from daibiao.office.importing.resolve.mixed_counts import read_reception_counts, sort_out_deputies
from daibiao.office.importing.resolve.names import OTHER_SPELLING, resolve
from daibiao.office.importing.resolve.people import BY_NAME
from daibiao.office.importing.resolve.question_keys import ABOUT_TOTAL
from daibiao.office.importing.resolve.questions import QuestionFinder
from daibiao.office.importing.resolve.verdicts import RowState
from daibiao.office.parsing.defaults import cell_defaults
from daibiao.office.parsing.extra_words import MAX_SINGLE_WORD_LENGTH
from daibiao.office.parsing.flaws import MESSAGES
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.line_checks import LISTED_OPINIONS
from daibiao.office.parsing.lines import (
    ImportLine,
    LineProblem,
    LineStanding,
    ProblemSeverity,
    WorkbookContext,
)
from daibiao.office.parsing.origins import FROM_ANSWER, FROM_TITLE, WHOLE_CELL
from daibiao.office.parsing.schemas import schemas_by_code
from daibiao.office.parsing.undated_steps import (
    date_final_state,
    imply_earlier_steps,
    undate_open_state,
    undated_steps,
)
from daibiao.records.catalogue import BY_CODE, BY_SLUG
from daibiao.records.events.models import EventKind

_WAIVED_IF_CARRIED_OVER = ("missing_date", "year_typo")
# every flaw of a single cell
_ABOUT_ONE_VALUE = frozenset({*MESSAGES, OUT_OF_RANGE, *ABOUT_TOTAL})
TOTAL_ATTENDED = "attended"


def is_a_detail(line: ImportLine, problem: LineProblem) -> bool:
    """Whether a doubtful cell (满意：举手) needs no reply, as it would not be stored or counted."""
    if problem.kind is not ProblemSeverity.DOUBTFUL:
        return False
    register = BY_CODE[line.register]
    column = next((column for column in register.columns if column.field == problem.field), None)
    if column is None:
        return False
    if column.read_only:
        return True  # a formula's 人数, which the program counts itself
    is_unreadable = problem.code == "not_a_number" and problem.suggestion is None
    return is_unreadable and column.import_hints.ignore_if_unreadable


def holds_only_its_value(line: ImportLine, problem: LineProblem) -> bool:
    """Whether the row can be written while this question is open, with one field left empty."""
    is_about_cell = problem.code in _ABOUT_ONE_VALUE or bool(problem.group)
    return is_about_cell and may_stay_unknown(line.register, problem.field)


def _leave_unknown(line: ImportLine, problem: LineProblem) -> None:
    """Empty the field that an open question is about, and put its cell's text in the remark."""
    if problem.group:
        line.values.take_back(problem.field)
        return
    register, value = BY_CODE[line.register], line.values.get(problem.field)
    text = problem.text or problem.written or format_suggestion(line.register, problem.field, value)
    if not is_year_only(value):  # no cell gave that
        line.unmapped_cells += (f"{register.column(problem.field).heading}：{text}",)
    done = register.completion
    if done and done.day == problem.field and line.values.get(done.state) == done.done:
        line.values.remove(done.state)
    if problem.field == TOTAL_ATTENDED and "residents" not in line.columns:
        line.values.remove("residents")  # it was derived from the total
    line.values.remove(problem.field)


def _say_who_takes_the_rest(line: ImportLine) -> None:
    if line.values.get("kind") == EventKind.TRAINING:
        for problem in (problem for problem in line.problems if problem.code in ABOUT_TOTAL):
            problem.message += "其余的记为参训群众，留空的都记为群众。"


def _note_residents(line: ImportLine, problem: LineProblem, decision: RowDecision) -> None:
    """Count as residents a logged training's attendees who, the clerk says, are not deputies."""
    if problem.code in ABOUT_TOTAL and decision.way in (DecisionKind.TAKE, DecisionKind.SET):
        total = line.values.get(problem.field) or 0
        deputies = decision.value if isinstance(decision.value, int) else 0
        line.facts[RESIDENTS] = total - deputies if total > deputies else None


def _keep_words_of_state(line: ImportLine, problem: LineProblem) -> None:
    """Keep a long status cell (已安装路灯40盏) in the remark when the clerk picks its status."""
    register, words = BY_CODE[line.register], problem.written
    if problem.field != register.state or len(words) <= MAX_SINGLE_WORD_LENGTH:
        return
    texts = (value for value in line.values.values() if isinstance(value, str))
    if not any(words in text for text in (*line.unmapped_cells, *texts)):
        line.unmapped_cells += (f"{register.column(problem.field).heading}：{words}",)


def move_to_remark(line: ImportLine, problem: LineProblem) -> LineProblem:
    """Move a problem cell's text to the row's remark and return the problem as repaired."""
    heading = BY_CODE[line.register].column(problem.field).heading
    text = problem.text or problem.written
    line.unmapped_cells += (f"{heading}：{text}",)
    why = "不是数字" if problem.code == "not_a_number" else "认不出是哪一种"
    message = f"“{heading}”写的是“{text}”，{why}，这一栏先空着，原文留在备注里。"
    return replace(problem, kind=ProblemSeverity.REPAIRED, message=message)


@dataclass(slots=True)
class ExaminedLine:
    """A parsed row with its questions and its draft records.

    `state` is None until the drafts have been compared with what is stored. `lost`: the row names a
    person or thing that is not known. `recalled` describes the meanings of words that were taken
    from earlier imports.
    """

    line: ImportLine
    source: LineAddress
    state: RowState | None = None
    drafts: list[RowDraft] = field(default_factory=list)
    problems: list[tuple[LineProblem, bool]] = field(default_factory=list)
    lost: bool = False
    recalled: tuple[str, ...] = ()

    @property
    def open_fields(self) -> list[str]:
        """The fields whose questions have no answer yet."""
        doubts = (p for p, answered in self.problems if not answered)
        return [problem.field for problem in doubts if problem.kind is ProblemSeverity.DOUBTFUL]


@dataclass(slots=True)
class LineExaminer:
    context: ImportContext
    questions: QuestionFinder
    decisions: RowDecisions
    held: Mapping[LineAddress, list[LineProblem]] = field(default_factory=dict)
    _records: AgreeingRecords | None = field(default=None, init=False)

    def examine(
        self, line: ImportLine, source: LineAddress, waits_for: Sequence[LineProblem] = ()
    ) -> ExaminedLine:
        """Return a parsed row with its questions and the database rows that it proposes.

        A row that `waits_for` answers about its table proposes none, but has all its own questions.
        """
        if self.held and (questions := self.held.get(source)):
            asked = [(replace(problem, cell=line.cell("")), False) for problem in questions]
            return ExaminedLine(line, source, RowState.DOUBTFUL, problems=asked)
        if any(problem.code == GuessKind.SUBTOTAL for problem in waits_for):
            return ExaminedLine(
                line, source, RowState.DOUBTFUL, problems=[(p, False) for p in waits_for]
            )
        date_final_state(line, self.context.year)
        sort_out_deputies(line)
        read_reception_counts(line)
        if LISTED_OPINIONS in line.facts:
            follow_stored_opinions(self.context, line)
        parse_problems = list(line.problems)
        resolved = self._look_up(line, source)
        if self.decisions.skips(line, source):
            return ExaminedLine(line, source, RowState.IGNORED)
        if edits := self.decisions.edits(line, source):
            with self._deriving_values(line, edits):
                line.values.set_all(edits, FROM_ANSWER)
            line.problems = [problem for problem in parse_problems if problem.field not in edits]
            resolved = self._look_up(line, source)
        if not line.problems and not waits_for:
            if imply_earlier_steps(line, self.context.year):
                resolved.values |= {name: line.values.get(name) for name in undated_steps(line)}
                resolved.made = None
            return ExaminedLine(line, source, None, build(resolved), lost=resolved.lost)
        return self._with_decisions(line, source, waits_for)

    def _with_decisions(
        self, line: ImportLine, source: LineAddress, waits_for: Sequence[LineProblem]
    ) -> ExaminedLine:
        if any(problem.code == GuessKind.DAY for problem in waits_for):
            line.problems = [p for p in line.problems if not _compares_days(line, p)]
        decided = self._decide(line, source)
        examined = ExaminedLine(line, source, _blocking_state(line, decided))
        examined.problems = [(p, d.way is not DecisionKind.WAIT) for p, d in decided]
        examined.recalled = tuple(
            f"“{p.written}”读作{format_suggestion(line.register, p.field, d.value)}"
            for p, d in decided
            if d.is_recalled and d.way is not DecisionKind.WAIT
        )
        if waits_for and examined.state is not RowState.IGNORED:
            examined.state = RowState.DOUBTFUL
            examined.problems[:0] = [(problem, False) for problem in waits_for]
        if examined.state is None:
            asked = {p.field for p, _ in decided if p.kind is ProblemSeverity.DOUBTFUL}
            with self._deriving_values(line, asked):
                self._apply(line, decided)
            imply_earlier_steps(line, self.context.year)
            by_name = any(
                p.suggestion == BY_NAME and d.way is DecisionKind.TAKE for p, d in decided
            )
            resolved, _ = resolve(self.context, line, source, by_name=by_name)
            examined.drafts = build(resolved)
            examined.lost = resolved.lost
        return examined

    def build_apart(self, examined: ExaminedLine, taken: Collection[int | None]) -> list[RowDraft]:
        """Build a row's drafts again, so that they match none of the records with `taken` ids."""
        resolved, _ = resolve(self.context, examined.line, examined.source)
        resolved.taken = taken
        return build(resolved)

    @contextmanager
    def _deriving_values(self, line: ImportLine, asked: Collection[str]) -> Iterator[None]:
        """After the block sets dates from replies, fill in the defaults that those dates imply."""
        fields = map(schemas_by_code()[line.register].field, asked)
        if not any(field and field.kind is Kind.DATE for field in fields):
            yield
            return
        workbook = WorkbookContext(year=self.context.year, cutoff=self.context.period.last)
        before = cell_defaults(line, workbook)
        yield
        if line.standing is LineStanding.CONFIRMED:
            for name, value in cell_defaults(line, workbook).items():
                if name not in before and name not in asked:
                    line.values.set(name, value, WHOLE_CELL)

    def _apply(self, line: ImportLine, decided: list[tuple[LineProblem, RowDecision]]) -> None:
        for problem, decision in decided:
            is_open = problem.kind is ProblemSeverity.DOUBTFUL and decision.way is DecisionKind.WAIT
            _note_residents(line, problem, decision)
            if is_open or (decision.value == LEFT_EMPTY and not problem.group):
                _leave_unknown(line, problem)
                continue
            if decision.way in (DecisionKind.TAKE, DecisionKind.SET):
                _keep_words_of_state(line, problem)
            apply_decision(line, problem, decision)
            if problem.code == OTHER_SPELLING and decision.way is DecisionKind.KEEP:
                self.context.add_unit(problem.written)
            apply_opinion_count(line, problem, decision)
            if decision.way in (DecisionKind.KEEP, DecisionKind.SET):
                undate_open_state(line, problem.field)
        date_final_state(replace(line, problems=[]), self.context.year)  # nothing is open now

    def _look_up(self, line: ImportLine, source: LineAddress) -> ResolvedLine:
        """Return the row with its names looked up, adding the questions that this raises."""
        resolved, asked = resolve(self.context, line, source)
        if line.facts.get("carried_over"):
            # a project taken over from last year was collected then: its day is neither missing
            # nor mistyped
            line.problems = [p for p in line.problems if p.code not in _WAIVED_IF_CARRIED_OVER]
        if line.problems:
            line.problems = [p for p in line.problems if p.field not in _repaired_fields(asked)]
            self._waive_known_day(line, resolved)
        line.problems += asked
        ask_about_sizes(line)
        line.problems += self.questions.ask(line, resolved)
        ask_about_contrary_words(line)
        _say_who_takes_the_rest(line)
        ask_about_guesses(line, self.context.headings)
        self._waive_stored_assumptions(line, resolved)
        return resolved

    def _waive_known_day(self, line: ImportLine, resolved: ResolvedLine) -> None:
        """Drop the question about a missing date if the row matches one record of this year."""
        register = BY_CODE[line.register]
        rest = [p for p in line.problems if (p.code, p.field) != ("missing_date", register.day)]
        if len(rest) == len(line.problems) or register.slug not in ONE_OFF:
            return
        agreeing, _ = self._find_stored(resolved)
        days = [vars(record)[register.day] for record in agreeing]
        if len(days) == 1 and days[0] and days[0].year == self.context.year:
            line.problems = rest

    def _waive_stored_assumptions(self, line: ImportLine, resolved: ResolvedLine) -> None:
        """Drop the questions about assumed values that the row's stored record already has."""
        assumed = [problem for problem in line.problems if problem.code == ASSUMED]
        if not assumed or resolved.register not in NAMED_ONCE_A_YEAR:
            return
        agreeing, _ = self._find_stored(resolved, reworded=True)
        if len(agreeing) != 1:
            return
        for problem in assumed:
            if vars(agreeing[0]).get(problem.field) == problem.suggestion:
                line.problems.remove(problem)

    def _find_stored(
        self, resolved: ResolvedLine, *, reworded: bool = False
    ) -> tuple[list[Model], list[Model]]:
        self._records = self._records or AgreeingRecords(self.context)
        register = BY_SLUG[resolved.register]
        draft = resolved.draft(build_row(resolved, register.model))
        if resolved.origin(register.day) is FROM_TITLE:
            draft.implied = frozenset({register.day})
        return self._records.find_reworded(draft) if reworded else self._records.find(draft)

    def _decide(
        self, line: ImportLine, source: LineAddress
    ) -> list[tuple[LineProblem, RowDecision]]:
        decided = []
        for problem in line.problems:
            doubtful = problem.kind is ProblemSeverity.DOUBTFUL
            decision = (
                self.decisions.on(line, problem, source)
                if doubtful
                else RowDecision(DecisionKind.WAIT)
            )
            if (
                decision.way is DecisionKind.WAIT
                and self.decisions.accept
                and is_a_detail(line, problem)
            ):
                decided.append((move_to_remark(line, problem), RowDecision(DecisionKind.KEEP)))
            else:
                decided.append((problem, decision))
        return decided


def _repaired_fields(asked: list[LineProblem]) -> set[str]:
    """Return the fields that looking up names has corrected, so that they need no question."""
    return {problem.field for problem in asked if problem.kind is ProblemSeverity.REPAIRED}


def _compares_days(line: ImportLine, problem: LineProblem) -> bool:
    """Whether the question is about a valid date that conflicts with another date."""
    column = schemas_by_code()[line.register].field(problem.field)
    return column is not None and column.kind is Kind.DATE and problem.code not in MESSAGES


def _blocking_state(
    line: ImportLine, decided: list[tuple[LineProblem, RowDecision]]
) -> RowState | None:
    """Return the state, such as doubtful, that prevents writing the row, or None."""
    if any(problem.kind is ProblemSeverity.WRONG for problem in line.problems):
        return RowState.WRONG
    doubts = [(p, d.way) for p, d in decided if p.kind is ProblemSeverity.DOUBTFUL]
    if any(way is DecisionKind.SKIP for _, way in doubts):
        return RowState.IGNORED
    unanswered = (problem for problem, way in doubts if way is DecisionKind.WAIT)
    return None if all(holds_only_its_value(line, p) for p in unanswered) else RowState.DOUBTFUL
