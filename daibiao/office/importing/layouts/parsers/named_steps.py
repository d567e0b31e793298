"""Read from status words which handling steps of a matter are done."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.columns.step_columns import find_named_step
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.date_cells import TICKED
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import part_of
from daibiao.office.parsing.undated_steps import (
    AWAITS_LATER_STEP,
    DENIED_STEPS,
    NAMED_STAGE,
    STATES_ITS_STAGE,
    step_named,
)
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.records.catalogue import BY_CODE

_SETTLED_BY_STEP = ("says_nothing", "unreadable_date")
_CLASS = "result_class"
_CLASS_LETTER = re.compile("[A-D]")
_SOLVED = "已解决"
_DONE = ("已办结", "办结", "已完成", "完成", "已办好")  # beside classes, these name none
_DENIAL = re.compile("^(?:[尚暂还]?[未没]有?|[否待×])")


class NamedSteps:
    """Marks the handling step that a status word (在办, 已答复) names as done.

    `states` are the unmapped status columns.
    """

    def __init__(
        self, match: RegisterMatch, states: Sequence[ColumnHeading], body: TableBody
    ) -> None:
        register = BY_CODE[match.kind.code]
        self.steps, self.state = register.import_hints.steps, register.state
        self.fields: dict[int, str] = {}  # by column
        if self.steps:
            names = (self.state, *(step.field for step in self.steps))
            asked = (
                (heading.column, find_named_step(match.kind, heading)) for heading in match.rest
            )
            self.fields = {heading.column: "" for heading in states}
            self.fields |= {column: step.name for column, step in asked if step}
            self.fields |= {match.columns[name]: name for name in names if name in match.columns}
        column = match.columns.get(_CLASS, -1)
        words = {*map(str, body.column(column))} if column >= 0 else set()
        is_informal = _SOLVED in words and not any(map(_CLASS_LETTER.search, words))
        self._informal_column = column if is_informal else None

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        for column, field in self.fields.items():
            word = row[column] if column < len(row) else ""
            if not word or not isinstance(word, str):
                continue
            if field in {"", self.steps[-1].field}:
                line.facts[STATES_ITS_STAGE] = True
            if step := step_named(line.register, word.strip()):
                flaws[:] = [f for f in flaws if f.field != field or f.code not in _SETTLED_BY_STEP]
                self._tick(line, step, field, flaws)
                if field in {"", self.state}:
                    line.facts |= {STATES_ITS_STAGE: True, NAMED_STAGE: step}
            elif _DENIAL.match(word):
                line.facts[DENIED_STEPS] = (*line.facts.get(DENIED_STEPS, ()), field)
                denied = step_named(line.register, _DENIAL.sub("已", word.strip())) or field
                if denied in self.steps[0].implied_by:
                    line.facts[AWAITS_LATER_STEP] = True
            if column == self._informal_column and word in _DONE and _CLASS not in line.values:
                flaws[:] = [flaw for flaw in flaws if flaw.field != _CLASS]
                line.values.set(_CLASS, "A", part_of(word, f"这一列不分类，另有写“{_SOLVED}”的"))

    def _tick(self, line: ImportLine, step: str, field: str, flaws: list[ValueFlaw]) -> None:
        ticked = list(line.facts.get(TICKED, ()))
        if step == self.steps[0].field:
            # A matter that has only been handed over has no tick for its reply, and no class.
            ticked = [name for name in ticked if name != field]
            done = (*line.values, *ticked)
            if any(field in later.implied_by and later.field not in done for later in self.steps):
                line.values.remove(field)
        if step not in (*line.values, *ticked, *(flaw.field for flaw in flaws)):
            ticked.append(step)
        line.facts[TICKED] = tuple(ticked)
