"""上级报表: bind the cells of a county workbook to figures once, and fill it for any period."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from http import HTTPStatus
from io import BytesIO
from pathlib import PurePath

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.figures.codes import require_figure
from daibiao.files.rules import MEDIA, FileKind
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import read_bytes
from daibiao.reports.county_tables.grid import TableCell, grid_of
from daibiao.reports.county_tables.workbooks import (
    MAX_WORKBOOK_BYTES,
    CellAddress,
    FilledCell,
    bind_cells,
    count_cells,
    create_table,
    delete_table,
    fill_workbook,
    rename_table,
    tables_of,
    workbook_of,
)
from daibiao.reports.models import CountyTable
from daibiao.reports.periods import Span
from daibiao.reports.queries import spans
from daibiao.reports.values import format_number
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.report.access import get_span
from daibiao.web.desk.report.views import figure_choices

ONLY_READS = "您的账号只能看，填表由人大干事做。"


@dataclass(frozen=True)
class ShownCell:
    """A cell on the page: `number` is its counted number, `name` the figure's name."""

    cell: TableCell
    spot: str
    code: str = ""
    name: str = ""
    number: str = ""


@require_http_methods(["GET", "POST"])
def list_tables(request: HttpRequest) -> HttpResponse:
    """List the tables, or upload a new one."""
    desk, error_message = get_desk(request), ""
    if request.method == "POST":
        must_write(desk)
        try:
            created = _save_upload(request, desk)
            messages.success(request, f"收好了，已经自动连上 {len(created.cells)} 格，请核对。")
            return redirect("report-table", created.pk)
        except Refused as error:
            error_message = str(error)
        except ValidationError as error:
            error_message = "；".join(error.messages)
    context = {"desk": desk, "tables": tables_of(desk.town), "trouble": error_message}
    return render(
        request,
        "desk/report/tables.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if error_message else HTTPStatus.OK,
    )


def _save_upload(request: HttpRequest, desk: Desk) -> CountyTable:
    """Raises Refused, ValidationError."""
    upload = request.FILES.get("file")
    if upload is None:
        raise Refused("请先选择上级发来的表（.xlsx）。")
    name = request.POST.get("name", "").strip() or PurePath(upload.name or "").stem
    data = upload.read(MAX_WORKBOOK_BYTES + 1)
    return create_table(township=desk.town, name=name[:100], data=data, by=desk.author)


@require_http_methods(["GET", "POST"])
def edit_table(request: HttpRequest, pk: int) -> HttpResponse:
    """Preview the filled table, or bind a cell to a figure."""
    desk, row = get_table(request, pk)
    span = get_span(desk, request.GET.get("span", ""))
    selected = request.GET.get("cell", "")
    if request.method == "POST":
        must_write(desk)
        sheet, _, place = request.POST.get("cell", "").rpartition("!")
        code = request.POST.get("code", "")
        try:
            bind_cells(table=row, cells={(sheet, place): code}, by=desk.author)
        except Refused as error:
            messages.error(request, str(error))
        else:
            done = f"填“{require_figure(code).name}”" if code else "不再自动填"
            messages.success(request, f"{place} 格{done}。")
        return redirect(f"{reverse('report-table', args=[row.pk])}?span={span.key}")
    counted = count_cells(row, span.period)
    sheets = [(sheet.name, list(_display_rows(sheet.name, grid_of(sheet, desk.town.name), counted)))
              for sheet in read_bytes(workbook_of(row)) if not sheet.hidden]  # fmt: skip
    cells = {cell.spot: cell for _, rows in sheets for line in rows for cell in line}
    context = {
        "desk": desk,
        "table": row,
        "span": span,
        "spans": _spans(desk),
        "sheets": sheets,
        "at": cells.get(selected),
        "choices": figure_choices() if selected in cells else [],
        "total": len(counted),
    }
    return render(request, "desk/report/table.html", context)


def _display_rows(
    sheet: str, rows: list[list[TableCell]], counted: dict[CellAddress, FilledCell]
) -> Iterator[list[ShownCell]]:
    for line in rows:
        yield [_cell(sheet, cell, counted.get((sheet, cell.place))) for cell in line]


def _cell(sheet: str, cell: TableCell, filled_with: FilledCell | None) -> ShownCell:
    spot = f"{sheet}!{cell.place}"
    if filled_with is None:
        return ShownCell(cell, spot)
    number = "—" if filled_with.number is None else format_number(filled_with.number)
    return ShownCell(cell, spot, filled_with.code, require_figure(filled_with.code).name, number)


def _spans(desk: Desk) -> list[Span]:
    return spans(desk.town, desk.year, desk.period)


@require_safe
def download_table(request: HttpRequest, pk: int) -> FileResponse:
    """Download the filled workbook."""
    desk, row = get_table(request, pk)
    span = get_span(desk, request.GET.get("span", ""))
    data = fill_workbook(row, span.period, desk.author)
    name = f"{row.name}（{desk.town}{span.title}）.xlsx"
    sheet = MEDIA[FileKind.SHEET]
    return FileResponse(BytesIO(data), as_attachment=True, filename=name, content_type=sheet)


def get_table(request: HttpRequest, pk: int) -> tuple[Desk, CountyTable]:
    """Raises NotLoggedIn, PermissionDenied, Http404."""
    desk = get_desk(request)
    row = CountyTable.objects.filter(pk=pk, township=desk.town).first()
    if row is None:
        raise Http404
    return desk, row


def must_write(desk: Desk) -> None:
    if not desk.may_write:
        raise PermissionDenied(ONLY_READS)


@require_POST
def rename_saved_table(request: HttpRequest, pk: int) -> HttpResponse:
    desk, row = get_table(request, pk)
    must_write(desk)
    try:
        rename_table(table=row, name=request.POST.get("name", ""), by=desk.author)
    except ValidationError as error:
        messages.error(request, f"没有改名：{'；'.join(error.messages)}")
    else:
        messages.success(request, f"现在叫“{row.name}”。")
    return redirect("report-table", row.pk)


@require_POST
def delete_saved_table(request: HttpRequest, pk: int) -> HttpResponse:
    desk, row = get_table(request, pk)
    must_write(desk)
    delete_table(table=row, by=desk.author)
    messages.success(request, f"“{row.name}”已删去。")
    return redirect("report-tables")
