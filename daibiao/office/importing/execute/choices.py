"""Apply a user's choices in reading a table: ignored columns, word meanings, fixed values."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.date_ranges import YearOnly
from daibiao.office.importing.execute.money_columns import rewrite_amounts
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables.region import TableRegion
from daibiao.office.importing.layouts.tables.title_dates import parse_date_text
from daibiao.office.importing.plan.model import (
    IGNORE,
    REMARK,
    USES,
    ColumnPlan,
    PlanError,
    TablePlan,
)
from daibiao.office.parsing.cells import as_text, cell_parser_for
from daibiao.office.parsing.formatting import FLAGS, labels_of
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.schemas import SEQ, register_schema
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.undated_steps import step_named

_YEARS = range(1900, 2100)
_DONE = "已办"
DONE_UNDATED = "已办，日期不详"
UNFINISHED = "未完工"
NOT_READ = "不填"


def parse_value(register: str, name: str, text: str, year: int) -> Any:
    """Return the value that a user's text gives a field; None for no text. Raises PlanError."""
    field = register_schema(register).field(name)
    if field is None or text in ("", NOT_READ) or (name, text) == ("progress", UNFINISHED):
        return None
    codes = [code for code, label in labels_of(register, name).items() if text in (code, label)]
    if field.kind is Kind.YES_NO and text in (flags := FLAGS.get(name, ("否", "是"))):
        return bool(flags.index(text))
    if codes:
        return tuple(codes) if field.kind is Kind.CHOICES else codes[0]
    if field.kind is Kind.DATE and text in (DONE_UNDATED, _DONE):
        return YearOnly.of(year)
    if field.kind in (Kind.DATE, Kind.MONTH):
        value = parse_date_text(text, year) or _parse_year(text, field.kind)
    else:
        reading = cell_parser_for(field)(text)
        value = None if reading.flaw else reading.value
    if value is None and not (field.kind is Kind.CHOICE and step_named(register, text)):
        accepted = "、".join(labels_of(register, name).values())
        if field.kind in (Kind.DATE, Kind.MONTH):
            accepted = f"{year}年、{year}年3月或{year}年3月6日这样的时间"
        advice = f"请填写{accepted}" if accepted else "请改正"
        raise PlanError(f"“{text}”不能填入“{field.heading}”，{advice}。")
    return value


def _parse_year(text: str, kind: Kind) -> YearOnly | str | None:
    digits = text.strip().removesuffix("度").removesuffix("年")
    if not (digits.isdecimal() and int(digits) in _YEARS):
        return None
    return YearOnly.of(int(digits)) if kind is Kind.DATE else digits


def cell_text(row: Sequence[Any], column: int) -> str:
    return as_text(row[column]) if column < len(row) and row[column] is not None else ""


class PlanChoices:
    """Applies a user's choices in a plan: skipped columns, word meanings and fixed values.

    Raises PlanError for a value that its field cannot take.
    """

    def __init__(self, plan: TablePlan, table: ShapedTable, year: int) -> None:
        self._table, self._plan, register = table, plan, plan.register or ""
        given = {
            n: parse_value(register, n, text, year) for n, text in plan.constants.items() if text
        }
        self.constants = {n: value for n, value in given.items() if n not in plan.constant_rows}
        self._by_row = defaultdict[int, dict[str, Any]](dict)
        for name in given.keys() & plan.constant_rows:
            for row in plan.constant_rows[name]:
                self._by_row[row][name] = given[name]
        for override in plan.overrides:
            value = parse_value(register, override.field, override.text, year)
            for row in override.rows:
                self._by_row[row][override.field] = value
        self._columns: dict[int, ColumnPlan] = {}
        for name, heading in table.columns(plan.blocks).items():
            column = plan.column(name)
            if column and (column.words or _is_withheld(column)):
                self._columns[heading.column] = column
        self._meanings = {
            at: {word: parse_value(register, c.use, text, year) for word, text in c.words.items()}
            for at, c in self._columns.items()
            if c.use not in USES
        }

    def __bool__(self) -> bool:
        return bool(self._columns or self.constants or self._by_row)

    def rewrite_cells(self) -> TableRegion:
        """Return the table with the user's word and amount choices applied to its cells.

        Ignored and remark-only columns are blanked, so that no parser reads them.
        """
        place = self._replace_words()
        return rewrite_amounts(place, self._plan, self._table.columns(self._plan.blocks))

    def _replace_words(self) -> TableRegion:
        place = self._table.place
        if not self._columns:
            return place
        rows, body = list(place.sheet.rows), TableBody(place.sheet, place.header, place.end)
        for at, original in body.data():
            rows[at] = row = [*original, *[""] * (max(self._columns) + 1 - len(original))]
            for index, column in self._columns.items():
                word = cell_text(row, index)
                row[index] = "" if _is_withheld(column) else column.words.get(word, row[index])
        return replace(place, sheet=replace(place.sheet, rows=rows))

    def withheld_remarks(self, line: ImportLine) -> dict[str, str]:
        """Return the row's cells in remark-only columns, by heading; no parser sees these."""
        row = self._table.place.sheet.rows[line.row - 1]
        remarks = ((at, column) for at, column in self._columns.items() if column.use == REMARK)
        return {column.name: word for at, column in remarks if (word := cell_text(row, at))}

    def keep_remarks(self, line: ImportLine, _columns: dict[str, int]) -> None:
        """Append the row's remark-only cells to the line's unmapped cells.

        Replaces `enforce` for a row that moves to another register.
        """
        line.unmapped_cells += tuple(map("：".join, self.withheld_remarks(line).items()))

    def enforce(self, apart: Collection[int], line: ImportLine, columns: dict[str, int]) -> None:
        """Overwrite a parsed record's values with the user's, and drop their problems.

        `apart` holds the columns of the table's other repeated blocks.
        """
        row = self._table.place.sheet.rows[line.row - 1]
        values = {
            name: value
            for name, value in self.constants.items()
            if name not in columns or not cell_text(row, columns[name])
        }
        for at, column in self._columns.items():
            word = cell_text(row, at)
            if column.use == REMARK and word and at not in apart:
                line.unmapped_cells += (f"{column.name}：{word}",)
            elif columns.get(column.use) == at and word in self._meanings[at]:
                values[column.use] = self._meanings[at][word]
        values |= self._by_row.get(self._table.origin(line.row), {})
        line.values.set_all(values, FROM_ANSWER)
        line.problems = [problem for problem in line.problems if problem.field not in values]


def _is_withheld(column: ColumnPlan) -> bool:
    """Whether a column is hidden from the parsers: it is ignored or remark-only.

    An ignored serial number stays visible, because it tells records from totals.
    """
    return column.use == REMARK or (column.use == IGNORE and plain(column.name) not in SEQ)
