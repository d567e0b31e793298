"""The import plan editor: the original sheet overlaid with how it is read, and its forms."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partial
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.catalogue import REGISTERS
from daibiao.exchange.execute.operators import OPERATORS, column_letter
from daibiao.exchange.jobs.answers import open_questions
from daibiao.exchange.jobs.plan_changes import change_plan, read_sheet
from daibiao.exchange.models import ImportJob, JobRow, JobSheet
from daibiao.exchange.plan.model import Edit, PlanError, Step
from daibiao.exchange.review.editor.changes import Frame, PlanEditor
from daibiao.exchange.review.editor.overlay import Overlay, RowView
from daibiao.exchange.review.questions.preview_store import open_problems
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.formulas import column_of
from daibiao.web.desk.imports.access import get_job
from daibiao.web.desk.imports.preview import STATE_LABELS
from daibiao.web.desk.imports.question_text import add_question_texts
from daibiao.web.paging import Page, requested_page

LAYOUTS = {
    "table": "一行一条记录",
    "sideways": "一列一条记录",
    "forms": "一张登记表一条记录",
    "cards": "一段一个小组",
    "chain": "群里的接龙",
    "months": "按月排列",
}
BLOCKS = {"none": "各列不重复", "beside": "同样的列左右并排", "timed": "同样的列按轮次或年度重复"}
EMPTY_MEANING = "留空"
MAX_TEXT = 5000
STALE = "页面已过期，请刷新后再改。"

ROWS_A_PAGE = 40


# Parse the forms of the plan editor into changes.


def apply_form(data: QueryDict, editor: PlanEditor) -> None:
    """Make the change that the pressed button names. Raises PlanError."""
    _CHANGES[_one_of(data, "do", _CHANGES)](editor, data)


def _one_of(data: QueryDict, name: str, allowed: Any) -> Any:
    if data.get(name) not in allowed:
        raise PlanError(STALE)
    return data[name]


def _text(data: QueryDict, name: str) -> str:
    text = data.get(name, "").replace("\r\n", "\n").replace("\0", "")
    if len(text) > MAX_TEXT:
        raise PlanError(f"最多填 {MAX_TEXT} 个字。")
    return text


def _number(data: QueryDict, name: str) -> int:
    text = _text(data, name).strip()
    if not re.fullmatch(r"\d{0,7}", text):
        raise PlanError("行数请填数字，例如 3。")
    return int(text or 0)


def _column(data: QueryDict, name: str) -> int | None:
    text = _text(data, name).strip().upper()
    if not re.fullmatch(r"[A-Z]{0,2}", text):
        raise PlanError("列请填字母，例如 B。")
    return column_of(text) + 1 if text else None


def _set_frame(editor: PlanEditor, data: QueryDict) -> None:
    frame = Frame(
        layout=_one_of(data, "layout", LAYOUTS),
        first_row=_number(data, "first_row") or 1,
        last_row=_number(data, "last_row") or None,
        first_column=_column(data, "first_column") or 1,
        last_column=_column(data, "last_column"),
        header_size=_number(data, "header_size"),
    )
    editor.set_frame(frame)
    editor.set_register(_text(data, "register"))


def _pairs(data: QueryDict, keys: str, values: str) -> dict[str, str]:
    names = (name.replace("\r\n", "\n") for name in data.getlist(keys))
    return dict(zip(names, map(str.strip, data.getlist(values)), strict=False))


def _set_words(editor: PlanEditor, data: QueryDict) -> None:
    meanings = _pairs(data, "word", "meaning").items()
    editor.set_words(
        _text(data, "column"),
        {word: "" if text == EMPTY_MEANING else text or None for word, text in meanings},
    )


def _set_switches(editor: PlanEditor, data: QueryDict) -> None:
    editor.set_switches(data.getlist("on"))
    editor.set_blocks(_one_of(data, "blocks", BLOCKS))


_CHANGES: dict[str, Callable[[PlanEditor, QueryDict], None]] = {
    "frame": _set_frame,
    "words": _set_words,
    "switches": _set_switches,
    "alternative": lambda editor, data: editor.choose_alternative(
        _text(data, "register"), _one_of(data, "layout", LAYOUTS)
    ),
    "confirm": lambda editor, _: editor.confirm(),
    "skip": lambda editor, _: editor.skip(),
    "reset": lambda editor, _: editor.reset(),
    "add_table": lambda editor, _: editor.add_table(),
    "columns": lambda editor, data: editor.set_columns(_pairs(data, "column", "use")),
    "constant": lambda editor, data: editor.set_constant(
        _text(data, "field"), _text(data, "text").strip()
    ),
    "add_step": lambda editor, data: editor.add_step(
        Step(_one_of(data, "op", OPERATORS), data.getlist("column"), _text(data, "text"))
    ),
    "remove_step": lambda editor, data: editor.remove_step(_number(data, "step")),
    "cell": lambda editor, data: editor.edit(
        Edit(_number(data, "row"), _number(data, "column"), _text(data, "text").strip())
    ),
    "skip_row": lambda editor, data: editor.edit(Edit(_number(data, "row"), action="skip")),
    "record_row": lambda editor, data: editor.edit(Edit(_number(data, "row"), action="record")),
}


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
        return HttpResponse(status=HTTPStatus.NO_CONTENT)
    try:
        reading = read_sheet(job, opened.file, opened.sheet)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import-job", pk=pk)
    table = min(table, len(reading.plan.tables) - 1)
    page = requested_page(request, len(reading.original.rows), ROWS_A_PAGE)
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
    page.query = f"table={table}"
    rows = list(overlay.rows(page.bounds))
    _add_results(job, results, rows, by_row=not overlay.sideways)
    return {
        "job": job,
        "overlay": overlay,
        "plan": plan,
        "table": table,
        "tables": sheet.tables,
        "results": results,
        "rows": rows,
        "page": page,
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
