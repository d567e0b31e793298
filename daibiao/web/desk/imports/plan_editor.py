"""The view that shows one sheet of an import, annotated with how it is read, and edits that."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.importing.detect.column_doubts import KEEP_IN_REMARK, LEAVE_OUT
from daibiao.office.importing.execute.choices import DONE_UNDATED
from daibiao.office.importing.execute.operators import OPERATORS
from daibiao.office.importing.jobs.confirmation import save_replies
from daibiao.office.importing.jobs.plan_changes import (
    change_plan,
    check_corrected_upload,
    current_round,
    preview_file,
    read_sheet,
)
from daibiao.office.importing.layouts.parsers.event_rows import KIND_NAMES
from daibiao.office.importing.models import ImportJob, JobQuestion, JobRow, JobSheet
from daibiao.office.importing.pipeline import SheetReading
from daibiao.office.importing.plan.guesses import GuessKind
from daibiao.office.importing.plan.model import IGNORE, REMARK, TablePlan
from daibiao.office.importing.review.editor.changes import PlanEditor
from daibiao.office.importing.review.editor.overlay import PlanOverlay, RowView
from daibiao.office.importing.review.questions.preview_store import open_problems
from daibiao.records.catalogue import BY_CODE
from daibiao.web.desk.imports.access import get_job_for_grid
from daibiao.web.desk.imports.glance import ABOUT_ONE_COLUMN, describe_page, list_choices
from daibiao.web.desk.imports.job import describe_upload
from daibiao.web.desk.imports.plan_forms import (
    BLOCKS,
    FORMS,
    UNITS,
    CellForm,
    FrameForm,
    PlanButtonForm,
    PlanChangeForm,
    TableReadingForm,
)
from daibiao.web.desk.imports.preview import STATE_LABELS
from daibiao.web.desk.imports.question_text import add_question_texts
from daibiao.web.form_input import describe_errors, posted_data, status_of
from daibiao.web.paging import Page, requested_page

ROWS_A_PAGE = 40


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_plan(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    desk, job, by = get_job_for_grid(request, pk)
    if not job.is_open:
        return redirect("import-job", pk=pk)
    opened = get_object_or_404(JobSheet, pk=sheet, job=job)
    is_poll = "figures" in request.GET
    if not is_poll:
        check_corrected_upload(job=job, by=by, staying_in=opened.file)
    number = current_round(job, opened.file, opened.sheet)
    if is_poll and number is None:
        return HttpResponse(status=HTTPStatus.NO_CONTENT)
    try:
        reading = read_sheet(job, opened.file, opened.sheet)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import-job", pk=pk)
    table = min(_requested_table(request, opened), len(reading.plan.tables) - 1)
    page = requested_page(request, len(reading.original.rows), ROWS_A_PAGE)
    rejected: dict[str, PlanChangeForm] = {}
    button = PlanButtonForm(posted_data(request))
    if button.is_valid():
        action = button.cleaned_data["do"]
        form = rejected[action] = FORMS[action](request.POST, auto_id=f"{action}-%s")
        rejected |= form.parts
        press = _Submission(
            job, reading, table, [] if number is None else _results(job, number, reading, table), by
        )
        if response := press.respond(request, form, page):
            return response
    if wrong := "".join(map(describe_errors, [button, *rejected.values()])):
        messages.error(request, wrong)
    context = _context(job, number, reading, table, page)
    context |= _summary_context(job, context["results"], rejected.get("reading"))
    context |= {
        "desk": desk,
        "sheet": opened,
        "opened": opened,
        "table": table,
        "chosen": request.GET.get("cell", ""),
    }
    if is_poll:
        return render(request, "desk/imports/grid_results.html", context)
    context |= _form_context(context["overlay"], rejected)
    context |= describe_upload(desk, job, [*job.sheets.filter(round=job.round)])
    return render(
        request, "desk/imports/review.html", context, status=status_of(button, *rejected.values())
    )


def _requested_table(request: HttpRequest, opened: JobSheet) -> int:
    text = request.GET.get("table", "")[:4]
    return int(text) if text.isdecimal() else opened.table


def _results(
    job: ImportJob, number: int | None, reading: SheetReading, table: int
) -> list[JobSheet]:
    """Return a table's results by register in preview `number`; for None, in the last preview."""
    plan, shown = reading.plan, job.round if number is None else number
    return list(job.sheets.filter(round=shown, file=plan.file, sheet=plan.sheet, table=table))


