"""Print a register's matching rows in the county's format, as PDF or Word."""

from __future__ import annotations

import io
from typing import Any

from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.documents import pdf, word_register
from daibiao.documents.printed_register import PrintedColumn, PrintedRegister
from daibiao.exports.audit_log import log_export
from daibiao.exports.blank_sheet import build_blank_sheet
from daibiao.exports.printed_rows import PrintedRows, format_printed_rows
from daibiao.exports.sheet import SheetPart
from daibiao.lib.date_text import format_day
from daibiao.lib.sheets.table import write
from daibiao.people.queries import author_of
from daibiao.places.models import Township
from daibiao.registers.author import Author
from daibiao.registers.columns import Column, Kind
from daibiao.registers.register import Register
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.registers.access import get_register
from daibiao.web.desk.registers.forms import (
    PrintForm,
)
from daibiao.web.desk.registers.list_query import ListQuery
from daibiao.web.desk.registers.listing import all_keys, year_path
from daibiao.web.form_input import (
    posted_data,
    status_of,
)

MAX_PRINTED_ROWS = 3000  # rows: about 150 sheets; nobody reads more on paper
NUMBERED = PrintedColumn(heading="序号", is_number=True, is_key=True)
FORM_SUFFIXES = ("簿", "账", "登记", "表", "名册", "记录", "计划", "安排")
WRITERS = {"pdf": pdf.write_register, "docx": word_register.write}


@require_http_methods(["GET", "POST"])
def print_register(request: HttpRequest, slug: str) -> HttpResponse | FileResponse:
    """Confirm the printout on GET; download it on POST."""
    desk, register = get_desk(request), get_register(slug)
    query = ListQuery.read(register, request.GET)
    keys = all_keys(register, desk.town, _year(desk, register, query), query)
    form = PrintForm(posted_data(request))
    if form.is_valid() and 0 < len(keys) <= MAX_PRINTED_ROWS:
        return _file(desk, register, query, frozenset(keys), form.cleaned_data)
    context = {
        "desk": desk,
        "form": form,
        "may_open": desk.may_unmask(register),
        "register": register,
        "wanted": query,
        "rows": len(keys),
        "most": MAX_PRINTED_ROWS,
        "too_many": len(keys) > MAX_PRINTED_ROWS,
        "by_year": bool(year_path(register)),
        "private": "、".join(column.heading for column in register.columns if column.restricted),
    }
    return render(request, "desk/registers/print.html", context, status=status_of(form))


@require_safe
def download_template(request: HttpRequest, slug: str) -> FileResponse:
    """The empty sheet to be filled in and imported."""
    desk, register = get_desk(request), get_register(slug)
    content = write(build_blank_sheet(register, desk.town, desk.year))
    filename = f"{desk.town}{desk.year}年{register.name}（空白表）.xlsx"
    return FileResponse(io.BytesIO(content), as_attachment=True, filename=filename)


def _year(desk: Desk, register: Register, query: ListQuery) -> int | None:
    return None if query.every_year or not year_path(register) else desk.year


def _file(
    desk: Desk, register: Register, query: ListQuery, keys: frozenset[int], chosen: dict[str, Any]
) -> FileResponse:
    year, ending = _year(desk, register, query), chosen["as"]
    unmasked = desk.may_unmask(register) and chosen["private"]
    # Paper lies about, so it is printed for anybody's eyes unless the user asks otherwise.
    part = SheetPart(keys=keys, year=year, viewer=desk.author if unmasked else Author())
    rows = format_printed_rows(register, desk.town, part, desk.year)
    content = WRITERS[ending](build_printout(register, desk.town, year, rows))
    if unmasked:
        log_export(register, desk.town, year, len(rows.rows), author_of(desk.user))
    filename = f"{desk.town}{f'{year}年' if year else ''}{register.name}.{ending}"
    return FileResponse(io.BytesIO(content), as_attachment=True, filename=filename)


def build_printout(
    register: Register, town: Township, year: int | None, printed: PrintedRows
) -> PrintedRegister:
    """Add the title, header lines and row numbers to the printed rows."""
    when = f"年度：{year}年" if year else f"截至：{format_day(timezone.localdate())}"
    names = (register.day, register.title, register.title.rpartition("__")[0])
    return PrintedRegister(
        title=f"{town.name}{f'{year}年' if year else ''}{form_title(register.name)}",
        lines=(f"填报单位：{town.name}人大主席团", when, f"共{len(printed.rows)}条"),
        columns=(NUMBERED, *(_column(column, names) for column in printed.columns)),
        rows=tuple((str(number), *row) for number, row in enumerate(printed.rows, start=1)),
    )


def form_title(name: str) -> str:
    """Return the form's title: 人代会 becomes 人代会登记表."""
    return name if name.endswith(FORM_SUFFIXES) else f"{name}登记表"


def _column(column: Column, names: tuple[str, ...]) -> PrintedColumn:
    unit = column.unit or ("元" if column.kind is Kind.MONEY else "")
    return PrintedColumn(
        heading=f"{column.heading}（{unit}）" if unit else column.heading,
        is_number=column.kind in {Kind.NUMBER, Kind.MONEY, Kind.DATE},
        is_key=column.field in names,
    )
