"""The built-in reshapings of unusual table layouts, which a reading plan enables by name."""

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.presets.amounts import (
    rename_totals_by_unit,
    split_by_direction,
    split_by_sign,
)
from daibiao.office.importing.layouts.presets.answer_columns import join_answers
from daibiao.office.importing.layouts.presets.attendance import (
    join_presence,
    resolve_attendee_names,
)
from daibiao.office.importing.layouts.presets.coded_cells import (
    add_colour_columns,
    expand_letter_codes,
)
from daibiao.office.importing.layouts.presets.combined_columns import (
    split_combined_columns,
    split_kind_prefix,
)
from daibiao.office.importing.layouts.presets.dates import (
    add_years,
    extract_meeting_date,
    join_days,
)
from daibiao.office.importing.layouts.presets.equipment import keep_usable_counts, spread_equipment
from daibiao.office.importing.layouts.presets.labelled_cells import split_labelled_cells
from daibiao.office.importing.layouts.presets.measure_columns import join_measure_columns
from daibiao.office.importing.layouts.presets.month_columns import join_month_marks
from daibiao.office.importing.layouts.presets.multi_row_records import (
    count_members,
    join_follow_up_rows,
    spread_items,
)
from daibiao.office.importing.layouts.presets.numbered_columns import (
    join_numbered,
    rename_serial_column,
)
from daibiao.office.importing.layouts.presets.ticked_group import join_ticked
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier
from daibiao.office.parsing.headings import ColumnHeading

Reshape = Callable[[Sheet, TableHeader, int], tuple[Sheet, TableHeader]]

# In the order of application. The names are stored in plans: see `plan/old_names.py`.
PRESETS: dict[str, tuple[Reshape, str]] = {
    "rename_serial_column": (rename_serial_column, "第一列的 1、2、3 只是序号"),
    "count_members": (count_members, "一户的几名成员合为一户"),
    "join_follow_up_rows": (join_follow_up_rows, "下面续写的行并入上一条"),
    "join_days": (join_days, "分列写的年、月、日合为日期"),
    "add_years": (add_years, "“年度”一列补到日期上"),
    "join_measure_columns": (join_measure_columns, "各项措施及其落实情况分别合并"),
    "join_numbered": (join_numbered, "“议题一、议题二”这样的列合为一列"),
    "spread_items": (spread_items, "竖排的项目转成各列"),
    "join_presence": (join_presence, "“是否签到”“是否请假”合为到会情况"),
    "join_ticked": (join_ticked, "几个打勾的列合为一列"),
    "keep_usable_counts": (keep_usable_counts, "“实有”“完好”两列中只取完好的数量"),
    "split_combined_columns": (split_combined_columns, "一列里的两项内容拆成两列"),
    "split_labelled_cells": (split_labelled_cells, "格内“组长：…；组员：…”拆成各列"),
    "split_kind_prefix": (split_kind_prefix, "冒号前的类别拆成一列"),
    "resolve_attendee_names": (resolve_attendee_names, "“都来了”读作排班的人"),
    "extract_meeting_date": (extract_meeting_date, "从会议名称里取出日期"),
    "rename_totals_by_unit": (rename_totals_by_unit, "按单位区分几个“合计”"),
    "split_by_direction": (split_by_direction, "按“收”“支”把金额分成两列"),
    "split_by_sign": (split_by_sign, "按正负号把金额分成收入、支出"),
    "spread_equipment": (spread_equipment, "格内列举的物品拆成各列"),
    "expand_letter_codes": (expand_letter_codes, "字母代号按表内说明换成文字"),
    "add_colour_columns": (add_colour_columns, "颜色按表内说明换成文字"),
    "join_month_marks": (join_month_marks, "各月的记号读作计划和完成时间"),
    "join_answers": (join_answers, "几个表示进展的列合为一列"),
}
SPLIT_CLAUSES = "split_clauses"  # applied last, as the plan's `splits` say
PRESET_LABELS = {name: label for name, (_, label) in PRESETS.items()} | {
    SPLIT_CLAUSES: "“应到7人，实到6人”这样的句子拆成各列"
}


def apply_presets(
    sheet: Sheet,
    header: TableHeader,
    end: int,
    names: Collection[str],
    protected: Collection[ColumnHeading] = (),
) -> tuple[Sheet, TableHeader, list[str]]:
    """Apply the named built-in reshapings; return sheet, header and those that had an effect.

    The inputs are not changed. A reshaping that would rename or remove a `protected` heading is
    skipped.
    """
    repeated_headers, applied = _find_repeated_headers(sheet, header, end), []
    sheet = _with_lines(
        sheet,
        {at: [] for first in repeated_headers for at in range(first, repeated_headers[first])},
    )
    for name in (name for name in PRESETS if name in names):
        result = PRESETS[name][0](sheet, header, end)
        if result != (sheet, header) and all(h in result[1].headings for h in protected):
            sheet, header = result
            applied.append(name)
    return _with_lines(sheet, {at: [*header.texts] for at in repeated_headers}), header, applied


def _find_repeated_headers(sheet: Sheet, header: TableHeader, end: int) -> dict[int, int]:
    """Return the first and end row of each repeat of the header, as on a new page."""
    repeats = RowClassifier(header).repeats
    body = range(header.row + header.height, min(end, len(sheet.rows)))
    return {at: min(at + header.height, end) for at in body if repeats(sheet.rows[at])}


def _with_lines(sheet: Sheet, lines: dict[int, list[Any]]) -> Sheet:
    if not lines:
        return sheet
    return replace(sheet, rows=[lines.get(at, row) for at, row in enumerate(sheet.rows)])
