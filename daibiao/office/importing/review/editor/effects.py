"""Count the cells that a row rule or a reshaping changes, by reading the table without it."""

from contextlib import suppress
from dataclasses import replace
from functools import cached_property

from daibiao.office.importing.detect.columns import complete
from daibiao.office.importing.execute.differences import (
    MAX_ROWS,
    Lines,
    collect_lines,
    count_differences,
)
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.pipeline import PARSER_ERRORS
from daibiao.office.importing.plan.model import PlanError, TablePlan


class Effects:
    def __init__(self, source: PreparedSheet, plan: TablePlan, shaped: ShapedTable | None) -> None:
        self.source, self.plan, self.shaped = source, plan, shaped

    def of_rule(self, name: str) -> int | None:
        """Return how many cells a row rule changes; None if the table is too large or fails."""
        return self._count(replace(self.plan, disabled=[*self.plan.disabled, name]))

    def of_preset(self, name: str) -> int | None:
        """Return how many cells a built-in reshaping changes; None if that cannot be counted."""
        return self._count(replace(self.plan, disabled=[*self.plan.disabled, name], rules=None))

    def _count(self, without: TablePlan) -> int | None:
        last = self.plan.last_row or len(self.source.sheet.rows)
        if last - self.plan.first_row > MAX_ROWS:
            return None
        with suppress(PlanError, *PARSER_ERRORS):
            if without.rules is None:
                return count_differences(self._lines, self._read(complete(self.source, without)))
            return count_differences(self._lines, self._read(without, self.shaped))
        return None

    @cached_property
    def _lines(self) -> Lines:
        return self._read(self.plan, self.shaped)

    def _read(self, plan: TablePlan, shaped: ShapedTable | None = None) -> Lines:
        return collect_lines(execute(self.source, plan, shaped))
