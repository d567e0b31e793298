"""A list of an election as a workbook, for the county or the province's own system."""

from __future__ import annotations

from datetime import date
from typing import Any
from urllib.parse import quote

from django.db import models
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from daibiao.files.rules import MEDIA, FileKind
from daibiao.lib.sheets.table import Cell, SheetColumn, SheetRow, SheetTable, write
from daibiao.registers.actions import unlogged_columns
from daibiao.web.desk.elections.access import get_writable_election
from daibiao.web.desk.elections.books import ElectionList
from daibiao.web.desk.elections.rows import get_election_list

YES = "是"
NO = "否"


@require_safe
def export_list(request: HttpRequest, election: int, slug: str) -> HttpResponse:
    """Download all form fields except restricted ones, such as phone numbers."""
    access, definition = get_writable_election(request, election), get_election_list(slug)
    columns = export_columns(definition)
    rows = definition.of(access.election).prefetch_related(*definition.linked)
    table = SheetTable(
        tab=definition.name,
        title=f"{access.election.township}{access.election}{definition.name}",
        columns=tuple(SheetColumn(heading=str(column.verbose_name)) for column in columns),
        rows=[SheetRow(cells=[_cell(row, column) for column in columns]) for row in rows],
    )
    response = HttpResponse(write(table), content_type=MEDIA[FileKind.SHEET])
    name = quote(f"{access.election.township}{definition.name}.xlsx")
    response["Content-Disposition"] = f"attachment; filename=\"list.xlsx\"; filename*=UTF-8''{name}"
    return response


def export_columns(definition: ElectionList) -> list[Any]:
    closed = unlogged_columns(definition.table)
    return [
        definition.table._meta.get_field(name) for name in definition.wide if name not in closed
    ]


def _cell(row: models.Model, column: Any) -> Cell:
    if column.many_to_many:
        return "、".join(map(str, getattr(row, column.name).all()))
    value = getattr(row, column.name)
    if column.choices:
        return str(getattr(row, f"get_{column.name}_display")())
    if isinstance(value, bool):
        return YES if value else NO
    return value if value is None or isinstance(value, int | date) else str(value)
