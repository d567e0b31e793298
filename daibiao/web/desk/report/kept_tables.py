"""Rename or delete a saved county table (上级报表)."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from daibiao.reports.county_tables.workbooks import delete_table, rename_table
from daibiao.web.desk.report.tables import get_table, must_write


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
