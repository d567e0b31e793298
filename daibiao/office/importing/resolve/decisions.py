"""Parse a user's reply about a doubtful row, and apply it to the row's values."""

import hashlib
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.rules import LEFT_EMPTY, Level
from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.execute.summary import CONFIRMED_MARK
from daibiao.office.importing.merge.questions import ANSWERS as MERGE_ANSWERS
from daibiao.office.importing.merge.questions import (
    KEEP_RECORD,
    SAME_MATTER,
    SAME_RECORD,
    SHARED_RECORD_ANSWERS,
)
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.importing.resolve.gate import EMPTY_EFFECTS
from daibiao.office.importing.resolve.question_keys import ABOUT_TOTAL, question_of
from daibiao.office.importing.resolve.word_meanings import word_answer_key
from daibiao.office.parsing import cells
from daibiao.office.parsing.context_guesses import CONTENT_COLUMNS
from daibiao.office.parsing.formatting import FLAGS, format_suggestion, labels_of
from daibiao.office.parsing.lines import (
    ImportLine,
    LineProblem,
    LineStanding,
    Name,
    ProblemSeverity,
)
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.schemas import schemas_by_code
from daibiao.office.parsing.years import to_calendar_date, to_date_or_month
from daibiao.records.catalogue import BY_CODE, REGISTERS

AS_SUGGESTED = "按建议"
ACCEPT_WORDS = frozenset(
    ["同意", "采纳", "按建议", "建议", "是", "对", "对的", "√", "✓", "好", "可以", "y", "yes", "ok"]
)
KEEP_WORDS = frozenset(
    ["照原样", "原样", "保留", "不改", "照写", "按原文", "照登", "照登记", "不变", *EMPTY_EFFECTS]
)
SKIP_WORDS = frozenset(["不登记", "不导入", "跳过", "删除", "忽略", "不要", "作罢"])
ALWAYS = "以后都这样"  # at the end of an answer: it is what the word means in later files too
STANDINGS = {
    "作废": LineStanding.VOID,
    "取消": LineStanding.CANCELLED,
    "有效": LineStanding.CONFIRMED,
}
_COUNTS = re.compile("(不)?(?:算数?|计[入数]|统计)")  # the words of 还算不算数
# these ask whether to go on as written; there is no value to put in
NO_VALUE = frozenset(
    [
        "several_sessions_on_one_line",
        "several_items_in_one_cell",
        "counted_otherwise",
        "not_signed_for",
        *(
            rule.code
            for register in REGISTERS
            for rule in register.rules
            if rule.level is Level.ASK and rule.advice != LEFT_EMPTY
        ),
    ]
)


KEEP_NAME_CODES = frozenset({"deputy_unknown", "not_on_the_roster"})


class DecisionKind(StrEnum):
    WAIT = "wait"
    TAKE = "take"
    KEEP = "keep"
    SKIP = "skip"
    SET = "set"


@dataclass(frozen=True, slots=True)
class RowDecision:
    way: DecisionKind
    value: Any = None
    is_recalled: bool = False  # the meaning that a word was given in an earlier import


_COMMAS = "，, "
MIN_NAMES = 2
WAIT = RowDecision(DecisionKind.WAIT)
Place = tuple[str, str, int, str]
WHOLE_ROW = ""  # the cell of an answer that is about the row


def all_rows_place(question: str) -> Place:
    """Return the (file, sheet, row, cell) key for a reply to all rows with that question."""
    return "", "", 0, question


ROW_MARK = "row"
EDIT_MARK = "edit"


