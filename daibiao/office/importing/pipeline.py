"""Parse a workbook: find a saved reading plan for each sheet or detect one, then follow it."""

import logging
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import cache, partial

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.detect.columns import complete
from daibiao.office.importing.detect.contents_sheet import CONTENTS, is_table_of_contents
from daibiao.office.importing.detect.continued import continue_table
from daibiao.office.importing.detect.given_columns import complete_given
from daibiao.office.importing.detect.logs import free_false_counts
from daibiao.office.importing.detect.tables import detect, unread_plan
from daibiao.office.importing.execute.rewrites import (
    PreparedSheet,
    apply_edits,
    expand_legends,
    prepare_sheet,
)
from daibiao.office.importing.execute.table_shape import ShapedTable, shape
from daibiao.office.importing.execute.tables import execute, unread_page
from daibiao.office.importing.layouts.tables.repeated_forms import (
    find_form_labels,
    find_stacked_form_labels,
)
from daibiao.office.importing.layouts.tables.same_headings import collect_sibling_rows
from daibiao.office.importing.plan.model import PlanError, SheetPlan, TablePlan
from daibiao.office.importing.plan.reuse import PlanFit, PlanLibrary, ReusedPlan, take_fingerprint
from daibiao.office.parsing.lines import ImportPage, UnreadColumn, WorkbookContext
from daibiao.office.parsing.subjects import registers_named_by

log = logging.getLogger(__name__)
Detector = Callable[[PreparedSheet], list[TablePlan]]
PARSER_ERRORS = (LookupError, ValueError, TypeError, AttributeError, ArithmeticError)
SHEET_FAILED = "程序读这张表时出了错，没有读入，其他表不受影响。请修改读法，或告诉管理员"
OUTSIDE = "所选范围以外的内容"
PICTURES = "格内图片（未导入，可在记录的附件里上传）"


@dataclass
class SheetReading:
    """The result of reading a sheet: its plan, and pages of records for each of its tables.

    `is_own`: the plan was made for this sheet or an earlier version, not borrowed from a similar
    one. `is_revised`: a user passed it to this import for exactly this file. `read_by` has, by
    table, the reduced plan that was followed while unanswered questions suspend a part of the full
    one.
    """

    original: Sheet
    source: PreparedSheet
    plan: SheetPlan
    is_own: bool = True
    is_revised: bool = False
    pages: list[list[ImportPage]] = field(default_factory=list)
    read_by: dict[int, TablePlan] = field(default_factory=dict)
    _shapes: dict[int, ShapedTable] = field(default_factory=dict)

    def shaped(self, at: int) -> ShapedTable | None:
        """Return the sheet's table number `at`, reshaped; None if unread or without columns."""
        plan = self.plan.tables[at]
        is_read = plan.status == "read" and any(page.register for page in self.pages[at])
        if not (is_read and plan.has_columns):
            return None
        if at not in self._shapes:
            self._shapes[at] = shape(self.source, plan)
        return self._shapes[at]


def read_workbook(  # noqa: PLR0913 - the last four are optional
    workbook: Workbook,
    workbook_context: WorkbookContext,
    library: PlanLibrary,
    file: str = "",
    digest: str = "",
    only: str | None = None,
    *,
    detector: Detector = detect,
) -> Iterator[SheetReading]:
    """Yield a SheetReading for each sheet, or just the one named by `only`.

    A failure on one sheet does not stop the others.
    """
    reused = [library.find(sheet, file, digest) for sheet in workbook]
    plans = [
        _start_plan(sheet, found, file, digest)
        for sheet, found in zip(workbook, reused, strict=True)
    ]
    sheets = [apply_edits(sheet, plan.edits) for sheet, plan in zip(workbook, plans, strict=True)]
    sheets = expand_legends(sheets, plans, workbook_context)
    others = collect_sibling_rows(sheets)
    workbook_context = replace(workbook_context, papers=_find_papers(sheets))

    @cache
    def read_sheet(at: int) -> SheetReading:
        original, sheet, plan, found = workbook.sheets[at], sheets[at], plans[at], reused[at]
        own = replace(workbook_context, others=others.get(sheet.name, {}))
        source = prepare_sheet(sheet, plan, own, sheet.name if workbook.named else "")
        is_revised = found is not None and found.given and found.fit is PlanFit.EXACT
        reading = SheetReading(
            original, source, plan, not found or found.fit >= PlanFit.ROWS, is_revised
        )
        try:
            if not found and is_table_of_contents(sheet, sheets):
                plan.tables = [unread_plan(sheet, CONTENTS)]
            else:
                plan.tables = _or_continued(
                    _plan_tables(source, found, detector),
                    source,
                    partial(read_sheet, at - 1) if at else None,
                )
        except (*PARSER_ERRORS, PlanError):
            log.exception("detection failed on a sheet")
            plan.tables = [unread_plan(sheet, SHEET_FAILED, ask=True)]
        reading.pages = [_execute(reading, table) for table in range(len(plan.tables))]
        report_unread_cells(reading)
        return reading

    yield from (read_sheet(at) for at, sheet in enumerate(sheets) if only in (None, sheet.name))
    read_sheet.cache_clear()  # it refers to itself, and would keep the sheets until a collection


