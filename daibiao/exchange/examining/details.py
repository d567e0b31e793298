"""Lets a line be written despite an unknown word in a merely descriptive column.

When all suggestions are accepted, the field stays empty and the word goes into the remark.
"""

from __future__ import annotations

from dataclasses import replace

from daibiao.catalogue import BY_CODE
from daibiao.reading.lines import Line, Problem, Severity
from daibiao.registers.columns import Kind

# these say whether and how a line counts: without them it would be counted wrongly
DECISIVE_FIELDS = frozenset(
    {"state", "outcome", "result", "result_class", "fate", "presence", "decision"}
)


def is_a_detail(line: Line, problem: Problem) -> bool:
    """Whether a doubtful cell may stay empty, for its line counts without it: 意见类别：市容."""
    if problem.kind is not Severity.DOUBTFUL:
        return False
    register = BY_CODE[line.register]
    column = next((column for column in register.columns if column.field == problem.field), None)
    if column is not None and column.read_only:
        return True  # a formula's 人数, which the program counts itself
    if problem.code == "not_a_number":  # 满意：举手
        return (
            column is not None
            and column.import_hints.ignore_if_unreadable
            and problem.suggestion is None
        )
    if problem.code != "unknown_word":
        return False
    if column is None or column.kind is not Kind.CHOICE or column.required:
        return False
    return column.field not in DECISIVE_FIELDS


def move_to_remark(line: Line, problem: Problem) -> Problem:
    """Move the cell's text to the line's remark and return the problem as repaired."""
    heading = BY_CODE[line.register].column(problem.field).heading
    text = problem.text or problem.written
    line.unmapped_cells += (f"{heading}：{text}",)
    why = "不是数字" if problem.code == "not_a_number" else "认不出是哪一种"
    message = f"“{heading}”写的是“{text}”，{why}，这一栏先空着，原文留在备注里。"
    return replace(problem, kind=Severity.REPAIRED, message=message)