@dataclass(slots=True)
class RowDecisions:
    """The clerk's replies to an import's questions, given now or remembered from earlier.

    `answers` are by file, sheet, row and cell, or for every row with the same question.
    `remembered` are by the hash of a whole row. With `shows_defaults` a table is read as it will be
    once a user confirms its preview.
    """

    accept: bool = False
    answers: Mapping[Place, str] = field(default_factory=dict)
    remembered: dict[str, str] = field(default_factory=dict)
    fresh: dict[str, str] = field(default_factory=dict)
    void_missing: bool = False
    confirm_tables: bool = False
    shows_defaults: bool = False
    _rows: dict[tuple[str, str, int], dict[str, str]] = field(init=False, default_factory=dict)
    _general: dict[str, str] = field(init=False, default_factory=dict)
    _choices: dict[tuple[str, str, int], list[str]] = field(init=False, default_factory=dict)
    _meant: dict[str, str] = field(init=False, default_factory=dict)
    _has_remembered_edits: bool = field(init=False, default=False)
    is_empty: bool = field(init=False, default=False)

    def __post_init__(self) -> None:
        for (file, sheet, row, cell), answer in self.answers.items():
            if not row and cell.startswith(CONFIRMED_MARK):
                self.fresh[cell] = answer
                continue
            if not row:
                self._general[cell] = answer.strip()
                continue
            if answer.strip() in MERGE_ANSWERS:
                self._choices.setdefault((file, sheet, row), []).append(answer.strip())
                continue
            self._rows.setdefault((file, sheet, row), {})[cell] = answer.strip()
        # most townships never edited a line, so lines need not be hashed
        self._has_remembered_edits = any(
            m.split(":")[1] in (ROW_MARK, EDIT_MARK) for m in self.remembered
        )
        self.is_empty = not (self._has_remembered_edits or self.answers)

    def for_all(self, line: ImportLine, problem: LineProblem) -> str:
        """Return the answer given for all rows with this question, or ""."""
        return self._general.get(question_of(line.register, problem), "") if self._general else ""

    def choice(self, source: LineAddress, problem: LineProblem) -> str:
        """Return the choice that the clerk picked for a question that has a `key`, or ""."""
        mark = f"choice:{problem.key}"
        in_row = self._choices.get(source, ())
        given = (self._general.get(problem.key), *in_row, self.remembered.get(mark))
        answer = next((answer for answer in given if answer and answer in problem.choices), "")
        # The other choices settle the matter by what they write.
        if answer in (KEEP_RECORD, SAME_MATTER, SAME_RECORD, *SHARED_RECORD_ANSWERS):
            self.fresh[mark] = answer
        return answer

    def remember_choice(self, problem: LineProblem, answer: str) -> None:
        """Let later imports find this answer to a question with a `key`."""
        self.fresh[f"choice:{problem.key}"] = answer

    def settle(self, guess: TableGuess, file: str, sheet: str, *, remember: bool = True) -> None:
        """Set `guess.answer` from the clerk's present or remembered reply, if there is one."""
        in_rows = (
            cells.get(guess.cell)
            for place, cells in self._rows.items()
            if place[:2] == (file, sheet)
        )
        general = self._general.get(guess.key, "").removesuffix(ALWAYS).rstrip(_COMMAS)
        general = general or self._answer_about_heading(guess)
        general = guess.choices[0] if general in ACCEPT_WORDS else general
        mark = f"guess:{guess.key}"
        by_default = guess.answer if guess.settled_by is SettledBy.DEFAULT else ""
        for answer, settled_by in (
            *((given, SettledBy.USER) for given in (general, *in_rows)),
            ("" if by_default else guess.answer, guess.settled_by),
            (self.remembered.get(mark), SettledBy.EARLIER),
            (guess.choices[0] if self.accept and guess.evidence else "", SettledBy.SUGGESTION),
            (guess.preselected if self.shows_defaults else "", SettledBy.PAGE),
        ):
            if answer in guess.choices:
                guess.answer, guess.settled_by = answer, settled_by
                if remember and settled_by not in (SettledBy.SHEET, SettledBy.PAGE):
                    self.fresh[mark] = answer
                return

    def _answer_about_heading(self, guess: TableGuess) -> str:
        """Return the clerk's choice for the same heading in another table of the upload, or ""."""
        if guess.kind is not GuessKind.UNDECIDED_COLUMN or not self._general:
            return ""
        given = (self._general.get(guess_key(guess.kind, code, guess.subject)) for code in BY_CODE)
        return next((answer for answer in given if answer and answer in guess.choices), "")

    def _answers_to_errors(self, line: ImportLine) -> dict[str, str]:
        """Return, by field, the replies given for all rows that apply to this row's errors."""
        wrong = (
            [p for p in line.problems if p.kind is ProblemSeverity.WRONG] if self._general else []
        )
        return {
            problem.field: answer for problem in wrong if (answer := self.for_all(line, problem))
        }

    def skips(self, line: ImportLine, source: LineAddress) -> bool:
        """Whether a user chose not to import this row."""
        if self.is_empty:
            return False
        answer = self._rows.get((source.file, source.sheet, source.line), {}).get(WHOLE_ROW, "")
        answer = answer or next(
            (s for s in self._answers_to_errors(line).values() if s in SKIP_WORDS), ""
        )
        if not answer and not self._has_remembered_edits:
            return False
        mark = f"{row_answer_key(line)}:{ROW_MARK}:"
        answer = answer or self.remembered.get(mark, "")
        if answer not in SKIP_WORDS:
            return False
        self.fresh[mark] = answer
        return True

    def edits(self, line: ImportLine, source: LineAddress) -> dict[str, Any]:
        """Return the values, by field, that a user entered in cells without a question."""
        if self.is_empty:
            return {}
        given = self._rows.get((source.file, source.sheet, source.line), {})
        general = self._answers_to_errors(line)
        if not given and not general and not self._has_remembered_edits:
            return {}
        asked = {p.field for p in line.problems if p.kind is ProblemSeverity.DOUBTFUL}
        mark, edits = row_answer_key(line), {}
        for name in {*line.columns, *line.values, *general}.difference(asked):
            key = f"{mark}:{EDIT_MARK}:{name}"
            answer = given.get(line.cell(name), "") if name in line.columns else ""
            answer = answer or general.get(name, "") or self.remembered.get(key, "")
            value = (
                read_value(answer, line, LineProblem(ProblemSeverity.WRONG, "", "", name))
                if answer
                else None
            )
            if value is not None:
                edits[name], self.fresh[key] = value, answer
        return edits

    def on(self, line: ImportLine, problem: LineProblem, source: LineAddress) -> RowDecision:
        """Return the decision on one question, or WAIT if there is none."""
        place = (source.file, source.sheet, source.line, problem.cell)
        answer = self.answers.get(place, "").strip() or self.for_all(line, problem)
        mark = f"{row_answer_key(line)}:{problem.code}:{problem.field}"
        word_mark = word_answer_key(line.register, problem)
        cell_mark = cell_answer_key(line, problem)
        answer = answer or self.remembered.get(mark) or self.remembered.get(cell_mark, "")
        is_recalled = not answer and word_mark in self.remembered
        answer = self.remembered[word_mark] if is_recalled else answer
        if (
            not answer
            and self.accept
            and word_mark
            and (line.register, problem.field) in CONTENT_COLUMNS
        ):
            answer = self._meant.get(word_mark, "")  # a town's own kind is the same in every line
        if not answer and self.accept and problem.suggestion is not None and problem.evidence:
            answer = AS_SUGGESTED
        decision = parse_reply(answer, line, problem)
        if place not in self.answers and _exceeds_total(line, problem, decision):
            return WAIT  # an answer for all rows does not fit this one
        if decision.way is not DecisionKind.WAIT:
            self.fresh[mark] = answer
            if cell_mark and not is_recalled and (problem.group or answer not in ACCEPT_WORDS):
                self.fresh[cell_mark] = answer
            if word_mark and isinstance(decision.value, str):
                self._meant[word_mark] = decision.value
                if is_recalled or answer.endswith(ALWAYS):
                    self.fresh[word_mark] = decision.value
        return replace(decision, is_recalled=True) if is_recalled else decision


