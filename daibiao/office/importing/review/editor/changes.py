"""The changes that a user can make to how one table is read."""

import re
from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, fields, replace

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.detect.columns import Blocks, complete
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.operators import LABEL_COLUMN, VALUE_COLUMN
from daibiao.office.importing.execute.presets import PRESET_LABELS
from daibiao.office.importing.execute.table_shape import cut_table
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.pipeline import PARSER_ERRORS, SheetReading
from daibiao.office.importing.plan.files import validate
from daibiao.office.importing.plan.model import (
    CROSS,
    REMARK,
    UNWANTED,
    ColumnPlan,
    Layout,
    Operator,
    Override,
    PlanEdit,
    PlanError,
    RegisterChoices,
    ReshapingStep,
    SheetPlan,
    Unit,
)
from daibiao.office.importing.plan.reuse import cell_hashes
from daibiao.office.parsing.schemas import register_schema
from daibiao.records.catalogue import BY_CODE

EMPTY_MEANING = "留空"
MAX_FILLED_ROWS = 2000
_COMBINING_OPERATORS: dict[Kind, Operator] = {
    Kind.TEXT: "merge_columns",
    Kind.NUMBER: "sum_columns",
}
_ROW_SEPARATORS = re.compile(r"[\s、，,；;第行]+")
_ROW_RANGE = re.compile(r"([0-9]{1,7})(?:[-—–~～至到]([0-9]{1,7}))?")


def parse_row_list(text: str) -> list[int]:
    """Return the numbers of a text such as 4-7、9. Raises PlanError."""
    rows: list[int] = []
    for part in filter(None, _ROW_SEPARATORS.split(text)):
        match = _ROW_RANGE.fullmatch(part)
        span = range(int(match[1]), int(match[2] or match[1]) + 1) if match else range(0)
        if not span or len(rows) + len(span) > MAX_FILLED_ROWS:
            raise PlanError("请填原表左边的行号，例如 4-7、9。")
        rows += span
    return rows


@dataclass(frozen=True)
class TableFrame:
    """A table's cell range, header size and orientation; the fields are those of `TablePlan`."""

    layout: Layout
    first_row: int
    last_row: int | None
    first_column: int
    last_column: int | None
    header_size: int


