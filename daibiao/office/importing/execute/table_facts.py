"""Let the user choose, for a whole table, values that affect statistics and have no column."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.core.registers.columns import Column, Kind
from daibiao.lib import dates
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.execute.choices import NOT_READ
from daibiao.office.importing.plan.model import TablePlan
from daibiao.office.parsing.formatting import format_suggestion, labels_of
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.years import to_date_or_month
from daibiao.records.catalogue import BY_CODE

_DAY = lazy_re(DAY_IN_CELL)
BY_ROW = "各行不同"
DAY_NOT_USED = "不使用"


@dataclass
class TableFact:
    """A value that the user chooses for all rows of a table, in a drop-down of the preview.

    `choice` is the current value. `name` is a field, or a formatted date found above the table; the
    options for a date are the steps that it could belong to.
    """

    name: str
    label: str
    choice: str
    options: list[str]
    is_preselected: bool

    @property
    def is_set(self) -> bool:
        return self.choice not in (NOT_READ, DAY_NOT_USED)

    def as_text(self) -> str:
        how = "（预选，请核对）" if self.is_preselected and self.is_set else ""
        return f"{self.label}：{self.choice}{how}"


class FactCollector:
    """Collects the rows' values of the fields that a user can set for the whole table."""

    def __init__(self, plan: TablePlan, page: ImportPage) -> None:
        self._plan, self._headings = plan, page.headings
        self._register = register = BY_CODE[page.register or ""]
        is_own = plan.register == register.code and plan.has_columns
        names = register.import_hints.deciding_facts if is_own else ()
        self._columns = [register.column(name) for name in names]
        self._values = defaultdict[str, set[Any]](set)

    def add(self, line: ImportLine) -> None:
        if line.standing is LineStanding.CONFIRMED:
            for column in self._columns:
                self._values[column.field].add(line.values.get(column.field))

    def facts(self, above: Sequence[str], year: int) -> Iterator[TableFact]:
        """Yield the drop-downs of the import preview that set a value for all rows of the table.

        There is one for each settable field that the table has no column for. Each date in `above`,
        the lines over the header, gets one that asks which date field it belongs to.
        """
        steps = [column for column in self._columns if column.kind is Kind.DATE]
        for column in self._columns:
            if column not in steps and column.field not in self._headings:
                yield self._about_field(column)
        for day in _days_in(above, year) if steps else ():
            yield self._about_day(day, steps)

    def _about_field(self, column: Column) -> TableFact:
        code, name = self._register.code, column.field
        texts = {
            NOT_READ if value is None else format_suggestion(code, name, value)
            for value in self._values[name] or [None]
        }
        choice = texts.pop() if len(texts) == 1 else BY_ROW
        options = [*labels_of(code, name).values()]
        if column.kind is Kind.YES_NO:
            options = [format_suggestion(code, name, flag) for flag in (True, False)]
        options = [*dict.fromkeys([*options, choice, NOT_READ])]
        return TableFact(name, column.heading, choice, options, name not in self._plan.constants)

    def _about_day(self, day: dt.date, steps: list[Column]) -> TableFact:
        def is_taken_by(step: Column) -> bool:
            days = {value for value in self._values[step.field] if not is_year_only(value)}
            return days - {None} == {day}

        def is_free(step: Column) -> bool:
            values = self._values[step.field] - {None}
            return step.field not in self._headings or all(map(is_year_only, values))

        rules, constants = self._plan.rules or (), self._plan.constants
        supplied = (s for s in steps if f"title:{s.field}" in rules or s.field in constants)
        taken = next(filter(is_taken_by, supplied), None)
        options = [step.heading for step in steps if step is taken or is_free(step)]
        return TableFact(
            format_day(day),
            f"表上方的{format_day(day)}",
            taken.heading if taken else DAY_NOT_USED,
            [*options, DAY_NOT_USED],
            not (taken and taken.field in constants),
        )


def _days_in(lines: Sequence[str], year: int) -> list[dt.date]:
    texts = (match[0] for line in lines for match in _DAY.finditer(line))
    written = (day for text in texts for day in dates.read_text(text).days)
    days = (to_date_or_month(day, day.year or year) for day in written)
    return [*dict.fromkeys(day for day in days if isinstance(day, dt.date))]
