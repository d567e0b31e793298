"""Suggest other registers or layouts by which a table could be read, best first."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from daibiao.office.importing.detect.columns import complete, identify
from daibiao.office.importing.detect.tables import is_plain_list
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.plan.model import EXTRA, IGNORE, REMARK, Layout, PlanError, TablePlan

SAMPLE_ROWS = 40
MIN_MAPPED_COLUMNS = 2
LAYOUTS: tuple[Layout, ...] = ("table", "sideways", "forms")


def rank_alternatives(source: PreparedSheet, plan: TablePlan) -> list[TablePlan]:
    """Return plans with another register or layout for the first rows of the table, best first."""
    last = plan.first_row + SAMPLE_ROWS
    sample = replace(source, sheet=replace(source.sheet, rows=source.sheet.rows[:last]))
    # The title may name the register of a table whose headings are all unknown.
    least = MIN_MAPPED_COLUMNS if plan.register else 0
    candidates = (candidate for candidate in _candidates(sample, plan) if candidate.register)
    plans = (candidate for candidate in candidates if mapped_columns(candidate) >= least)
    return sorted(plans, key=mapped_columns, reverse=True)


def mapped_columns(plan: TablePlan) -> int:
    return sum(column.use not in (EXTRA, REMARK, IGNORE) for column in plan.columns)


def _candidates(source: PreparedSheet, plan: TablePlan) -> Iterator[TablePlan]:
    bare = replace(
        plan, register=None, status="read", columns=[], constants={}, presets=None, related=False
    )
    for code in (code for code in plan.alternatives if code != plan.register):
        with suppress(PlanError):
            yield complete(source, replace(bare, register=code))
    # Turning a table whose columns are mostly understood gives only nonsense.
    if mapped_columns(plan) * 2 <= len(plan.columns):
        excluded = {plan.layout, "forms"} if is_plain_list(source.sheet.rows) else {plan.layout}
        turned = (
            replace(bare, layout=layout, steps=[]) for layout in LAYOUTS if layout not in excluded
        )
        yield from filter(None, (identify(source, variant) for variant in turned))
