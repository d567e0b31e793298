"""Questions about the unrecognised columns of partly read sheets."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import lru_cache

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from daibiao.exchange.asking.column_mapping import guess_header, suggest_fields
from daibiao.exchange.asking.column_questions import SheetQuestions, find_column_questions
from daibiao.exchange.background import jobs
from daibiao.exchange.importing.learning import hints_of
from daibiao.exchange.models import ImportJob, JobSheet
from daibiao.figures.unfilled import counted_by_figures
from daibiao.lib.refusal import Refused
from daibiao.web.desk.imports.access import get_job

NONE_OF_THEM = "-"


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
        jobs.map_sheets(job=job, mappings=mappings, by=by)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import-job", pk=pk)
    messages.success(request, "记下了，正在重新核对；以后同样的表不用再认。")
    return redirect("import-job", pk=pk)


def _parse_mappings(
    questions: SheetQuestions, job: ImportJob, posted: QueryDict
) -> Iterator[jobs.SheetMapping]:
    sheet = questions.sheet
    sheet.job = job
    header = guess_header(sheet.top, sheet.header)
    register = posted.get(f"r{sheet.place}", "")
    if register in {code for code, _ in questions.others}:
        fields = suggest_fields(sheet, header, register)
        yield jobs.SheetMapping(register, {h: fields.get(h.column, "") for h in header.headings})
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
        yield jobs.SheetMapping(sheet.register, columns, others)
