"""Pages on which the user picks a sheet's register and maps its unrecognised columns."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.catalogue import BY_CODE, REGISTERS
from daibiao.exchange.jobs import lifecycle
from daibiao.exchange.layouts.tables.boundaries import split_blocks
from daibiao.exchange.layouts.tables.headers import Header
from daibiao.exchange.models import ImportJob, JobSheet
from daibiao.exchange.review.questions.column_mapping import (
    guess_header,
    header_at,
    suggest_fields,
)
from daibiao.exchange.review.questions.column_questions import SheetQuestions, find_column_questions
from daibiao.exchange.write.learned_headings import hints_of
from daibiao.figures.unfilled_columns import counted_by_figures
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author
from daibiao.web.desk.imports.access import get_job
from daibiao.web.desk.imports.mapping_forms import (
    NO_REGISTER,
    ColumnQuestionsForm,
    ColumnsForm,
    SheetForm,
)
from daibiao.web.desk.imports.views import STEPS
from daibiao.web.desk.rejected_forms import render_rejected, write_if_valid
from daibiao.web.form_input import (
    cleaned_or_refused,
    posted_data,
)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def map_sheet_columns(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    desk, job, by = get_job(request, pk)
    job_sheet = _current_sheet(job, get_object_or_404(JobSheet, pk=sheet, job=job))
    if job_sheet is None:
        messages.info(request, "这张表刚才重新核对过，请从这里再选。")
        return redirect("import-job", pk=pk)
    posted = SheetForm(request.POST, len(job_sheet.top))
    linked = SheetForm(request.GET, len(job_sheet.top))
    chosen = {
        name: posted.cleaned_data.get(name) or linked.cleaned_data.get(name)
        for name in ("register", "header")
    }
    header = _header_at(job_sheet, chosen["header"])
    register = BY_CODE.get(chosen["register"] or job_sheet.register)
    form = None
    if register is not None:
        suggested = suggest_fields(job_sheet, header, register.code)
        form = ColumnsForm(posted_data(request), register, header.headings, suggested)
    status = HTTPStatus.OK
    if request.method == "POST":
        try:
            if message := _save_mapping(job_sheet, header, posted, form, by):
                messages.success(request, message)
                return redirect("import-job", pk=pk)
        except Refused as error:
            messages.error(request, str(error))
        status = HTTPStatus.UNPROCESSABLE_ENTITY
    context = {
        "desk": desk,
        "job": job,
        "sheet": job_sheet,
        "steps": STEPS,
        "registers": REGISTERS,
        "register": register,
        "header": header,
        "tops": list(enumerate(job_sheet.top, start=1)),
        "form": form,
        "columns": _with_samples(form, job_sheet, header) if form else [],
    }
    return render(request, "desk/imports/columns.html", context, status=status)


def _current_sheet(job: ImportJob, opened: JobSheet) -> JobSheet | None:
    """Return the sheet in the latest preview round, or None; the page may predate that round."""
    if opened.round == job.round:
        opened.job = job
        return opened
    same = job.sheets.filter(round=job.round, file=opened.file, sheet=opened.sheet)
    return same.filter(register=opened.register).first() or same.first()


def _header_at(job_sheet: JobSheet, row: int | None) -> Header:
    """Return the header in that row, or the guessed one; of side-by-side tables, the first."""
    top = job_sheet.top
    return split_blocks(header_at(top, row - 1) if row else guess_header(top, job_sheet.header))[0]


def _with_samples(
    form: ColumnsForm, job_sheet: JobSheet, header: Header
) -> list[tuple[forms.BoundField, list[str]]]:
    """Return each column's field with the column's first cells."""
    body = job_sheet.top[header.row + header.height :]
    return [
        (form[name], [row[heading.column] for row in body if heading.column < len(row)])
        for name, heading in form.headings.items()
    ]


def _save_mapping(
    job_sheet: JobSheet, header: Header, posted: SheetForm, form: ColumnsForm | None, by: Author
) -> str:
    """Return what was done; "" if the columns have errors, left on `form`. Raises Refused."""
    cleaned = cleaned_or_refused(posted)
    if cleaned["never"]:
        lifecycle.skip_sheet_always(sheet=job_sheet, headings=list(header.headings), by=by)
        return f"“{job_sheet.sheet}”不导入，以后同样的表也不再问。"
    if cleaned["skip"]:
        lifecycle.skip_sheet(sheet=job_sheet, by=by)
        return f"“{job_sheet.sheet}”这次不导入。"
    if form is None or not cleaned["register"]:
        raise Refused(NO_REGISTER)
    if not form.is_valid():
        return ""
    lifecycle.name_columns(
        sheet=job_sheet, register=cleaned["register"], columns=form.columns, by=by
    )
    return f"“{job_sheet.sheet}”的列名记下了，以后同样的列名不用再认。"


# Questions about the unrecognised columns of partly read sheets.


def column_questions(job: ImportJob, sheets: Iterable[JobSheet]) -> list[SheetQuestions]:
    return _cached_questions(job.folder, job.round) if any(sheet.unread for sheet in sheets) else []


@lru_cache(maxsize=16)
def _cached_questions(folder: str, round_number: int) -> list[SheetQuestions]:
    """Cache by preview round, because every answer reloads the page."""
    job = ImportJob.objects.select_related("township").get(folder=folder)
    sheets = job.sheets.filter(round=round_number)
    return find_column_questions(sheets, hints_of(job.township), counted_by_figures())


@require_POST
def save_column_choices(request: HttpRequest, pk: int) -> HttpResponse:
    """Save the column choices for all sheets at once."""
    _, job, by = get_job(request, pk)
    sheets = _cached_questions(job.folder, job.round)
    for questions in sheets:
        questions.sheet.job = job
    form = ColumnQuestionsForm(request.POST, sheets)
    back = reverse("import-job", args=[pk])
    if write_if_valid(
        form, lambda cleaned: lifecycle.map_sheets(job=job, mappings=cleaned["mappings"], by=by)
    ):
        messages.success(request, "记下了，正在重新核对；以后同样的表不用再认。")
    elif sheets:
        return render_rejected(request, form, "要您认一下的表", back)
    else:
        messages.info(request, "刚才重新核对过，已经没有要认的表了。")
    return redirect(back)
