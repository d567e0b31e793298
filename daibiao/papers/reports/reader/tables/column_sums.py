"""Add up the column of each cell in a table's 合计 row."""

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.tables.form_cells import (
    CellKind,
    FormSlot,
    form_cells,
    is_footnote,
    names_total,
)
from daibiao.papers.reports.values import format_number

COLUMN_SUM = "table.sum"  # the code of a chip that holds such a sum
COLUMN_SUM_NAME = "本列合计"
_NUMBER = lazy_re(r"[0-9]{1,12}(?:\.[0-9]{1,4})?")
_NOT_ADDED_UP = lazy_re("[率比均%％‰]|排名|名次|年龄(?!.*[0-9]周?岁)|年[度份]$|增[长幅]|标准|单价")
_PART_OF_A_ROW = lazy_re("^其中|小计")


def column_sums(text: str, now: Mapping[int, str] | None = None) -> Iterator[tuple[FormSlot, str]]:
    """Yield each 合计 cell with its column's sum, which is "" while a named row has no number.

    `now` has other words for the cells at these offsets.
    """
    for cells in form_cells(text) if "计" in text else ():
        totals = [cell for cell in cells if cell.is_total]
        if len({cell.line for cell in totals}) != 1:
            continue
        for total in totals:
            if total.kind is CellKind.NUMBER and adds_up(total.above):
                yield total, _sum_above(total, cells, now or {})


def adds_up(headings: Sequence[str]) -> bool:
    """Whether a column has a sum, which rates, ranks and prices have not."""
    return not _NOT_ADDED_UP.search("".join(headings))


def is_addend(labels: Sequence[str]) -> bool:
    """Whether a row goes into the sum: it is no total, no part of another row and no remark."""
    is_part = any(map(_PART_OF_A_ROW.search, labels))
    return not (is_part or any(map(names_total, labels)) or any(map(is_footnote, labels)))


def _sum_above(total: FormSlot, cells: Sequence[FormSlot], now: Mapping[int, str]) -> str:
    addends = [
        now.get(cell.start, cell.text)
        for cell in cells
        if cell.column == total.column and cell.above and is_addend(cell.beside)
        if not (cell.is_nameless and cell.is_blank)
    ]
    if not (addends and all(map(_NUMBER.fullmatch, addends))):
        return ""
    return format_number(sum(map(Decimal, addends)))
