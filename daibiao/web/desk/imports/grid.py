"""The plan editor: the original sheet, overlaid with how it is read."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.catalogue import REGISTERS
from daibiao.exchange.asking.recording import open_problems
from daibiao.exchange.background.answering import open_questions
from daibiao.exchange.background.replanning import change_plan, read_sheet
from daibiao.exchange.editing.overlay import Overlay, RowView
from daibiao.exchange.execute.operators import OPERATORS, column_letter
from daibiao.exchange.models import ImportJob, JobRow, JobSheet
from daibiao.lib.refusal import Refused
from daibiao.web.desk.imports.access import get_job
from daibiao.web.desk.imports.plan_forms import BLOCKS, LAYOUTS, apply_form
from daibiao.web.desk.imports.preview import STATE_LABELS
from daibiao.web.desk.imports.wording import add_question_texts
from daibiao.web.paging import Page

ROWS_A_PAGE = 40


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_plan(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    desk, job, by = get_job(request, pk)
    if not job.is_open:
        return redirect("import-job", pk=pk)
    opened = get_object_or_404(JobSheet, pk=sheet, job=job)
    table_param = request.GET.get("table", "")[:4]
    table = int(table_param) if table_param.isdecimal() else opened.table
    if "figures" in request.GET and job.is_stale:
        return HttpResponse(status=204)
    try:
        reading = read_sheet(job, opened.file, opened.sheet)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import-job", pk=pk)
    table = min(table, len(reading.plan.tables) - 1)
    page = Page.asked(request, len(reading.original.rows), ROWS_A_PAGE)
    if request.method == "POST":
        try:
            table = change_plan(
                job=job,
                reading=reading,
                table=table,
                change=partial(apply_form, request.POST),
                by=by,
            )
        except Refused as error:
            messages.error(request, str(error))
        else:
            here = f"{request.path}?table={table}&page={page.number}"
            return redirect("import-job", pk=pk) if "leave" in request.POST else redirect(here)
    context = _context(job, Overlay(reading, table), table, page)
    context |= {"desk": desk, "sheet": opened, "chosen": request.GET.get("cell", "")}
    return render(request, "desk/imports/grid.html", context)


def _context(job: ImportJob, overlay: Overlay, table: int, page: Page) -> dict[str, Any]:
    sheet, plan = overlay.reading.plan, overlay.plan
    results = list(
        job.sheets.filter(round=job.round, file=sheet.file, sheet=sheet.sheet, table=table)
    )
    rows = list(overlay.rows(page.stretch))
    _add_results(job, results, rows, by_row=not overlay.sideways)
    return {
        "job": job,
        "overlay": overlay,
        "plan": plan,
        "table": table,
        "tables": sheet.tables,
        "results": results,
        "rows": rows,
        "page": replace(page, query=f"table={table}"),
        "here": f"?table={table}&page={page.number}",
        "first_column": column_letter(plan.first_column - 1),
        "last_column": column_letter(plan.last_column - 1) if plan.last_column else "",
        "registers": REGISTERS,
        "layouts": {
            name: label
            for name, label in LAYOUTS.items()
            if name in ("table", "sideways", "forms", plan.layout)
        },
        "blocks": BLOCKS,
        "operators": OPERATORS,
    }


def _answered_cells(line: JobRow, results: list[JobSheet]) -> Iterator[tuple[str, str]]:
    """Yield the cells of a row that an answer settled, with the values they now give."""
    columns = next(sheet.columns for sheet in results if sheet.pk == line.sheet_id)
    values = {
        name: cell_text for (name, *_), (cell_text, _) in zip(columns, line.cells, strict=False)
    }
    return ((p["cell"], values.get(p["field"], "")) for p in line.problems if p["answered"])


def _add_results(
    job: ImportJob, results: list[JobSheet], rows: list[RowView], *, by_row: bool
) -> None:
    """Label the rows with their states, and put each question under its first cell on the page."""
    by_number = {row.number: row for row in rows}
    cells = {cell.name: (row, cell) for row in rows for cell in row.cells}
    questions = {question.mark: question for question in open_questions(job)}
    add_question_texts(questions.values())
    job_rows = JobRow.objects.filter(sheet__in=results).order_by("line", "rank")
    for line in job_rows.filter(line__in=by_number) if by_row else job_rows:
        if by_row and not by_number[line.line].label:
            by_number[line.line].label = STATE_LABELS[line.state][0]
        for cell_name, value in _answered_cells(line, results):
            if cell_name in cells:
                cells[cell_name][1].meaning = value
        for problem in (problem for problem in open_problems(line) if problem["cell"] in cells):
            row, cell = cells[problem["cell"]]
            cell.asked = True
            if question := questions.pop(problem["question"], None):
                row.questions.append(question)