def _exceeds_total(line: ImportLine, problem: LineProblem, decision: RowDecision) -> bool:
    total, deputies = line.values.get(problem.field), decision.value
    are_numbers = isinstance(total, int) and isinstance(deputies, int)
    return problem.code in ABOUT_TOTAL and are_numbers and deputies > total


def row_answer_key(line: ImportLine) -> str:
    """Return a hash of a row's values and questions, under which replies are remembered."""
    values = sorted((name, str(value)) for name, value in line.values.items())
    codes = sorted((p.code, p.field, p.message) for p in line.problems)
    text = repr((line.register, values, codes))
    return hashlib.blake2b(text.encode(), digest_size=8).hexdigest()


def cell_answer_key(line: ImportLine, problem: LineProblem) -> str:
    """Return a key for a reply about a cell that survives edits to other cells; "" if none."""
    register = BY_CODE[line.register]
    names = sorted(
        {*register.import_hints.identity, register.title, register.day} & line.values.keys()
    )
    if len(names) < MIN_NAMES or (register.day not in names and not problem.text):
        return ""
    text = repr(
        (line.register, [str(line.values[name]) for name in names], problem.text or problem.message)
    )
    digest = hashlib.blake2b(text.encode(), digest_size=8).hexdigest()
    return f"{digest}:{problem.code}:{problem.field}"


