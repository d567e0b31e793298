"""The changes that a user can make to the plan of one table."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from copy import deepcopy
from dataclasses import dataclass, fields, replace

from daibiao.exchange.detect.columns import Blocks, complete
from daibiao.exchange.execute.choices import cell_text
from daibiao.exchange.execute.presets import PRESET_LABELS
from daibiao.exchange.execute.tables import execute
from daibiao.exchange.pipeline import PARSER_ERRORS, SheetReading
from daibiao.exchange.plan.files import validate
from daibiao.exchange.plan.model import (
    EXTRA,
    UNWANTED,
    USES,
    Edit,
    Layout,
    PlanError,
    RegisterChoices,
    SheetPlan,
    Step,
)
from daibiao.exchange.plan.reuse import cell_hashes


@dataclass(frozen=True)
class Frame:
    """Where a table lies and which way it runs; the fields are those of `TablePlan`."""

    layout: Layout
    first_row: int
    last_row: int | None
    first_column: int
    last_column: int | None
    header_size: int


class PlanEditor:
    """Changes a copy of a sheet's plan. `result` validates and returns it."""

    def __init__(self, reading: SheetReading, table: int) -> None:
        self._reading = reading
        self.plan = deepcopy(reading.plan)
        self.table = self.plan.tables[table]

    def result(self) -> SheetPlan:
        """Raises PlanError."""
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
        """Drop every choice on the sheet, so that it is detected again."""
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
            presets=None,
            set_aside={},
        )
        self.table.status, self.table.reason = "unknown", "新加的表，请选台账和范围"
        self.plan.tables.append(self.table)

    def set_register(self, register: str) -> None:
        table = self.table
        if register != table.register:
            if not table.has_columns:
                raise PlanError("要换台账，请同时把排法改为“一行一条记录”或“一列一条记录”。")
            if table.register:
                chosen = [c for c in table.columns if c.origin == "user" or c.words]
                table.set_aside[table.register] = RegisterChoices(
                    chosen, table.constants, table.related
                )
            # Related registers could hand the rows back to the one that was just rejected.
            related = table.register is None and len(self.plan.tables) == 1
            saved = table.set_aside.pop(register, RegisterChoices(related=related))
            table.alternatives = [
                *dict.fromkeys(filter(None, [table.register, *table.alternatives]))
            ]
            table.register, table.presets, table.related = register, None, saved.related
            table.columns, table.constants = saved.columns, saved.constants
        self.confirm()

    def choose_alternative(self, register: str, layout: Layout) -> None:
        same = {field.name: getattr(self.table, field.name) for field in fields(Frame)}
        self.set_frame(replace(Frame(**same), layout=layout))
        self.set_register(register)

    def set_blocks(self, blocks: Blocks) -> None:
        table = self.table
        if blocks != table.blocks:
            table.blocks = blocks
            table.columns = [c for c in table.columns if c.origin == "user" and not c.block]

    def set_frame(self, frame: Frame) -> None:
        """Move the table. Tables that nobody edited give way where it now covers them."""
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
        """Set or confirm uses by column name. A field moves from the column that held it."""
        columns = self.table.columns
        changed = [c for c in columns if uses.get(c.name, c.use) != c.use]
        new = {c.name: uses[first.name] for first in changed for c in columns if c.repeats(first)}
        new |= {column.name: uses[column.name] for column in changed}
        taken = {(new[c.name], c.block) for c in columns if new.get(c.name, EXTRA) not in USES}
        for column in columns:
            column.confirmed = column.confirmed or column.name in uses
            if column.name in new:
                column.use, column.origin, column.words = new[column.name], "user", {}
            elif (column.use, column.block) in taken:
                column.use, column.origin, column.words = EXTRA, "user", {}

    def set_words(self, name: str, words: Mapping[str, str | None]) -> None:
        """Set what words of a column mean: "" for nothing, None to leave it to the parser."""
        column = self.table.column(name)
        if column is None:
            raise PlanError("这一列已经不在表里，请刷新页面。")
        for one in (column, *(c for c in self.table.columns if c.repeats(column))):
            merged = {**one.words, **words}
            one.words = {word: text for word, text in merged.items() if text is not None}

    def set_constant(self, field: str, text: str) -> None:
        constants = self.table.constants | {field: text}
        self.table.constants = {name: value for name, value in constants.items() if value}

    def add_step(self, step: Step) -> None:
        self.table.steps.append(step)
        self.table.presets = None
        if step.op in ("unpivot", "pivot"):
            self.set_blocks("none")

    def remove_step(self, at: int) -> None:
        del self.table.steps[at : at + 1]
        self.table.presets = None

    def set_switches(self, enabled: Collection[str]) -> None:
        """Keep the named presets, rules and rewrites, and "related"; switch the others off."""
        table, plan = self.table, self.plan
        names = dict.fromkeys([*(table.presets or ()), *(table.rules or ()), *table.disabled])
        table.presets = [name for name in names if name in PRESET_LABELS]
        table.disabled = [name for name in names if name not in enabled]
        plan.disabled = [name for name in (*plan.rewrites, *plan.disabled) if name not in enabled]
        table.related = "related" in enabled

    def edit(self, edit: Edit) -> None:
        """Replace a cell (its original text restores it), or mark a row (again to unmark it)."""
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
