"""Bind numbers whose whole clause matches a line of `clause_patterns.tsv`.

These are the figures whose words mean something else in the general vocabulary: 水利 is a topic of
opinions there, and here a type of project.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from daibiao.core.registers.columns import Column
from daibiao.figures.codes import filter_columns, filtered_code, require_figure
from daibiao.papers.reports.figure_matching.matching.antecedents import sentence_boundary
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.own_words import is_of_town_and_year
from daibiao.text.prose.document import MAX_LOOKBACK
from daibiao.text.prose.lexicon.vocabulary import Names

_LEAD = "(?:^|[，、：])(?:全年|今年|一年来|全[镇乡]|[镇乡]?人大|主席团|共|累计|先后|并|还)*"
_SHORT_LABELS = {"经济": "经济发展", "民生": "群众利益", "稳定": "社会稳定"}
_COLUMN = re.compile(r"\{(\w+)\}")
_REST_OF_CLAUSE = re.compile("[^，、。；！？\n]*")
_EDITOR_MARK = re.compile("【[^】]*】")


@dataclass(frozen=True)
class ClausePattern:
    """`column` is the one that the group `value` of the expression narrows the figure by."""

    code: str
    expression: re.Pattern[str]
    column: Column | None


@cache
def clause_patterns() -> tuple[ClausePattern, ...]:
    lines = Path(__file__).with_suffix(".tsv").read_text("utf-8").splitlines()
    return tuple(_parse(*line.split("\t")) for line in lines if not line.startswith("#"))


def _parse(code: str, pattern: str) -> ClausePattern:
    columns = {column.field: column for column in filter_columns(require_figure(code))}
    field = _COLUMN.search(pattern)
    expression = re.compile(_LEAD + _COLUMN.sub("(?P<value>[^，、：]+?)", pattern) + "$")
    return ClausePattern(code, expression, columns[field[1]] if field else None)


def bind_by_pattern(text: str, binding: Binding, names: Names) -> Binding:
    """Return the binding with the figure of a matching pattern, or unchanged if none matches."""
    slot, claim = binding.slot, binding.claim
    rest = _REST_OF_CLAUSE.match(text, slot.end)
    if claim is None or rest is None:
        return binding
    before = text[
        max(sentence_boundary(text, slot) + 1, slot.start - MAX_LOOKBACK) : slot.start
    ].lstrip()
    words = _EDITOR_MARK.sub("", f"{before}N{slot.unit}{rest[0]}")
    for code, clause in _matches(words, names):
        if is_of_town_and_year(claim, clause):
            understood = replace(
                claim, unknown_words=(), subject=None, content=require_figure(code).name
            )
            return Binding(
                slot=slot, figure=code, confidence=1.0, claim=understood, is_by_pattern=True
            )
    return binding


def _matches(words: str, names: Names) -> Iterator[tuple[str, str]]:
    for pattern in clause_patterns():
        match = pattern.expression.search(words)
        if match is None:
            continue
        if pattern.column is None:
            yield pattern.code, match[0]
        elif value := column_values(pattern.column, names).get(match["value"]):
            yield filtered_code(pattern.code, {pattern.column.field: value}), match[0]


def column_values(column: Column, names: Names) -> dict[str, str]:
    """Map the words by which a text names a value of the column to that value."""
    if column.choices:
        # 其他 in a text means "not named so far", which is wider than the choice 其他.
        values = {str(choice.label): choice.value for choice in column.choices if choice != "other"}
        return values | {
            word: values[label] for word, label in _SHORT_LABELS.items() if label in values
        }
    return {
        alias: named.value
        for alias, meanings in names.items()
        for named in meanings
        if named.kind == column.name_of
    }
