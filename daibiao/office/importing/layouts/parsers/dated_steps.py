"""Read the date of a handling step from a status column, when the step has no date column."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import DAY_OR_MONTH_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.parsing.date_cells import TICKED, DateCellReader
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.undated_steps import mark_step_done
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import is_qualified

_DESCRIBES_STEP = re.compile(r"(.{2,4})(?:情况|结果)")
_DATE_SUFFIX = re.compile(r"(?:日期|时间)$")
_DAY = lazy_re(f"于?({DAY_OR_MONTH_IN_CELL})")
_CLAUSES = re.compile(r"[，,；;。]")
_FILLER = re.compile(r"已经?|[（）()：:]|了$")
_STILL_TO_COME = re.compile(r"[拟未没待将]|要求|计划|准备|预计|定于|正在|^[限须应]|^[之以]?前|中$")


class DatedStepRule:
    """Fills handling steps that have no date column from text such as 4月2日已答复.

    `states` are the unmapped status columns.
    """

    def __init__(
        self, match: RegisterMatch, states: Sequence[ColumnHeading], days: DateCellReader
    ) -> None:
        self.days = days
        steps = [
            field
            for field in match.kind.step_days
            if not is_due(field.heading)
            if field.name not in (match.kind.day, *match.columns)
        ]
        self.targets = [
            (heading, step)
            for heading in ([] if match.matrix else match.rest)
            for step in steps
            if heading in states or describes_step(heading, step)
        ]

    @property
    def headings(self) -> list[ColumnHeading]:
        return [heading for heading, step in self.targets if describes_step(heading, step)]

    @property
    def applies(self) -> bool:
        return bool(self.targets)

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Set each still empty step date from the row's text; amid other words it is unsure."""
        for heading, step in self.targets:
            raw = cell_at(row, heading.column)
            known = (*line.values, *line.facts.get(TICKED, ()), *(flaw.field for flaw in flaws))
            if isinstance(raw, str) and raw and step.name not in known:
                self._read_step(line, step, remove_spaces(raw), flaws)

    def _read_step(
        self, line: ImportLine, step: ImportField, text: str, flaws: list[ValueFlaw]
    ) -> None:
        names = _names_of(step)
        for clause in _CLAUSES.split(text):
            day, undated = _DAY.search(clause), _DAY.sub("", clause)
            words = _FILLER.sub("", undated)
            is_done = (day or "已" in clause) and not _STILL_TO_COME.search(undated)
            if not is_done or not any(name in words for name in names):
                continue
            is_whole = words in names and not is_qualified(text)
            origin = WHOLE_CELL if is_whole else part_of(text)
            day = day or _DAY.fullmatch(_CLAUSES.split(text)[0])  # 4月2日，已答复
            if day is None:
                mark_step_done(line, step.name, self.days.guide.year, origin)
            elif flaw := self.days.read(line, step, day[1], {}):
                flaws.append(flaw)
            elif step.name in line.values:
                value = line.values[step.name]
                line.values.remove(step.name)  # taking a guess back must leave the step empty
                line.values.set(step.name, value, origin)
            return


def _names_of(step: ImportField) -> set[str]:
    """Return the words that name a handling step, given the step's date field."""
    names = {_DATE_SUFFIX.sub("", word) for word in step.words}
    return {name for name in names if len(name) > 1}


def describes_step(heading: ColumnHeading, step: ImportField) -> bool:
    about = _DESCRIBES_STEP.fullmatch(heading.spellings[-1])
    return about is not None and f"{about[1]}时间" in step.words
