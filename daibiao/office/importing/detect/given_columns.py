"""Resolve the columns that a user's reading plan names by original heading or by letter."""

from dataclasses import replace

from daibiao.lib.cell_names import column_letter
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.detect.columns import complete
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.operators import name_columns
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import cut_table, unheaded_columns
from daibiao.office.importing.plan.model import ColumnPlan, PlanError, TablePlan
from daibiao.office.importing.plan.old_names import REMOVED_PRESETS


def complete_given(original: Sheet, source: PreparedSheet, plan: TablePlan) -> TablePlan:
    """Return a user's plan with the rest detected. Raises PlanError for an unknown column."""
    completed = complete(source, plan)
    if not REMOVED_PRESETS.isdisjoint(plan.presets or ()):
        return completed  # the columns that it made are gone, through no fault of the plan
    lost = _lost_columns(plan, completed)
    if lost and plan.layout == "table":
        columns = [_rename(original, source, plan, c) if c in lost else c for c in plan.columns]
        renamed = [column for column in columns if column not in plan.columns]
        plan = replace(plan, columns=[*renamed, *(c for c in columns if c not in renamed)])
        completed = complete(source, plan)
        lost = _lost_columns(plan, completed)
    if lost:
        names = "、".join(column.name for column in completed.columns)
        raise PlanError(
            f"读法里的“{lost[0].name}”一列，表里没有，这张表没有读入。请写列的字母或列名：{names}。"
        )
    return completed


def _lost_columns(given: TablePlan, completed: TablePlan) -> list[ColumnPlan]:
    return [c for c in given.columns if c.origin == "user" and completed.column(c.name) is None]


def _rename(
    original: Sheet, source: PreparedSheet, plan: TablePlan, column: ColumnPlan
) -> ColumnPlan:
    """Return a user's column under the name and cell words that it has after preparation.

    The user may name it by its letter or original heading, and expanding the sheet's legends may
    have changed both heading and cells.
    """
    place = cut_table(source, replace(plan, steps=[])).place
    header = original.rows[plan.first_row - 1 :][: plan.header_size]
    for name, heading in name_columns([*place.header.headings, *unheaded_columns(place)]).items():
        at = heading.column
        written = [text for row in header if (text := cell_text(row, at))]
        names = (column_letter(at), f"{column_letter(at)}列", *written[-1:])
        if remove_spaces(column.name) in map(remove_spaces, names):
            pairs = zip(original.rows, source.sheet.rows, strict=False)
            rewritten = {cell_text(was, at): cell_text(now, at) for was, now in pairs}
            words = {rewritten.get(word, word): text for word, text in column.words.items()}
            return replace(column, name=name, words=words)
    return column
