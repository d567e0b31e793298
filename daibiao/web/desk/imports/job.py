"""One import: how far it is, what it found, what a person does about it."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from daibiao.elections.queries import elections_of
from daibiao.exchange.asking.workbook import read_answers
from daibiao.exchange.background import jobs
from daibiao.exchange.background.answering import (
    SKIPPED,
    answer,
    answer_everywhere,
    answer_missing,
    open_questions,
    take_suggestions,
    workbook_of,
)
from daibiao.exchange.detect.contents import CONTENTS
from daibiao.exchange.detect.unknown import EMPTY
from daibiao.exchange.examining.decisions import WHOLE_ROW
from daibiao.exchange.explained.code_tables import EXPLAINED
from daibiao.exchange.importing import jobfiles
from daibiao.exchange.importing.jobfiles import (
    folder,
    new_name,
    progress_of,
    remove,
    silent_for,
    store_upload,
)
from daibiao.exchange.importing.retained_workbooks import digest_of
from daibiao.exchange.importing.sources import superseded_digests
from daibiao.exchange.models import ImportBatch, ImportJob, JobRow, JobSheet, JobState
from daibiao.exchange.tables.election_tables import election_table_kind
from daibiao.lib.refusal import Refused
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.imports.access import job_of
from daibiao.web.desk.imports.asked import asked_of
from daibiao.web.desk.imports.cuts import cut_of
from daibiao.web.desk.imports.listing import written
from daibiao.web.desk.imports.preview import StateTally, asked_rows, tables, tally
from daibiao.web.desk.imports.uncountable import uncountable
from daibiao.web.desk.imports.views import STEPS
from daibiao.web.desk.imports.wording import add_words

WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
SILENT_SECONDS = 60
QUESTIONS_SHOWN = 40
LARGEST_ANSWERS = 20 * 1024 * 1024


@never_cache
@require_safe
def job(request: HttpRequest, pk: int) -> HttpResponse:
    desk, job, _ = job_of(request, pk)
    context = {"desk": desk, "job": job, "steps": STEPS, "names": names_of(job)}
    if job.is_running:
        return render(request, "desk/imports/running.html", context | _progress(job))
    if job.state == JobState.ASKING:
        asked = jobs.open_sheets(job)
        return render(request, "desk/imports/asking.html", context | {"sheets": asked})
    if job.state == JobState.READY:
        return render(request, "desk/imports/preview.html", context | _preview(request, job))
    batch = ImportBatch.objects.filter(pk=job.batch or 0).first()
    context["done"] = done = written(batch) if batch else None
    if done is not None:
        slugs = {slug for slug, *_ in done.registers}
        context["uncountable"] = uncountable(job.township, job.year, slugs)
    _show_its_year(request, batch)
    context["desk"] = desk_of(request)  # the year may just have changed
    return render(request, "desk/imports/ended.html", context)


def _show_its_year(request: HttpRequest, batch: ImportBatch | None) -> None:
    """Switch the desk to the year of a new import, once."""
    if batch is not None and request.session.get("imported") != batch.pk:
        request.session["imported"] = batch.pk
        request.session["year"] = max(batch.told.get("years", [batch.year]))


def names_of(job: ImportJob) -> str:
    names = [name for name, *_ in job.files]
    more = f"等 {len(names)} 个文件" if names[2:] else ""
    return "、".join(f"《{name}》" for name in names[:2]) + more


def _progress(job: ImportJob) -> dict[str, object]:
    progress = progress_of(job.folder)
    silent = job.state != JobState.WAITING and silent_for(job.folder) > SILENT_SECONDS
    return {"progress": progress, "silent": silent}


def _old_versions(job: ImportJob) -> list[str]:
    superseded, folder = superseded_digests(job.township), jobfiles.folder(job.folder)
    paths = {name: folder / stored for name, stored, _ in job.files} if superseded else {}
    return [name for name, path in paths.items() if path.exists() and digest_of(path) in superseded]


def _preview(request: HttpRequest, job: ImportJob) -> dict[str, object]:
    sheets = {sheet.pk: sheet for sheet in job.sheets.filter(round=job.round)}
    is_picture = any(sheet.cuts for sheet in sheets.values())  # every value is compared
    rows, state, page = asked_rows(request, job, "all" if is_picture else "")
    read = [sheet for sheet in sheets.values() if sheet.register]
    asked = open_questions(job)
    _add_cuts(asked, sheets.values())
    add_words(asked)
    backed = [question for question in asked if question.is_backed]
    return {
        "old_versions": _old_versions(job),
        "tally": tally(job),
        "state": state,
        "page": page,
        "tables": tables(rows[page.stretch], sheets, job),
        **_cards(sheets.values()),
        "records": sum(sheet.records for sheet in read),
        "uncounted": [sheet for sheet in read if sheet.uncounted],
        "unread": [
            (sheet, _elsewhere(job, sheet))
            for sheet in sheets.values()
            if not sheet.register and sheet.why not in (EMPTY, EXPLAINED, CONTENTS)
        ],
        "unsure": asked_of(job, read),
        "asked": asked[:QUESTIONS_SHOWN],
        "more_asked": len(asked[QUESTIONS_SHOWN:]),
        "backed": len(backed),
        "backed_rows": sum(question.rows for question in backed),
        "narrowed": request.GET.get("question", ""),
    }


def _cards(sheets: Collection[JobSheet]) -> dict[str, Any]:
    return {
        "sheets": [sheet for sheet in sheets if sheet.register],
        "missing": [(sheet, record) for sheet in sheets for record in sheet.missing],
    }


def _add_cuts(asked: Iterable[Any], sheets: Iterable[JobSheet]) -> None:
    """Put the cell of the photograph beside each question about a sheet that was photographed."""
    pictures = {(sheet.file, sheet.sheet): sheet for sheet in sheets if sheet.cuts}
    for question in asked if pictures else ():
        sheet = pictures.get((question.file, question.sheet))
        question.cut = sheet and cut_of(sheet, question.told["field"], question.line)


def _elsewhere(job: ImportJob, sheet: JobSheet) -> str:
    """Where a table of an election is read: the newest election takes the file over."""
    what = election_table_kind(sheet.why)
    if not what:
        return ""
    election = elections_of(job.township).first()
    if election is None:
        return reverse("elections")
    if what == "voters":
        return reverse("election-voters" if election.by_name else "election", args=[election.pk])
    file = next((at for at, (name, *_) in enumerate(job.files) if name == sheet.file), 0)
    return f"{reverse('election-import', args=[election.pk, what])}?job={job.pk}&file={file}"


@never_cache
@require_safe
def progress(request: HttpRequest, pk: int) -> HttpResponse:
    """The part of the page that is asked for every two seconds."""
    desk, job, _ = job_of(request, pk)
    context = {"desk": desk, "job": job, "steps": STEPS}
    if job.is_running:
        return render(request, "desk/imports/progress.html", context | _progress(job))
    if "settled" in request.GET and job.is_stale and job.is_open:
        return HttpResponse(status=204)
    if "counts" in request.GET and job.state == JobState.READY:
        context |= _cards(list(job.sheets.filter(round=job.round)))
        return render(
            request, "desk/imports/tally.html", context | {"tally": tally(job), "part": True}
        )
    response = HttpResponse(status=204)
    response.headers["HX-Refresh"] = "true"
    return response


@require_POST
def stop(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = job_of(request, pk)
    job = jobs.stop(job=job, by=by)
    if job.state == JobState.CANCELLED:
        messages.info(request, "放弃了这次导入，一行也没有写入，上传的文件已经删除。")
        return redirect("import")
    return redirect("import-job", pk=pk)


@require_POST
def write(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = job_of(request, pk)
    counts: StateTally = tally(job)
    if job.state == JobState.READY and job.is_stale:
        messages.info(request, "刚答复的还在重新核对，几秒钟后再按“写入”。")
    elif job.state == JobState.READY and not counts.may_write:
        messages.error(request, "没有要写入的行。")
    else:
        jobs.write(job=job, wrong=counts.wrong, by=by)
    return redirect("import-job", pk=pk)


@require_POST
def go_on(request: HttpRequest, pk: int) -> HttpResponse:
    """Go on while some questions are open, or look at the books again as those of another year."""
    _, job, by = job_of(request, pk)
    if "year" in request.POST and job.likely_year:
        jobs.change_year(job=job, year=job.likely_year, by=by)
    else:
        jobs.defer_unknown_sheets(job=job, by=by)
    return redirect("import-job", pk=pk)


@require_POST
def aside(request: HttpRequest, pk: int) -> HttpResponse:
    """An older address of `write`."""
    return write(request, pk)


@require_POST
def reply(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """An answer for one row, which may have been looked at again since the page was opened."""
    _, job, by = job_of(request, pk)
    asked = row_of(request, job, row)
    if asked is None:
        messages.info(request, "这一行刚才重新核对过，已经没有疑问了。")
        return redirect(_back(request, pk))
    skip = "skip" in request.POST
    cell = WHOLE_ROW if skip else request.POST.get("cell", "")
    reply = SKIPPED if skip else request.POST.get("pick") or request.POST.get("said", "")
    try:
        many = answer(row=asked, cell=cell, reply=reply, alike="alike" in request.POST, by=by)
    except Refused as error:
        messages.error(request, f"第{asked.line}行：{error}")
        return redirect(_back(request, pk))
    rows = f"{many} 行" if many > 1 else f"第{asked.line}行"
    messages.success(request, f"{rows}{'不登记' if skip else f'记下“{reply}”'}。")
    jobs.refresh_preview(job=job, by=by)
    return redirect(_back(request, pk))


def row_of(request: HttpRequest, job: ImportJob, pk: int) -> JobRow | None:
    """The row of the newest look that the page meant, by its own key or by where it stands."""
    rows = JobRow.objects.select_related("sheet", "job").filter(job=job, round=job.round)
    if known := rows.filter(pk=pk).first():
        return known
    numbers = [request.POST.get(name, "") for name in ("sheet", "line")]
    if not all(number.isdecimal() for number in numbers):
        return None
    sheet = job.sheets.filter(pk=int(numbers[0])).first()
    if sheet is None:
        return None
    same = rows.filter(sheet__file=sheet.file, sheet__sheet=sheet.sheet, line=int(numbers[1]))
    return same.filter(sheet__register=sheet.register).first()


@require_POST
def reply_all(request: HttpRequest, pk: int) -> HttpResponse:
    """One answer for every row that asks the same, or all suggestions that have evidence."""
    _, job, by = job_of(request, pk)
    reply = request.POST.get("pick") or request.POST.get("said", "")
    try:
        if "backed" in request.POST:
            questions, rows = take_suggestions(job=job, by=by)
            words = f"{questions} 个疑问按建议答复，共 {rows} 行。"
        elif "missing" in request.POST:
            void = "void" in request.POST
            rows = answer_missing(
                job=job, question=request.POST.get("missing", ""), void=void, by=by
            )
            words = f"{rows} 条记录{'将在写入时作废' if void else '保留不动'}。"
        else:
            mark = request.POST.get("question", "")
            rows = answer_everywhere(job=job, question=mark, reply=reply, by=by)
            words = f"{rows} 行都记下“{reply}”。"
    except Refused as error:
        messages.error(request, str(error))
        return redirect(_back(request, pk))
    messages.success(request, words)
    jobs.refresh_preview(job=job, by=by)
    return redirect(_back(request, pk))


def _back(request: HttpRequest, pk: int) -> str:
    kept = {
        name: request.POST[name] for name in ("state", "table", "page") if request.POST.get(name)
    }
    query = "&".join(f"{name}={value}" for name, value in kept.items() if value.isalnum())
    if (sheet := request.POST.get("grid", "")).isdecimal():
        return f"/import/{pk}/sheets/{sheet}/grid/?{query}"
    return f"/import/{pk}/?{query}" if query else f"/import/{pk}/"


@never_cache
@require_safe
def questions(request: HttpRequest, pk: int) -> HttpResponse:
    """The questions as a sheet that can be filled in and taken back."""
    _, job, _ = job_of(request, pk)
    response = HttpResponse(workbook_of(job), content_type=WORKBOOK)
    response.headers["Content-Disposition"] = f'attachment; filename="daibiao-yiwen-{pk}.xlsx"'
    return response


@require_POST
def answers(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = job_of(request, pk)
    sent = request.FILES.get("answers")
    if sent is None or sent.size is None or sent.size > LARGEST_ANSWERS:
        messages.error(request, "请选填好“答复”一栏的疑问表（不超过 20 MB）。")
        return redirect("import-job", pk=pk)
    place = new_name()
    try:
        stored, _ = store_upload(place, sent.chunks())
        given = read_answers(folder(place) / stored)
        taken = [[*where, reply] for where, reply in given.items()]
        jobs.save_answers(job=job, answers=taken, by=by)
    except Refused as error:
        messages.error(request, str(error).replace(stored, sent.name or ""))
        return redirect("import-job", pk=pk)
    finally:
        remove(place)
    messages.success(request, f"收下了 {len(given)} 条答复，正在重新核对。")
    jobs.refresh_preview(job=job, by=by)
    return redirect("import-job", pk=pk)
