"""The county's table as a workbook: a line for each figure, a column for each township."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.figures.count import Value
from daibiao.lib.periods import Period
from daibiao.lib.sheets.table import Cell, CellFormat, SheetColumn, SheetRow, SheetTable
from daibiao.places.models import County
from daibiao.rollup.table import CountyTable
from daibiao.web.subjects import subject_of
from daibiao.web.wording import format_chinese_day

NOT_REPORTED = "未报"


def build_sheet(county: County, period: Period, table: CountyTable) -> SheetTable:
    """Build the sheet, townships in official order; unreported values read 未报, never 0."""
    days = f"{format_chinese_day(period.first)}—{format_chinese_day(period.last)}"
    return SheetTable(
        tab="各乡镇数字",
        title=f"{county}{period.last.year}年各乡镇人大工作数字",
        lines=(f"{days}；由各乡镇台账逐条统计；{NOT_REPORTED}：这本台账期内没有登记",),
        columns=(
            SheetColumn(heading="内容", width=14),
            SheetColumn(heading="名称", width=24),
            SheetColumn(heading="单位", width=6),
            *(
                SheetColumn(heading=str(town), cell_format=CellFormat.NUMBER, width=9)
                for town, _ in table.rows
            ),
            SheetColumn(heading="全县", cell_format=CellFormat.NUMBER, width=10),
            SheetColumn(heading="已报乡镇", cell_format=CellFormat.NUMBER, width=8),
            SheetColumn(heading="怎么数", width=48),
        ),
        rows=_lines(table),
    )


def _lines(table: CountyTable) -> Iterator[SheetRow]:
    for at, figure in enumerate(table.figures):
        town_cells = [
            _cell(cells[at].value) if cells[at].is_reported else NOT_REPORTED
            for _, cells in table.rows
        ]
        total = table.totals[at]
        whole = _cell(total.value) if total.towns else NOT_REPORTED
        names = (subject_of(figure), figure.name, figure.unit)
        yield SheetRow(cells=(*names, *town_cells, whole, total.towns, figure.counts))


def _cell(value: Value) -> Cell:
    """A rate without a base is an empty cell."""
    return "、".join(value) if isinstance(value, list) else value
