"""Read a table given as rows, and return the values of its lines."""

from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.lines import ImportLine, ImportPage
from tests.support.single_sheets import sheet_pages

YEAR = CONTEXT.year


def read_table(*rows: list[Any], name: str = "Sheet1") -> tuple[ImportPage, list[ImportLine]]:
    """The first page of one sheet, and its lines."""
    page = next(iter(sheet_pages(Sheet(name, [list(row) for row in rows]), CONTEXT)))
    return page, list(page.lines)


def field_values(lines: list[ImportLine], name: str) -> list[Any]:
    return [line.values.get(name) for line in lines]
