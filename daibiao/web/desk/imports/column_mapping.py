"""Pages on which the user picks a sheet's register and maps its unrecognised columns."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.catalogue import BY_CODE, REGISTERS
from daibiao.exchange.jobs import lifecycle
from daibiao.exchange.layouts.tables.boundaries import split_blocks
from daibiao.exchange.layouts.tables.headers import Header
from daibiao.exchange.models import ImportJob, JobSheet
from daibiao.exchange.review.questions.column_mapping import (
    choices_of,
    guess_header,
    header_at,
    suggest_fields,
)
from daibiao.exchange.review.questions.column_questions import SheetQuestions, find_column_questions
from daibiao.exchange.write.learned_headings import hints_of
from daibiao.figures.unfilled_columns import counted_by_figures
from daibiao.lib.refusal import Refused
from daibiao.reading.headings import Heading
from daibiao.registers.register import Register
from daibiao.web.desk.imports.access import get_job
from daibiao.web.desk.imports.views import STEPS

SAMPLES = 3

NONE_OF_THEM = "-"


@dataclass(frozen=True)
class ColumnChoice:
    heading: Heading
    field: str
    samples: list[str]

    @property
    def name(self) -> str:
        return f"c{self.heading.column}"

    @property
    def label(self) -> str:
        over = self.heading.parent
        return f"{over} / {self.heading.text}" if over else self.heading.text


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def map_sheet_columns(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    desk, job, _ = get_job(request, pk)
    job_sheet = _current_sheet(job, get_object_or_404(JobSheet, pk=sheet, job=job))
    if job_sheet is None:
        messages.info(request, "这张表刚才重新核对过，请从这里再选。")
        return redirect("import-job", pk=pk)
    header = _chosen_header(request, job_sheet)
    if request.method == "POST":
        try:
            return _save_mapping(request, job_sheet, header)
        except Refused as error:  # what was chosen stays on the page
            messages.error(request, str(error))
    chosen_code = request.POST.get("register") or request.GET.get("register")
    register = _register(chosen_code or job_sheet.register)
    context = {
        "desk": desk,
        "job": job,
        "sheet": job_sheet,
        "steps": STEPS,
        "registers": REGISTERS,
        "register": register,
        "header": header,
        "tops": list(enumerate(job_sheet.top, start=1)),
        "fields": choices_of(register.code) if register else [],
        "columns": _column_choices(job_sheet, header, register, request.POST),
    }
    return render(request, "desk/imports/columns.html", context)


def _current_sheet(job: ImportJob, opened: JobSheet) -> JobSheet | None:
    """Return the sheet in the latest preview round, or None; the page may predate that round."""
    if opened.round == job.round:
        opened.job = job
        return opened
    same = job.sheets.filter(round=job.round, file=opened.file, sheet=opened.sheet)
    return same.filter(register=opened.register).first() or same.first()


def _chosen_header(request: HttpRequest, job_sheet: JobSheet) -> Header:
    number = request.POST.get("header") or request.GET.get("header", "")
    if number.isdecimal() and 1 <= int(number) <= len(job_sheet.top):
        return split_blocks(header_at(job_sheet.top, int(number) - 1))[0]
    return split_blocks(guess_header(job_sheet.top, job_sheet.header))[
        0
    ]  # of side-by-side tables, only the first is mapped


def _register(code: str) -> Register | None:
    return BY_CODE.get(code)


def _column_choices(
    job_sheet: JobSheet, header: Header, register: Register | None, posted: QueryDict
) -> list[ColumnChoice]:
    """Suggest a field for each column; the choices of a rejected post take precedence."""
    if register is None:
        return []
    fields = suggest_fields(job_sheet, header, register.code)
    fields |= {
        h.column: str(posted[f"c{h.column}"]) for h in header.headings if f"c{h.column}" in posted
    }
    body = job_sheet.top[header.row + header.height :]
    return [
        ColumnChoice(h, fields.get(h.column, ""), [r[h.column] for r in body if h.column < len(r)])
        for h in header.headings
    ]


def _save_mapping(request: HttpRequest, job_sheet: JobSheet, header: Header) -> HttpResponse:
    _, job, by = get_job(request, job_sheet.job_id)
    headings = list(header.headings)
    if "never" in request.POST:
        lifecycle.skip_sheet_always(sheet=job_sheet, headings=headings, by=by)
        messages.info(request, f"“{job_sheet.sheet}”不导入，以后同样的表也不再问。")
    elif "skip" in request.POST:
        lifecycle.skip_sheet(sheet=job_sheet, by=by)
        messages.info(request, f"“{job_sheet.sheet}”这次不导入。")
    else:
        register = request.POST.get("register", "")
        columns = {h: request.POST.get(f"c{h.column}", "") for h in headings}
        _validate_mapping(register, columns)
        lifecycle.name_columns(sheet=job_sheet, register=register, columns=columns, by=by)
        messages.success(request, f"“{job_sheet.sheet}”的列名记下了，以后同样的列名不用再认。")
    return redirect("import-job", pk=job.pk)


def _validate_mapping(register: str, columns: dict[Heading, str]) -> None:
    """Raise Refused unless at least one column is mapped, each to a different known field."""
    if register not in BY_CODE:
        raise Refused("请先选这张表是哪一本台账。")
    headings = {column.field: column.heading for column in BY_CODE[register].columns}
    chosen = [field for field in columns.values() if field]
    if not chosen or any(field not in headings for field in chosen):
        raise Refused("还没有指出一列。请至少说明一列是什么。")
    duplicate = next((field for field in chosen if chosen.count(field) > 1), None)
    if duplicate:
        raise Refused(f"“{headings[duplicate]}”选了两列，只能是一列。")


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
    mappings = [
        mapping for questions in sheets for mapping in _parse_mappings(questions, job, request.POST)
    ]
    try:
        if not mappings:
            raise Refused("还没有选。请至少说明一列或一张表。")
        lifecycle.map_sheets(job=job, mappings=mappings, by=by)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import-job", pk=pk)
    messages.success(request, "记下了，正在重新核对；以后同样的表不用再认。")
    return redirect("import-job", pk=pk)


def _parse_mappings(
    questions: SheetQuestions, job: ImportJob, posted: QueryDict
) -> Iterator[lifecycle.SheetMapping]:
    sheet = questions.sheet
    sheet.job = job
    header = guess_header(sheet.top, sheet.header)
    register = posted.get(f"r{sheet.place}", "")
    if register in {code for code, _ in questions.others}:
        fields = suggest_fields(sheet, header, register)
        yield lifecycle.SheetMapping(
            register, {h: fields.get(h.column, "") for h in header.headings}
        )
        return
    columns = {}
    if register == NONE_OF_THEM:  # keep the detected register; ignore its unread columns
        unread = {heading for heading, _ in sheet.unread}
        columns = {h: "" for h in header.headings if h.text.strip() in unread}
    for column in questions.columns:
        chosen = posted.get(f"c{sheet.place}-{column.heading.column}", "")
        if chosen == NONE_OF_THEM or chosen in dict(column.fields + column.others):
            columns[column.heading] = chosen.removeprefix(NONE_OF_THEM)
    if columns:
        others = [h for h in header.headings if h not in columns]
        yield lifecycle.SheetMapping(sheet.register, columns, others)
