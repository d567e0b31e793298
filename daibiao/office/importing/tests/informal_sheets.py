"""Read a sheet given as rows, with a fixed workbook context."""

from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.parsing.lines import ImportLine, WorkbookContext
from tests.support.single_sheets import sheet_pages

CONTEXT = WorkbookContext(town="云台镇", year=2025, villages=("东沟村", "西沟村"))


def read_sheet(
    *rows: list[Any], merged: list[tuple[int, int, int, int]] | None = None
) -> dict[str, list[ImportLine]]:
    width = max(map(len, rows))
    filled = [[*row, *[""] * (width - len(row))] for row in rows]
    pages = sheet_pages(Sheet("Sheet1", filled, merged=merged or []), CONTEXT)
    return {str(page.register): list(page.lines) for page in pages}