@dataclass
class _Submission:
    """One submitted form of the sheet editor; `pages` is empty while the preview is pending."""

    job: ImportJob
    reading: SheetReading
    table: int
    pages: list[JobSheet]
    by: Author

    def respond(
        self, request: HttpRequest, form: PlanChangeForm, page: Page
    ) -> HttpResponse | None:
        """Apply the form and return the redirect; None if that left errors on the form."""
        place = self._run(form)
        if place is None:
            return None
        if form.cleaned_data["leave"]:
            return redirect("import-job", pk=self.job.pk)
        return redirect(f"{request.path}?table={place}&page={page.number}#sheet")

    def _run(self, form: PlanChangeForm) -> int | None:
        """Apply the form; return the table's new index in the plan, or None on form errors."""
        if not form.is_valid():
            return None
        try:
            if isinstance(form, TableReadingForm):
                return self._read_again(form)
            return self._change_plan(form)
        except Refused as error:
            form.add_error(None, str(error))
            return None

    def _change_plan(self, form: PlanChangeForm) -> int:
        return change_plan(
            job=self.job,
            reading=self.reading,
            table=self.table,
            change=form.apply,
            by=self.by,
            only_its_file=True,
        )

    def _read_again(self, form: TableReadingForm) -> int:
        """Store the form's replies and plan changes; return the table's new index in the plan."""
        job, by = self.job, self.by
        editor = PlanEditor(self.reading, self.table)
        guesses = (guess for page in self.pages for guess in page.guesses)
        asked = {g["question"]: g["subject"] for g in guesses if g["code"] in ABOUT_ONE_COLUMN}
        replies = form.combine_replies(editor.table, asked)
        form.apply(editor)
        if editor.is_changed:
            editor.result()  # refuses an impossible change before any reply is stored
            if save_replies(job=job, pages=self.pages, replies=replies, by=by):
                # The changes go on top of the answers, as they would in a press of their own.
                form.shown, plan = PlanEditor(self.reading, self.table), self.reading.plan
                job.refresh_from_db()
                self.reading = read_sheet(job, plan.file, plan.sheet)
            by_column = _replies_by_column(self.pages, editor.table)
            save_replies(job=job, pages=self.pages, replies=by_column, by=by)
            return self._change_plan(form)
        if save_replies(job=job, pages=self.pages, replies=form.replies, by=by):
            preview_file(job=job, file=self.reading.plan.file, by=by)
        return self.table


def _replies_by_column(pages: list[JobSheet], plan: TablePlan) -> dict[str, str]:
    """Return, by question key, the replies implied by the fields chosen for unclear columns.

    Stored as replies, they also apply to the upload's other tables.
    """
    replies = {}
    for page in (page for page in pages if page.register and page.register == plan.register):
        labels = {column.field: column.heading for column in BY_CODE[page.register].columns}
        labels |= {IGNORE: LEAVE_OUT, REMARK: KEEP_IN_REMARK}
        for guess in page.guesses:
            column = plan.column(guess["subject"])
            label = labels.get(column.use, "") if column else ""
            if guess["code"] == GuessKind.UNDECIDED_COLUMN and label in guess["choices"]:
                replies[guess["question"]] = label
    return replies


