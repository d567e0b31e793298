"""A county's list of items as a form: read it, propose the town's totals, and fill it in.

The workbook of `build_request_form` is what is stored, so typed and uploaded answers add up alike.
"""

from collections.abc import Sequence
from decimal import Decimal

from daibiao.core.places.models import Township
from daibiao.county.block_layouts import FormItem
from daibiao.county.cell_values import normalize
from daibiao.county.models import Enclosure, Returned
from daibiao.county.sheet_headings import figure_of_item
from daibiao.county.sheet_items import IDENTIFIER, SheetItem
from daibiao.county.table_requests import ITEM_HEADINGS, ITEM_TAB, UploadedTable
from daibiao.figures.codes import require_figure
from daibiao.figures.count import FigureResult
from daibiao.lib.periods import Period
from daibiao.lib.sheets import read_bytes
from daibiao.lib.sheets.cell_writer import fill_cells
from daibiao.papers.reports.totals.counting import totals_of


def read_items(file: Enclosure | Returned) -> list[FormItem]:
    """Return the lines of a table of listed items, or [] for a workbook of any other layout."""
    sheets = list(read_bytes(bytes(file.content), name=file.name))
    if [sheet.name for sheet in sheets] != [ITEM_TAB]:
        return []
    rows = [tuple(row) for row in sheets[0].rows]
    if ITEM_HEADINGS not in rows:
        return []
    first = rows.index(ITEM_HEADINGS) + 1
    items = []
    for position, row in enumerate(rows[first:], first + 1):
        name, number, remark, *_ = (*row, "", "", "")
        if name:
            items.append(FormItem(position, str(name), normalize(number), str(remark)))
    return items


def is_text(item: FormItem) -> bool:
    """Whether it asks for words, such as a telephone or a name."""
    return IDENTIFIER.search(item.name) is not None


def count_items(
    items: Sequence[FormItem], town: Township, period: Period
) -> dict[int, FigureResult]:
    """Return the town's totals by row, for the items whose names leave no doubt of the figure.

    A zero is left for the clerk to state, since it may only mean that nothing was recorded.
    """
    named = (item for item in items if "万" not in SheetItem.own(item.name).unit)
    codes = {item.row: code for item in named if (code := figure_of_item(item.name))}
    totals = totals_of(town, period, [require_figure(code) for code in set(codes.values())])
    return {row: totals[code] for row, code in codes.items() if totals[code].value}


def fill_items(form: Enclosure, items: Sequence[FormItem]) -> UploadedTable:
    """Return the county's table with the items' numbers and remarks."""
    cells: dict[str, Decimal | str | None] = {}
    for item in items:
        is_number = item.number and not is_text(item)
        cells[f"B{item.row}"] = Decimal(item.number) if is_number else item.number or None
        cells[f"C{item.row}"] = item.remark or None
    return UploadedTable(form.name, fill_cells(bytes(form.content), {ITEM_TAB: cells}))