def parse_reply(reply: str, line: ImportLine, problem: LineProblem) -> RowDecision:
    """Return the decision that a user's reply expresses, or WAIT."""
    reply = reply.removesuffix(ALWAYS).rstrip(_COMMAS)
    word = remove_spaces(reply).rstrip("。.").lower()
    if not word:
        return WAIT
    if word in SKIP_WORDS:
        return RowDecision(DecisionKind.SKIP)
    if problem.suggestion is not None and word == _suggestion_in_words(line, problem):
        return RowDecision(DecisionKind.TAKE, problem.suggestion)
    if word == "是" and problem.suggestion is False:  # the other value, and no consent
        return RowDecision(DecisionKind.SET, value=True)
    if word == LEFT_EMPTY and problem.code in ABOUT_TOTAL:
        return RowDecision(DecisionKind.TAKE, LEFT_EMPTY)
    if word in KEEP_WORDS:
        return RowDecision(DecisionKind.KEEP)
    if word in ACCEPT_WORDS or word == remove_spaces(str(problem.suggestion)).lower():
        taken = problem.suggestion is not None or problem.code in NO_VALUE
        return RowDecision(DecisionKind.TAKE, problem.suggestion) if taken else WAIT
    if isinstance(offer := problem.suggestion, LineStanding) and (said := _COUNTS.fullmatch(word)):
        uncounted = LineStanding.VOID if offer is LineStanding.CONFIRMED else offer
        return RowDecision(DecisionKind.SET, uncounted if said[1] else LineStanding.CONFIRMED)
    if word in STANDINGS:
        return RowDecision(DecisionKind.SET, STANDINGS[word])
    value = read_value(reply, line, problem)
    return WAIT if value is None else RowDecision(DecisionKind.SET, value)


def _suggestion_in_words(line: ImportLine, problem: LineProblem) -> str:
    words = problem.effect or format_suggestion(line.register, problem.field, problem.suggestion)
    return remove_spaces(words).lower()


_TOTAL_ATTENDED = "attended"


def read_value(reply: str, line: ImportLine, problem: LineProblem) -> Any:
    """Return the clerk's reply parsed like a cell of the asked column; None if unreadable."""
    kind = schemas_by_code()[line.register]
    column = kind.field(problem.field)
    if column is None:
        return None
    if column.kind in (Kind.DATE, Kind.MONTH):
        days = dates.read_text(reply).days
        first = line.values.get(kind.day)
        year = getattr(first, "year", None)
        if not days or (days[0].year or year) is None:
            return None
        return to_date_or_month(days[0], days[0].year or int(year or 0)) or to_calendar_date(
            days[0], 0
        )
    if reply in labels_of(line.register, column.name):
        return reply
    read = cells.cell_parser_for(column)(
        dict(zip(FLAGS.get(column.name, ()), "否是", strict=False)).get(reply, reply)
    )
    return None if read.flaw else read.value


def _replace_name(before: Any, decided: Any) -> Any:
    """Return the decided value; in a list of names, only the name like it is replaced."""
    if not isinstance(decided, Name) or type(before) is not tuple or len(before) < MIN_NAMES:
        return decided
    alike = [name for name in before if isinstance(name, Name) and _are_near(name, decided)]
    return tuple(decided if name is alike[0] else name for name in before) if alike else decided


def _are_near(name: Name, other: Name) -> bool:
    return (
        name.text in other.text
        or other.text in name.text
        or (
            len(name.text) == len(other.text)
            and sum(a != b for a, b in zip(name.text, other.text, strict=True)) == 1
        )
    )


def apply_decision(line: ImportLine, problem: LineProblem, decision: RowDecision) -> None:
    """Change a parsed row's value or status as the clerk decided for one of its questions."""
    if problem.group and decision.way is not DecisionKind.SET:
        if decision.way is DecisionKind.KEEP:
            line.values.take_back(problem.field)
        return  # a guess that is taken already stands in the line
    if (
        decision.way in (DecisionKind.WAIT, DecisionKind.KEEP, DecisionKind.SKIP)
        or problem.code in NO_VALUE
    ):
        return
    if problem.code in KEEP_NAME_CODES and decision.way is DecisionKind.TAKE:
        return  # the name stays what is written
    if isinstance(decision.value, LineStanding):
        line.standing = decision.value
    elif problem.field and problem.kind is ProblemSeverity.DOUBTFUL:
        before = line.values.get(problem.field)
        line.values.set(problem.field, _replace_name(before, decision.value), FROM_ANSWER)
        if problem.field == _TOTAL_ATTENDED:
            _recompute_residents(line, before, decision.value)


def _recompute_residents(line: ImportLine, before: Any, total: Any) -> None:
    """Update the number of residents if it was derived from the corrected total."""
    deputies, residents = (line.values.get(name) for name in ("deputies", "residents"))
    if residents is not None and residents + (deputies or 0) == before and isinstance(total, int):
        line.values.set("residents", total - (deputies or 0), FROM_ANSWER)
