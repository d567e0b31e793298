"""Read one sheet as detection alone does, without a workbook or a database."""

from collections.abc import Iterator

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.detect.tables import detect
from daibiao.office.importing.execute.rewrites import prepare_sheet
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.parsing.lines import ImportPage, WorkbookContext


def sheet_pages(
    sheet: Sheet, workbook_context: WorkbookContext, *, named: bool = True
) -> Iterator[ImportPage]:
    """Yield the pages of a single sheet, without the legends of a workbook."""
    source = prepare_sheet(
        sheet, SheetPlan(sheet.name), workbook_context, sheet.name if named else ""
    )
    for plan in detect(source):
        yield from execute(source, plan)