def _summary_context(
    job: ImportJob, results: list[JobSheet], posted: PlanChangeForm | None
) -> dict[str, Any]:
    """Return the template context for the statistics and choices shown above a sheet's cells."""
    choices = list_choices(
        job, results, posted.replies if isinstance(posted, TableReadingForm) else {}
    )
    summaries = [result.summary for result in results if result.summary]
    has_new_words = any(summary["new_marks"] for summary in summaries)
    return {
        "pages": [describe_page(result) for result in results],
        "facts": [fact for summary in summaries for fact in summary.get("facts", ())],
        "choices": choices,
        "undecided": [choice.column for choice in choices if not choice.reply],
        "only_new": has_new_words and not any(summary["is_new"] for summary in summaries),
    }


def _form_context(overlay: PlanOverlay, rejected: dict[str, PlanChangeForm]) -> dict[str, Any]:
    """Return what the page's forms show; `rejected` holds the posted one and its parts."""
    context: dict[str, Any] = {"rejected": rejected}
    frame_form = FrameForm(auto_id="frame-%s")
    for form in rejected.values():
        form.show_input(overlay)
        if isinstance(form, FrameForm):
            frame_form = form
        elif isinstance(form, CellForm):
            context["chosen"] = form.cell
    unplaced = (form for form in rejected.values() if not isinstance(form, CellForm))
    context["errors"] = [text for form in unplaced for text in form.error_texts]
    return context | {"frame_form": frame_form.fit_to(overlay.plan)}


def _context(
    job: ImportJob, number: int | None, reading: SheetReading, table: int, page: Page
) -> dict[str, Any]:
    """Return the sheet editor's template context; `number` is None while a preview is pending."""
    results = _results(job, number, reading, table)
    summaries = [result.summary for result in results if result.summary and number is not None]
    overlay = PlanOverlay(reading, table, summaries)
    sheet, plan, page.query = reading.plan, overlay.plan, f"table={table}"
    shown = job.round if number is None else number
    rows = list(overlay.rows(page.bounds))
    supplied = overlay.supply(rows)
    above = [guess["question"] for result in results for guess in result.guesses]
    questions = job.questions.filter(round=shown, said="").exclude(mark__in=above)
    _add_results(questions, results, rows, by_row=not overlay.sideways)
    return {
        "job": job,
        "is_counting": number is None,
        "overlay": overlay,
        "plan": plan,
        "tables": sheet.tables,
        "results": results,
        "rows": rows,
        "supplied": supplied,
        "kind_names": KIND_NAMES,
        "span": 1 + bool(overlay.event_kinds) + len(supplied) + overlay.width,
        "page": page,
        "here": f"?{page.query}&page={page.number}",
        "units": UNITS,
        "fill_texts": ("是", "否", DONE_UNDATED),
        "blocks": BLOCKS,
        "operators": OPERATORS,
    }


def _answered_cells(line: JobRow, results: list[JobSheet]) -> Iterator[tuple[str, str]]:
    """Yield (cell name, resulting value) for each answered question of a preview row."""
    columns = next(sheet.columns for sheet in results if sheet.pk == line.sheet_id)
    values = {
        name: cell_text for (name, *_), (cell_text, _) in zip(columns, line.cells, strict=False)
    }
    return ((p["cell"], values.get(p["field"], "")) for p in line.problems if p["answered"])


def _add_results(
    asked: Iterable[JobQuestion], results: list[JobSheet], rows: list[RowView], *, by_row: bool
) -> None:
    """Label the rows with their states, and put each question under its first cell on the page."""
    by_number = {row.number: row for row in rows}
    cells = {cell.name: (row, cell) for row in rows for cell in row.cells}
    questions = {question.mark: question for question in asked}
    add_question_texts(questions.values())
    job_rows = JobRow.objects.filter(sheet__in=results).order_by("line", "rank")
    wanted_rows = job_rows.filter(line__in=by_number) if by_row else job_rows
    for line in wanted_rows:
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
