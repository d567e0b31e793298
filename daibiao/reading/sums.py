"""Check the numbers of a line that must add up, and suggest a correction."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from daibiao.reading.evidence import Evidence
from daibiao.reading.lines import Line
from daibiao.registers.rules import ProposedValues, Sum

ONLY_FIX_REASON = "只有改这个数，各项才都对得上"


def find_only_fix(rule: Sum, values: dict[str, Any], sums: Iterable[Sum]) -> int | None:
    """Return the value for the rule's first field if only that fixes every sum, else None.

    With 52 of 52 ballots returned, 52 valid and 1 void, the void count must be 0.
    """
    names = (rule.total, *rule.parts)
    if not rule.exactly or not all(isinstance(values.get(name), int) for name in names):
        return None
    fixes = {name: _implied_value(rule, values, name) for name in names}
    possible = [
        name
        for name, value in fixes.items()
        if value >= 0 and all(_is_satisfied(one, values | {name: value}) for one in sums)
    ]
    return fixes[rule.fields[0]] if possible == [rule.fields[0]] else None


def _implied_value(rule: Sum, values: dict[str, Any], name: str) -> int:
    """Return the number that this field would have, if the others are right."""
    parts = sum(values[part] for part in rule.parts)
    return int(parts if name == rule.total else values[rule.total] - parts + values[name])


def _is_satisfied(rule: Sum, values: dict[str, Any]) -> bool:
    most, total = values.get(rule.at_most), values.get(rule.total)
    is_within = most is None or total is None or total <= most
    return is_within and rule.holds(ProposedValues(values))


def check_sums(line: Line, sums: list[Sum], evidence: Evidence) -> None:
    """Ask about each sum that does not hold, unless one of its numbers is asked about already."""
    doubted = {problem.field for problem in line.problems}
    row = ProposedValues(line.values)
    for rule in sums:
        if doubted.isdisjoint(rule.fields) and not rule.holds(row):
            answer, source = _find_correction(line, rule, sums, evidence)
            line.doubt(
                rule.code,
                rule.describe(row),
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
