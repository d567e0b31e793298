"""Check the numbers of a line that must add up, and suggest a correction."""

from __future__ import annotations

from typing import Any

from daibiao.reading.lines import Line
from daibiao.reading.only_number import ONLY_FIX_REASON, find_only_fix
from daibiao.reading.witness import Evidence
from daibiao.registers.rules import Proposed, Sum


def check_sums(line: Line, sums: list[Sum], evidence: Evidence) -> None:
    """Ask about each sum that does not hold, unless one of its numbers is asked about already."""
    doubted = {problem.field for problem in line.problems}
    row = Proposed(line.values)
    for rule in sums:
        if doubted.isdisjoint(rule.fields) and not rule.holds(row):
            answer, source = _find_correction(line, rule, sums, evidence)
            line.doubt(
                rule.code,
                rule.words(row),
                field=rule.fields[0],
                suggestion=answer,
                evidence=source or None,
            )


def _find_correction(line: Line, rule: Sum, sums: list[Sum], evidence: Evidence) -> tuple[Any, str]:
    for remark, source in evidence.on(rule.fields[0]):
        if remark.number is not None:
            return remark.number, f"{source}：{remark.text}"
    only = find_only_fix(rule, line.values, sums)
    return (only, ONLY_FIX_REASON) if only is not None else (None, "")
