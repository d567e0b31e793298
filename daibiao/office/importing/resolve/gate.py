"""Ask the user about guessed values that affect a statistic, a status or confidentiality."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.import_defaults import Basis
from daibiao.core.registers.rules import LEFT_EMPTY
from daibiao.office.importing.plan.plausible_ranges import plausible_ranges
from daibiao.office.importing.plan.weighty_fields import MEASURED_KINDS, weighty_fields
from daibiao.office.parsing.formatting import format_suggestion, format_yuan
from daibiao.office.parsing.lines import ImportLine, LineProblem, LineStanding, ProblemSeverity
from daibiao.office.parsing.origins import FROM_ANSWER, ValueOrigin
from daibiao.office.parsing.outcomes import find_state_evidence
from daibiao.records.catalogue import BY_CODE
from daibiao.records.matters.models.suggestions import Fate

PART_OF_CELL = "part_of_cell"
ASSUMED = "assumed"
OUT_OF_RANGE = "out_of_range"
UNFINISHED = "未完工"
EMPTY_EFFECTS = (LEFT_EMPTY, UNFINISHED)
_COMPLETE = 100  # per cent
_FATE = "fate"
_PROGRESS = "progress"
_PROGRESS_EFFECTS = {None: UNFINISHED, 100: "已完工"}
_NOTICES = ("usual", "read_as", "shared")  # a question about the field says the same


def ask_about_guesses(line: ImportLine, headings: Mapping[str, str]) -> None:
    """Add a question for each guessed value that affects a statistic, a status or secrecy.

    A value is guessed if it is assumed or read from part of a cell. `headings` are the table's
    column headings, by field.
    """
    if line.standing is not LineStanding.CONFIRMED:
        return
    asked = {
        problem.field for problem in line.problems if problem.kind is not ProblemSeverity.REPAIRED
    }
    for name, origin in line.values.guesses():
        if name in asked or name not in weighty_fields(line.register):
            continue
        if name == _FATE and line.values.get(name) == Fate.ACCEPTED:
            continue  # so is every paper of which nothing else is said
        line.problems = [p for p in line.problems if p.field != name or p.code not in _NOTICES]
        heading = "".join(headings.get(name, "").split())
        line.problems.append(_question(line, name, origin, heading))


def ask_about_sizes(line: ImportLine) -> None:
    """Add a question for each amount, head count or percentage that is out of range."""
    if line.standing is not LineStanding.CONFIRMED:
        return
    progress = line.values.get(_PROGRESS)
    if progress is not None and progress > _COMPLETE and _is_unasked(line, _PROGRESS):
        message = f"“工程进度”读作{progress}%，超过了百分之百，建议按100%登记。"
        line.doubt(OUT_OF_RANGE, message, field=_PROGRESS, suggestion=_COMPLETE)
    for name, (_, most) in plausible_ranges(line.register).items():
        value = line.values.get(name)
        if (
            isinstance(value, int | Decimal)
            and abs(Decimal(value)) > most
            and _is_unasked(line, name)
        ):
            column = BY_CODE[line.register].column(name)
            size = format_yuan(value) if column.kind is Kind.MONEY else f"{value}人"
            message = f"“{column.heading}”读作{size}，对乡镇来说过大，请核对。"
            line.doubt(OUT_OF_RANGE, message, field=name)


def _is_unasked(line: ImportLine, name: str) -> bool:
    asked = (p.field for p in line.problems if p.kind is not ProblemSeverity.REPAIRED)
    return name not in asked and line.values.origin(name) is not FROM_ANSWER


def describe_effect(code: str, name: str, value: Any) -> str:
    """Return the button label for giving a field this value, such as 已完工 or 留空."""
    if name == _PROGRESS:
        return _PROGRESS_EFFECTS.get(value) or f"{value}%"
    return LEFT_EMPTY if value is None else format_suggestion(code, name, value)


def _question(line: ImportLine, name: str, origin: ValueOrigin, heading: str) -> LineProblem:
    value, column = line.values.get(name), BY_CODE[line.register].column(name)
    effect = describe_effect(line.register, name, value)
    evidence = origin.evidence
    problem = LineProblem(
        ProblemSeverity.DOUBTFUL, ASSUMED, f"{origin.words}。", name, line.cell(name)
    )
    problem.group, problem.text = origin.words, origin.words
    if origin.basis is Basis.PART:
        evidence = evidence or find_state_evidence(line, name, value, origin.words)
        problem.code, problem.written = PART_OF_CELL, origin.words
        problem.message = f"“{heading or column.heading}”：“{origin.words}” → {effect}"
        is_state = column.kind not in MEASURED_KINDS or value is None or name == _PROGRESS
        problem.group = f"{heading or column.heading}：{effect if is_state else ''}"
    # Rows with and without evidence are asked apart, so that one press accepts the former.
    problem.group += "+" if evidence else "-"
    problem.suggestion = effect if value is None or name == _PROGRESS else value
    problem.effect, problem.evidence = effect, evidence or None
    if name == _PROGRESS:
        problem.choices = tuple(_PROGRESS_EFFECTS.values())
    elif column.kind is Kind.YES_NO:
        problem.choices = (describe_effect(line.register, name, not value),)
    return problem
