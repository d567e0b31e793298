"""Validate the plans for reading sheets, and convert them to and from JSON."""

import json
from collections.abc import Iterable
from dataclasses import asdict
from functools import cache
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter, ValidationError

from daibiao.lib.sheets.detection import MAX_COLUMNS
from daibiao.office.importing.layouts.columns.rules import RULE_LABELS
from daibiao.office.importing.layouts.parsers.event_rows import KIND_NAMES
from daibiao.office.importing.plan.model import (
    CROSS,
    USES,
    ColumnPlan,
    PlanError,
    PlanFile,
    SheetPlan,
    TablePlan,
)
from daibiao.office.importing.plan.old_names import REMOVED_RULES
from daibiao.office.importing.plan.weighty_fields import takes_several_columns
from daibiao.office.parsing.schemas import register_schema
from daibiao.records.catalogue import BY_CODE

MAX_HEADER_SIZE = 5


@cache
def _adapter() -> TypeAdapter[PlanFile]:
    return TypeAdapter(PlanFile)


def dump_plans(plans: Iterable[SheetPlan]) -> list[dict[str, Any]]:
    return [asdict(plan) for plan in plans]


def load_plans(stored: Iterable[dict[str, Any]]) -> list[SheetPlan]:
    """Return the reading plans that `dump_plans` stored.

    A plan whose encryption key is missing is left out.
    """
    sheets = [plan for plan in stored if plan]
    plans = _adapter().validate_python({"version": 1, "sheets": sheets}).sheets if sheets else []
    for raw, plan in zip(sheets, plans, strict=True):
        # Before guesses were asked about, a user who kept a plan had accepted its columns.
        if not any("continues" in table for table in raw.get("tables", ())):
            _confirm_columns(plan)
    return plans


def _confirm_columns(plan: SheetPlan) -> None:
    for table in plan.tables:
        for column in (*table.columns, *(c for feed in table.feeds for c in feed.columns)):
            column.confirmed = True


def write_plan_file(plans: Iterable[SheetPlan], path: Path) -> None:
    """Write the import plans to a JSON file. Raises PlanError."""
    text = json.dumps({"version": 1, "sheets": dump_plans(plans)}, ensure_ascii=False, indent=1)
    try:
        path.write_text(text, encoding="utf-8")
    except OSError as error:
        raise PlanError(f"写不了 {path}，请换一个位置保存读法。") from error


def read_plan_file(path: Path) -> list[SheetPlan]:
    """Return a JSON file's import plans, marked as confirmed by the user. Raises PlanError."""
    try:
        plans = _adapter().validate_json(path.read_text("utf-8-sig")).sheets
    except (OSError, UnicodeError) as error:
        raise PlanError(f"打不开读法文件 {path}，请核对路径和编码（UTF-8）。") from error
    except ValidationError as error:
        where = ".".join(map(str, error.errors()[0]["loc"])) or "JSON 格式"
        raise PlanError(
            f"读法文件 {path.name} 的 {where} 有误，请对照 --save-plan 的输出修改。"
        ) from error
    for table in (table for plan in plans for table in plan.tables):
        if table.register and table.status == "unknown":
            table.status = "read"
        table.edited = table.edited or table.status == "read"
        validate(table)
    for plan in plans:
        _confirm_columns(plan)
    return plans


def validate(plan: TablePlan) -> None:
    """Raise PlanError for an impossible range, an unknown register or a field used twice."""
    rows = 1 <= plan.title_row <= plan.first_row <= (plan.last_row or plan.first_row)
    columns = 1 <= plan.first_column <= (plan.last_column or plan.first_column) <= MAX_COLUMNS
    if not (rows and columns and 0 <= plan.header_size <= MAX_HEADER_SIZE):
        raise PlanError(f"范围有误：起点不能在终点之后，表头最多 {MAX_HEADER_SIZE} 行。")
    if plan.status != "read":
        return
    filled = [*plan.constants, *(override.field for override in plan.overrides)]
    _validate_columns(plan.register or "", plan.columns, filled)
    for name in {*plan.event_kinds.values()}.difference(KIND_NAMES):
        raise PlanError(f"没有“{name}”这类活动，可以写：{'、'.join(KIND_NAMES)}。")
    if plan.rules is not None:
        for feed in plan.feeds:
            _validate_columns(feed.register, feed.columns)
    for rule in plan.rules or ():
        if rule.partition(":")[0] not in {*RULE_LABELS, *REMOVED_RULES}:
            raise PlanError(f"没有“{rule}”这条规则，请对照 --save-plan 的输出修改。")


def _validate_columns(
    register: str, columns: list[ColumnPlan], constants: Iterable[str] = ()
) -> None:
    if register not in BY_CODE:
        raise PlanError("请先选这张表是哪一本台账。")
    kind = register_schema(register)
    if any(c.use == CROSS for c in columns) and not BY_CODE[register].import_hints.matrix_field:
        raise PlanError(f"{kind.name}不能按每格一条记录读，请改用“多列转成多行”。")
    used = [(column.use, column.block) for column in columns if column.use not in USES]
    for name, block in (*used, *((name, 0) for name in constants)):
        if (field := kind.field(name)) is None:
            raise PlanError(f"{kind.name}没有“{name}”这一栏，请改正读法。")
        if used.count((name, block)) > 1 and not takes_several_columns(register, name):
            raise PlanError(f"“{field.heading}”选了两列，只能是一列。")
