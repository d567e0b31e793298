"""A sheet that the machine was unsure of: a person says what it is and which column is which."""

from __future__ import annotations

from dataclasses import dataclass

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.catalogue import BY_CODE, REGISTERS
from daibiao.exchange.asking.column_mapping import (
    choices_of,
    guess_header,
    header_at,
    suggest_fields,
)
from daibiao.exchange.background import jobs
from daibiao.exchange.models import ImportJob, JobSheet
from daibiao.exchange.tables.finding import split_blocks
from daibiao.exchange.tables.headers import Header
from daibiao.lib.refusal import Refused
from daibiao.reading.headings import Heading
from daibiao.registers.register import Register
from daibiao.web.desk.imports.access import job_of
from daibiao.web.desk.imports.views import STEPS

SAMPLES = 3


@dataclass(frozen=True)
class ColumnChoice:
    heading: Heading
    field: str
    samples: list[str]

    @property
    def name(self) -> str:
        return f"c{self.heading.column}"

    @property
    def words(self) -> str:
        over = self.heading.parent
        return f"{over} / {self.heading.text}" if over else self.heading.text


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sheet(request: HttpRequest, pk: int, sheet: int) -> HttpResponse:
    desk, job, _ = job_of(request, pk)
    asked = newest_of(job, get_object_or_404(JobSheet, pk=sheet, job=job))
    if asked is None:
        messages.info(request, "这张表刚才重新核对过，请从这里再选。")
        return redirect("import-job", pk=pk)
    header = _header(request, asked)
    if request.method == "POST":
        try:
            return _taken(request, asked, header)
        except Refused as error:  # what was chosen stays on the page
            messages.error(request, str(error))
    chosen_code = request.POST.get("register") or request.GET.get("register")
    register = _register(chosen_code or asked.register)
    context = {
        "desk": desk,
        "job": job,
        "sheet": asked,
        "steps": STEPS,
        "registers": REGISTERS,
        "register": register,
        "header": header,
        "tops": list(enumerate(asked.top, start=1)),
        "fields": choices_of(register.code) if register else [],
        "columns": _choices(asked, header, register, request.POST),
    }
    return render(request, "desk/imports/columns.html", context)


def newest_of(job: ImportJob, opened: JobSheet) -> JobSheet | None:
    """The same sheet as it was last looked at: the page may have been opened before that."""
    if opened.round == job.round:
        opened.job = job
        return opened
    same = job.sheets.filter(round=job.round, file=opened.file, sheet=opened.sheet)
    return same.filter(register=opened.register).first() or same.first()


def _header(request: HttpRequest, asked: JobSheet) -> Header:
    number = request.POST.get("header") or request.GET.get("header", "")
    if number.isdecimal() and 1 <= int(number) <= len(asked.top):
        return split_blocks(header_at(asked.top, int(number) - 1))[0]
    return split_blocks(guess_header(asked.top, asked.header))[
        0
    ]  # of tables side by side one is asked


def _register(code: str) -> Register | None:
    return BY_CODE.get(code)


def _choices(
    asked: JobSheet, header: Header, register: Register | None, given: QueryDict
) -> list[ColumnChoice]:
    """``given`` is what was chosen before and could not be taken."""
    if register is None:
        return []
    fields = suggest_fields(asked, header, register.code)
    fields |= {
        h.column: str(given[f"c{h.column}"]) for h in header.headings if f"c{h.column}" in given
    }
    body = asked.top[header.row + header.height :]
    return [
        ColumnChoice(h, fields.get(h.column, ""), [r[h.column] for r in body if h.column < len(r)])
        for h in header.headings
    ]


def _taken(request: HttpRequest, asked: JobSheet, header: Header) -> HttpResponse:
    _, job, by = job_of(request, asked.job_id)
    headings = list(header.headings)
    if "never" in request.POST:
        jobs.skip_sheet_always(sheet=asked, headings=headings, by=by)
        messages.info(request, f"“{asked.sheet}”不导入，以后同样的表也不再问。")
    elif "skip" in request.POST:
        jobs.skip_sheet(sheet=asked, by=by)
        messages.info(request, f"“{asked.sheet}”这次不导入。")
    else:
        register = request.POST.get("register", "")
        columns = {h: request.POST.get(f"c{h.column}", "") for h in headings}
        demand_sensible(register, columns)
        jobs.name_columns(sheet=asked, register=register, columns=columns, by=by)
        messages.success(request, f"“{asked.sheet}”的列名记下了，以后同样的列名不用再认。")
    return redirect("import-job", pk=job.pk)


def demand_sensible(register: str, columns: dict[Heading, str]) -> None:
    """Raises Refused."""
    if register not in BY_CODE:
        raise Refused("请先选这张表是哪一本台账。")
    known = {column.field: column.heading for column in BY_CODE[register].columns}
    chosen = [field for field in columns.values() if field]
    if not chosen or any(field not in known for field in chosen):
        raise Refused("还没有指出一列。请至少说明一列是什么。")
    twice = next((field for field in chosen if chosen.count(field) > 1), None)
    if twice:
        raise Refused(f"“{known[twice]}”选了两列，只能是一列。")
