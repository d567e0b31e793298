"""Numbers of one line that must add up, and which of them was meant where they do not."""

from __future__ import annotations

from typing import Any

from daibiao.reading.lines import Line
from daibiao.reading.only_number import WHY, only_number
from daibiao.reading.witness import Evidence
from daibiao.registers.rules import Proposed, Sum


def check_sums(line: Line, sums: list[Sum], evidence: Evidence) -> None:
    """Ask about each sum that does not hold, unless one of its numbers is asked about already."""
    doubted = {problem.field for problem in line.problems}
    row = Proposed(line.values)
    for rule in sums:
        if doubted.isdisjoint(rule.fields) and not rule.holds(row):
            answer, source = _corrected(line, rule, sums, evidence)
            line.doubt(
                rule.code,
                rule.words(row),
                field=rule.fields[0],
                suggestion=answer,
                evidence=source or None,
            )


def _corrected(line: Line, rule: Sum, sums: list[Sum], evidence: Evidence) -> tuple[Any, str]:
    for words, where in evidence.on(rule.fields[0]):
        if words.number is not None:
            return words.number, f"{where}：{words.text}"
    only = only_number(rule, line.values, sums)
    return (only, WHY) if only is not None else (None, "")