class PlanEditor:
    """Edits a copy of the plan for reading a sheet; `result` validates and returns the copy."""

    def __init__(self, reading: SheetReading, table: int) -> None:
        self._reading = reading
        self.plan = deepcopy(reading.plan)
        self.table = self.plan.tables[table]

    @property
    def is_changed(self) -> bool:
        return self.plan != self._reading.plan

    def result(self) -> SheetPlan:
        """Return the edited plan, after validating it by a trial read. Raises PlanError."""
        if self.plan.tables:
            self.table.edited, self.table.rules = True, None
            validate(self.table)
            # Other cells are only there once the sheet is read again.
            if self.plan.edits == self._reading.plan.edits:
                self._try_out()
        return self.plan

    def _try_out(self) -> None:
        try:
            completed = complete(self._reading.source, self.table)
            for page in execute(self._reading.source, completed):
                next(page.lines, None)
        except PlanError:
            raise
        except PARSER_ERRORS as error:
            raise PlanError("按这样的读法读不出记录，没有修改。请核对范围和各列的栏目。") from error
        validate(completed)
        # The rules are detected when the sheet is next read, with all of its edits and rewrites.
        vars(self.table).update(vars(completed), rules=None)

    def confirm(self) -> None:
        self.table.status, self.table.confirmed, self.table.reason = "read", True, ""

    def skip(self) -> None:
        self.table.status, self.table.reason = "skip", UNWANTED

    def reset(self) -> None:
        """Discard the user's choices for the sheet, so that its tables are detected again."""
        self.plan.tables, self.plan.edits, self.plan.disabled = [], [], []

    def add_table(self) -> None:
        """Add a table on the same range, to be given another range or register."""
        self.table.edited = True
        self.table = replace(
            self.table,
            register=None,
            columns=[],
            steps=[],
            constants={},
            constant_rows={},
            overrides=[],
            presets=None,
            set_aside={},
        )
        self.table.status, self.table.reason = "unknown", "新加的表，请选台账和范围"
        self.plan.tables.append(self.table)

    def set_register(self, register: str) -> None:
        table = self.table
        if register != table.register:
            if not table.has_columns:
                raise PlanError("要换台账，请同时改为“一行一条记录”或“一列一条记录”。")
            if table.register:
                chosen = [c for c in table.columns if c.origin == "user" or c.words]
                for_all = {n: v for n, v in table.constants.items() if n not in table.constant_rows}
                table.set_aside[table.register] = RegisterChoices(chosen, for_all, table.related)
            else:
                self._detect_blocks()
            # Related registers could hand the rows back to the one that was just rejected.
            related = table.register is None and len(self.plan.tables) == 1
            saved = table.set_aside.pop(register, RegisterChoices(related=related))
            table.alternatives = [
                *dict.fromkeys(filter(None, [table.register, *table.alternatives]))
            ]
            table.register, table.presets, table.related = register, None, saved.related
            table.columns, table.constants, table.constant_rows = saved.columns, saved.constants, {}
            table.overrides = []
        self.confirm()

    def _detect_blocks(self) -> None:
        """Find repeated columns, which detection has not looked for under an unknown header."""
        with suppress(PlanError):  # `result` reports an impossible range
            validate(replace(self.table, status="unknown"))
            if len(cut_table(self._reading.source, self.table).parts("beside")) > 1:
                self.set_blocks("beside")

    def choose_alternative(self, register: str, layout: Layout) -> None:
        same = {field.name: getattr(self.table, field.name) for field in fields(TableFrame)}
        self.set_frame(replace(TableFrame(**same), layout=layout))
        self.set_register(register)

    def set_blocks(self, blocks: Blocks) -> None:
        table = self.table
        if blocks != table.blocks:
            table.blocks = blocks
            table.columns = [c for c in table.columns if c.origin == "user" and not c.block]

    def set_frame(self, frame: TableFrame) -> None:
        """Set the table's range and layout, and drop unedited tables that it newly covers."""
        table = self.table
        if all(getattr(table, name) == value for name, value in vars(frame).items()):
            return
        if frame.layout != table.layout:
            table.steps = []
            self.set_blocks("none")
        covered = {other.first_row for other in self.plan.tables if table.covers(other.first_row)}
        vars(table).update(vars(frame))
        table.presets = None
        table.columns = [c for c in table.columns if c.origin == "user" or c.words]
        self.plan.tables = [
            other
            for other in self.plan.tables
            if other is table
            or other.edited
            or other.first_row in covered
            or not table.covers(other.first_row)
        ]
        above = (other.last_row or 0 for other in self.plan.tables)
        table.title_row = max((row for row in above if row < table.first_row), default=0) + 1

    def set_columns(self, uses: Mapping[str, str]) -> None:
        """Set or confirm each column's field, by column name; columns given one field combine."""
        table = self.table
        chosen = {column.name: uses.get(column.name, column.use) for column in table.columns}
        changes = Counter(chosen[c.name] for c in table.columns if chosen[c.name] != c.use)
        table.set_uses(uses)
        for use, count in changes.items():
            if count > 1 and (operator := self._combining_operator(use)):
                self._combine([name for name in chosen if chosen[name] == use], use, operator)
        for column in table.columns:
            column.confirmed = column.confirmed or column.name in uses

    def _combining_operator(self, use: str) -> Operator | None:
        """Return the operator that combines columns into this field; amounts need none."""
        if not self.table.register or self.table.blocks != "none":
            return None
        schema = register_schema(self.table.register)
        if use == schema.day:
            return "unpivot"
        field = schema.field(use)
        return _COMBINING_OPERATORS.get(field.kind) if field else None

    def _combine(self, names: list[str], use: str, operator: Operator) -> None:
        self.add_step(ReshapingStep(operator, names))
        combined = [ColumnPlan(names[0], use)]
        if operator == "unpivot":
            combined = [ColumnPlan(VALUE_COLUMN, use), ColumnPlan(LABEL_COLUMN, REMARK)]
        self.table.columns = [*(c for c in self.table.columns if c.name not in names), *combined]

    def set_unit(self, name: str, unit: Unit) -> None:
        """Set the unit of a column's bare numbers; with "" the heading decides."""
        for column in self._with_repeats(name):
            column.unit = unit

    def _with_repeats(self, name: str) -> list[ColumnPlan]:
        column = self.table.column(name)
        if column is None:
            raise PlanError("这一列已经不在表里，请刷新页面。")
        if column.use == CROSS:
            return [c for c in self.table.columns if c.use == CROSS]
        return [column, *(c for c in self.table.columns if c.repeats(column))]

    def set_words(self, name: str, words: Mapping[str, str | None]) -> None:
        """Set what words of a column mean: "" for nothing, None to leave it to the parser."""
        for column in self._with_repeats(name):
            merged = {**column.words, **words}
            column.words = {word: text for word, text in merged.items() if text is not None}

    def set_constant(self, field: str, text: str, rows: Collection[int] | None = None) -> None:
        """Set a fixed text for a field in `rows`: all rows if empty, the same as before if None.

        Other rows keep their text. An empty text clears the field in all rows.
        """
        if not all(map(self.table.covers, rows or ())):
            raise PlanError("要补填的行不在这张表里，请核对行号。")
        if rows and text and field in self.table.constants:
            self.table.overrides.append(Override(field, text, sorted(rows)))
            return
        if rows and text:
            self.table.constant_rows[field] = sorted(rows)
        elif rows is not None or not text:
            self.table.constant_rows.pop(field, None)
            self.table.overrides = [
                override for override in self.table.overrides if override.field != field
            ]
        constants = self.table.constants | {field: text}
        self.table.constants = {name: value for name, value in constants.items() if value}

    def set_event_kind(self, title: str, name: str) -> None:
        """Set the event kind, one of `KIND_NAMES`, of an activity log's rows with this title."""
        self.table.event_kinds[title] = name

    def set_fact(self, name: str, was: str, choice: str) -> None:
        """Change a choice that applies to the whole table, from `was` to `choice`.

        `name` is a field that has no column, or a date above the table that is assigned to a field.
        """
        table = self.table
        columns = BY_CODE[table.register].columns if table.register else ()
        headed = {column.heading: column.field for column in columns}
        if name in headed.values():
            self.set_constant(name, choice, ())
            return
        if was in headed:  # the name is a day above the table, which leaves that step
            if table.constants.get(headed[was]) == name:
                self.set_constant(headed[was], "", ())
            table.disabled = [*dict.fromkeys([*table.disabled, f"title:{headed[was]}"])]
        if choice in headed:
            self.set_constant(headed[choice], name, ())

    def add_step(self, step: ReshapingStep) -> None:
        self.table.steps.append(step)
        self.table.presets = None
        if step.op in ("unpivot", "pivot"):
            self.set_blocks("none")

    def remove_step(self, at: int) -> None:
        del self.table.steps[at : at + 1]
        self.table.presets = None

    @property
    def switched_on(self) -> set[str]:
        """The names of the enabled reshapings and rules, as `set_switches` takes them."""
        table, plan = self.table, self.plan
        present = {*(table.presets or ()), *(table.rules or ()), *plan.rewrites, "related"}
        return present - {*table.disabled, *plan.disabled, *(() if table.related else ["related"])}

    def set_switches(self, enabled: Collection[str]) -> None:
        """Enable the named reshapings and rules, and disable all others.

        The name "related" lets the table's rows go to other registers too.
        """
        table, plan = self.table, self.plan
        if self.switched_on == {*enabled}:
            return
        names = dict.fromkeys([*(table.presets or ()), *(table.rules or ()), *table.disabled])
        table.presets = [name for name in names if name in PRESET_LABELS]
        table.disabled = [name for name in names if name not in enabled]
        plan.disabled = [name for name in (*plan.rewrites, *plan.disabled) if name not in enabled]
        table.related = "related" in enabled

    def edit(self, edit: PlanEdit) -> None:
        """Replace a cell's text, or set a row to be skipped or read.

        The cell's original text restores it, and the same setting again clears the row's.
        """
        rows = self._reading.original.rows
        if not (0 < edit.row <= len(rows) and 0 < edit.column <= max(map(len, rows))):
            raise PlanError("表里没有这一格。")
        row, is_cell = rows[edit.row - 1], edit.action == "replace"
        same = [
            old
            for old in self.plan.edits
            if old.row == edit.row and (old.action == "replace") is is_cell
            if old.column == edit.column or not is_cell
        ]
        self.plan.edits = [old for old in self.plan.edits if old not in same]
        restores = (
            edit.text == cell_text(row, edit.column - 1)
            if is_cell
            else any(old.action == edit.action for old in same)
        )
        if not restores:
            self.plan.edits.append(replace(edit, anchor=cell_hashes(row)))