def _find_papers(sheets: list[Sheet]) -> dict[str, frozenset[tuple[int, int]]]:
    down = {sheet.name: labels for sheet in sheets if (labels := find_stacked_form_labels(sheet))}
    return find_form_labels(sheets) | down


def _start_plan(sheet: Sheet, found: ReusedPlan | None, file: str, digest: str) -> SheetPlan:
    plan = found.plan if found else SheetPlan("")
    return replace(plan, sheet=sheet.name, file=file, digest=digest, rewrites=[])


def _or_continued(
    tables: list[TablePlan], source: PreparedSheet, before: Callable[[], SheetReading] | None
) -> list[TablePlan]:
    """Return `tables` or, if none was recognised, a plan that continues the previous sheet."""
    if before is None or source.foreign or any(t.status != "unknown" or t.edited for t in tables):
        return tables
    continued = continue_table(source, before().source, before().plan.tables[-1])
    return [continued] if continued else tables


def _plan_tables(
    source: PreparedSheet, reused: ReusedPlan | None, detector: Detector
) -> list[TablePlan]:
    """Return the saved table plans that still apply, and detected ones for the rest."""
    if reused and reused.fit is PlanFit.EXACT and reused.plan.tables:
        return reused.plan.tables
    detected, saved = detector(source), reused.plan.tables if reused else []
    if reused and reused.fit < PlanFit.ROWS:
        saved = [
            t
            for t in saved
            if all(_may_replace(t, d, source, reused.fit) for d in detected if _overlap(t, d))
        ]
    for table in saved:
        # A table of another register that was added below ends an open range.
        below = (d for d in detected if d.title_row > table.first_row + table.header_size)
        starts = [d.title_row - 1 for d in below if d.register not in (None, table.register)]
        table.last_row = table.last_row or min(starts, default=None)
    rest = [plan for plan in detected if not any(_overlap(table, plan) for table in saved)]
    return sorted([*saved, *rest], key=lambda plan: plan.first_row)


def _overlap(one: TablePlan, other: TablePlan) -> bool:
    return one.covers(other.first_row) or other.covers(one.first_row)


def _may_replace(
    saved: TablePlan, detected: TablePlan, source: PreparedSheet, fit: PlanFit
) -> bool:
    """Whether a plan saved for other rows may override the one detected for this table.

    Two registers may share a header, so where they differ the titles must agree.
    """
    if detected.status == "skip" or source.foreign:
        return False
    if fit is PlanFit.TITLE or detected.register in (None, saved.register):
        return True
    title = take_fingerprint(detected, source.sheet).title
    return registers_named_by(title) == registers_named_by(saved.fingerprint.title) and bool(
        title or not registers_named_by(f"{source.workbook.called} {source.tab}")
    )


def _execute(reading: SheetReading, at: int) -> list[ImportPage]:
    source, plan = reading.source, reading.plan.tables[at]
    plan.fingerprint = take_fingerprint(plan, reading.original)
    try:
        if reading.plan.edited:
            plan = reading.plan.tables[at] = free_false_counts(_complete(reading, plan))
        found = execute(source, plan)
    except PlanError as error:
        return [
            unread_page(source, replace(plan, status="unknown", reason=str(error), title_row=1))
        ]
    except PARSER_ERRORS:
        log.exception("a plan could not be executed")
        return [unread_page(source, replace(plan, status="unknown", reason=SHEET_FAILED))]
    return found


def _complete(reading: SheetReading, plan: TablePlan) -> TablePlan:
    # An edited heading or a rewrite that was switched off may rename a column that was chosen.
    if reading.is_revised and not (reading.plan.edits or reading.plan.disabled):
        return complete_given(reading.original, reading.source, plan)
    return complete(reading.source, plan)


def report_unread_cells(reading: SheetReading) -> None:
    """Note on the sheet's first result any pictures, and cells outside the user's chosen ranges.

    A later version of the sheet may have grown beyond those ranges.
    """
    page = next((page for table in reading.pages for page in table if page.register), None)
    if page is not None:
        outside = sum(_cells_outside(reading)) if reading.plan.edited else 0
        counts = {PICTURES: len(reading.original.pictures), OUTSIDE: outside}
        rest = [column for column in page.unread if column.heading not in counts]
        page.unread = [*rest, *(UnreadColumn(*item) for item in counts.items() if item[1])]


def _cells_outside(reading: SheetReading) -> Iterator[int]:
    for number, row in enumerate(reading.source.sheet.rows, 1):
        rest = list(row)
        for table in reading.plan.tables:
            if table.title_row <= number < table.first_row:
                rest = []
            elif table.covers(number):
                inside = slice(table.first_column - 1, table.last_column)
                rest[inside] = [""] * len(rest[inside])
        yield len(rest) - rest.count("") - rest.count(None)


def pages(workbook: Workbook, workbook_context: WorkbookContext) -> Iterator[ImportPage]:
    """Yield a workbook's parsed tables, using only detection and no saved reading plans."""
    for reading in read_workbook(workbook, workbook_context, PlanLibrary()):
        for table_pages in reading.pages:
            yield from table_pages
