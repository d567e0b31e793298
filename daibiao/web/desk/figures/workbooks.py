"""Export figures, and the rows that they count, as Excel workbooks."""

from collections.abc import Iterable, Iterator
from decimal import Decimal
from io import BytesIO

from django.http import FileResponse

from daibiao.figures.count import FigureResult
from daibiao.lib.date_text import format_day
from daibiao.lib.sheets.table import Cell, CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.office.exports.sheet import mask_rows
from daibiao.papers.reports.values import as_cell
from daibiao.web.desk.access import Desk
from daibiao.web.desk.figures.comparison import FigureComparison
from daibiao.web.desk.figures.evidence import Evidence
from daibiao.web.figure_subjects import subject_of
from daibiao.web.readers import current_reader

WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def workbook_response(table: SheetTable, name: str) -> FileResponse:
    workbook = BytesIO(write(table))
    return FileResponse(
        workbook, as_attachment=True, filename=f"{name}.xlsx", content_type=WORKBOOK
    )


def export_all_figures(desk: Desk, lines: Iterable[FigureComparison]) -> SheetTable:
    columns = (
        SheetColumn(heading="内容", width=18),
        SheetColumn(heading="名称", width=28),
        SheetColumn(heading="今年", cell_format=CellFormat.NUMBER),
        SheetColumn(heading="单位", width=8),
        SheetColumn(heading="去年同期", cell_format=CellFormat.NUMBER),
        SheetColumn(heading="类型", width=8),
        SheetColumn(heading="怎么数", width=60),
        SheetColumn(heading="代码", width=26),
        SheetColumn(heading="说明", width=36),
    )
    return SheetTable(
        tab="数字",
        title=f"{desk.town}{desk.year}年统计数据",
        lines=(f"{_period(desk)}；由台账逐条统计",),
        columns=columns,
        rows=_lines(lines),
    )


def export_counted_rows(desk: Desk, counted: FigureResult, rows: Iterable[Evidence]) -> SheetTable:
    columns = (
        SheetColumn(heading="序号", cell_format=CellFormat.NUMBER, width=6),
        SheetColumn(heading="日期", cell_format=CellFormat.DAY, width=14),
        SheetColumn(heading="内容", width=60),
        SheetColumn(heading="计入", cell_format=CellFormat.NUMBER),
        SheetColumn(heading="台账", width=18),
        SheetColumn(heading="出处", width=40),
    )
    figure = counted.figure
    value = "不详" if counted.value is None else f"{_cell(counted)}{figure.unit.strip('—')}"
    if counted.basis.label:
        value += f"（{counted.basis.note}）"
    return SheetTable(
        tab="依据",
        title=f"{desk.town}{desk.year}年{figure.name}的依据",
        lines=(f"{_period(desk)}；{figure.name}{value}；{figure.counts}",),
        columns=columns,
        rows=mask_rows(_evidence_rows(rows), current_reader()),
    )


def _lines(lines: Iterable[FigureComparison]) -> Iterator[SheetRow]:
    for line in lines:
        figure = line.figure
        before = _cell(line.before) if line.before else None
        cells = (subject_of(figure), figure.name, _cell(line.now), figure.unit)
        note = line.now.note or None
        yield SheetRow(cells=(*cells, before, line.kind, figure.counts, figure.code, note))


def _evidence_rows(rows: Iterable[Evidence]) -> Iterator[SheetRow]:
    for number, row in enumerate(rows, start=1):
        source = row.source
        origin = f"{source.file} {source.sheet} 第{source.line}行" if source else "直接登记"
        gives = row.gives if isinstance(row.gives, int | Decimal) and row.weighs else 1
        name = row.register_name or "设置"
        yield SheetRow(cells=(number, row.vague_day or row.date, row.title, gives, name, origin))


def _cell(total: FigureResult) -> Cell:
    return as_cell(total.value, total.basis)


def _period(desk: Desk) -> str:
    return f"{format_day(desk.period.first)}—{format_day(desk.counted_until)}"
