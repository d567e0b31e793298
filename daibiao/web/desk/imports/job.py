"""The pages of one import job: progress, preview, answers and writing."""

from collections.abc import Collection, Iterable
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.certainty import assess, unfilled_notes
from daibiao.figures.count import count
from daibiao.figures.figure import Figure
from daibiao.lib.refusal import Refused
from daibiao.news.import_jobs import answer_item, confirm_results
from daibiao.office.importing.detect.evidence import ANSWERS as TABLE_ANSWERS
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.answers import (
    SKIPPED,
    NotUnderstood,
    answer,
    answer_alike,
    answer_everywhere,
    answer_guesses,
    answer_missing,
    open_questions,
    take_suggestions,
    workbook_of,
)
from daibiao.office.importing.jobs.confirmation import accept_preview
from daibiao.office.importing.layouts.tables.election_tables import election_table_kind
from daibiao.office.importing.models import (
    ImportBatch,
    ImportJob,
    JobQuestion,
    JobRow,
    JobSheet,
    JobState,
)
from daibiao.office.importing.resolve.decisions import WHOLE_ROW
from daibiao.office.importing.review.questions.question_workbook import read_answers
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.job_files import (
    folder,
    new_name,
    progress_of,
    remove,
    silent_for,
    store_upload,
)
from daibiao.office.importing.write.retained_workbooks import digest_of
from daibiao.office.importing.write.source_workbooks import superseded_digests
from daibiao.records.elections.queries import elections_of
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.imports import overview
from daibiao.web.desk.imports.access import (
    get_job,
    get_job_status,
)
from daibiao.web.desk.imports.forms import (
    AnswerFileForm,
    BulkAnswerForm,
    ImportAnswerForm,
    NewsAnswerForm,
    PreviewPositionForm,
    QuestionAnswerForm,
    RowAnswerForm,
    YearForm,
)
from daibiao.web.desk.imports.news_files import find_listed_file
from daibiao.web.desk.imports.photo_crops import find_crop
from daibiao.web.desk.imports.preview import StateTally, build_tables, count_states, select_rows
from daibiao.web.desk.imports.question_text import add_question_texts
from daibiao.web.desk.imports.views import summarise_batch
from daibiao.web.desk.rejected_forms import render_rejected
from daibiao.web.form_input import (
    cleaned_or_refused,
    describe_errors,
)

WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
SILENT_SECONDS = 60
QUESTIONS_SHOWN = 40


def find_uncountable_figures(
    town: Township, year: int, slugs: Collection[str]
) -> list[tuple[str, list[Figure]]]:
    """Return (reason, statistics) for those that cannot be counted because a column is unfilled."""
    figures = [f for f in FIGURES if f.source.register and f.source.register.slug in slugs]
    towns, period = Township.objects.filter(pk=town.pk), period_of(town, year)
    by_reason: dict[str, list[Figure]] = {}
    for code, reason in unfilled_notes(map(assess, count(towns, period, figures).values())).items():
        by_reason.setdefault(reason, []).append(BY_CODE[code])
    return [*by_reason.items()]


@never_cache
@require_safe
def show_job(request: HttpRequest, pk: int) -> HttpResponse:
    desk, job, _ = get_job(request, pk)
    context = {"desk": desk, "job": job, "names": names_of(job)}
    if job.is_running:
        # This page replaces itself in seconds, so what was said of the files waits for the next.
        context |= _progress(job) | {"messages": ()}
        return render(request, "desk/imports/running.html", context)
    if job.is_in_review:
        pages = [*job.sheets.filter(round=job.round)]
        context |= describe_upload(desk, job, pages) | _questions_and_rows(
            request, desk, job, pages
        )
        return render(request, "desk/imports/review.html", context)
    batch = ImportBatch.objects.filter(pk=job.batch or 0).first()
    context["done"] = done = summarise_batch(batch) if batch else None
    if done is not None:
        slugs = {slug for slug, *_ in done.registers}
        context["uncountable"] = find_uncountable_figures(job.township, job.year, slugs)
        if done.news or not slugs <= {"deputies", "groups", "homes", "districts"}:  # no year
            _switch_to_imported_year(request, batch)
    context["desk"] = get_desk(request)  # the year may just have changed
    return render(request, "desk/imports/result.html", context)


def _switch_to_imported_year(request: HttpRequest, batch: ImportBatch | None) -> None:
    """Switch the desk to the year of a new import, once."""
    if batch is not None and request.session.get("imported") != batch.pk:
        request.session["imported"] = batch.pk
        request.session["year"] = max(batch.told.get("years", [batch.year]))


def names_of(job: ImportJob) -> str:
    names = [name for name, *_ in job.files]
    more = f"等 {len(names)} 个文件" if names[2:] else ""
    return "、".join(f"《{name}》" for name in names[:2]) + more or "信息稿"


def _progress(job: ImportJob) -> dict[str, object]:
    progress = progress_of(job.folder)
    silent = job.state != JobState.WAITING and silent_for(job.folder) > SILENT_SECONDS
    return {"progress": progress, "silent": silent}


def _old_versions(job: ImportJob) -> list[str]:
    superseded, folder = superseded_digests(job.township), job_files.folder(job.folder)
    paths = {name: folder / stored for name, stored, _ in job.files} if superseded else {}
    return [name for name, path in paths.items() if path.exists() and digest_of(path) in superseded]


def describe_upload(desk: Desk, job: ImportJob, pages: list[JobSheet]) -> dict[str, Any]:
    """Return the template context for the import preview's list of files and its row counts."""
    lines = overview.list_sheets(job, pages)
    for line in lines:
        line.elsewhere = _election_import_url(job, line.first)
    news = overview.list_news(job) if desk.may_see(PersonalData.WORKBOOK) else {}
    return {"lines": lines, "tally": count_states(job), "old_versions": _old_versions(job), **news}


def _questions_and_rows(
    request: HttpRequest, desk: Desk, job: ImportJob, pages: list[JobSheet]
) -> dict[str, Any]:
    """Return the template context for the import preview's questions and its page of rows."""
    is_picture = any(page.cuts for page in pages)  # every value is compared
    rows, state, page = select_rows(request, job, "all" if is_picture else "")
    pending = _row_questions(job, pages)
    _add_cuts(pending, pages)
    add_question_texts(pending)
    lines = overview.list_sheets(job, pages)
    unknown = [page for line in lines if not line.is_left_out for page in line.pages if page.unsure]
    guesses = overview.list_open_guesses(job, pages)
    return {
        "state": state,
        "page": page,
        "tables": build_tables(rows[page.bounds], {sheet.pk: sheet for sheet in pages}, job),
        "missing": [(page, record) for page in pages for record in page.missing],
        "unknown": [page for page in unknown if not page.open_guesses],
        "may_be_news": [page.pk for page in unknown if find_listed_file(desk, page)],
        "guesses": guesses,
        "doubted": [guess["question"] for page, guess in guesses if page.unsure],
        "table_answers": TABLE_ANSWERS,
        "assumptions": overview.list_assumptions(lines),
        "asked": pending[:QUESTIONS_SHOWN],
        "more_asked": len(pending[QUESTIONS_SHOWN:]),
        "backed": sum(question.is_backed for question in pending),
        "narrowed": request.GET.get("question", ""),
    }


def _row_questions(job: ImportJob, sheets: Iterable[JobSheet]) -> list[JobQuestion]:
    """Return the job's unanswered questions about cells, without those about whole tables."""
    on_grids = {guess["question"] for sheet in sheets for guess in sheet.guesses}
    return [question for question in open_questions(job) if question.mark not in on_grids]


def _add_cuts(pending: Iterable[Any], sheets: Iterable[JobSheet]) -> None:
    """Attach to each question about a photographed sheet the crop that shows its cell."""
    pictures = {(sheet.file, sheet.sheet): sheet for sheet in sheets if sheet.cuts}
    if pictures:
        for question in pending:
            sheet = pictures.get((question.file, question.sheet))
            question.cut = sheet and find_crop(sheet, question.told["field"], question.line)


def _election_import_url(job: ImportJob, sheet: JobSheet) -> str:
    """Return the page of the newest election that imports this sheet; "" for other sheets."""
    kind = election_table_kind(sheet.why)
    if not kind:
        return ""
    election = elections_of(job.township).first()
    if election is None:
        return reverse("elections")
    if kind == "voters":
        return reverse("election-voters" if election.by_name else "election", args=[election.pk])
    file = next((at for at, (name, *_) in enumerate(job.files) if name == sheet.file), 0)
    return f"{reverse('election-import', args=[election.pk, kind])}?job={job.pk}&file={file}"


@never_cache
@require_safe
def show_progress(request: HttpRequest, pk: int) -> HttpResponse:
    """Render the fragment that the page polls every two seconds."""
    desk, job, _ = get_job_status(request, pk)
    context = {"desk": desk, "job": job}
    if job.is_running:
        return render(request, "desk/imports/progress.html", context | _progress(job))
    if "settled" in request.GET and job.is_stale and job.is_open:
        return HttpResponse(status=HTTPStatus.NO_CONTENT)
    response = HttpResponse(status=HTTPStatus.NO_CONTENT)
    response.headers["HX-Refresh"] = "true"
    return response


@require_POST
def stop_job(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = get_job_status(request, pk)
    job = lifecycle.stop(job=job, by=by)
    if job.state == JobState.CANCELLED:
        messages.info(request, "放弃了这次导入，一行也没有写入，上传的文件已经删除。")
        return redirect("import")
    return redirect("import-job", pk=pk)


@require_POST
def commit_job(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = get_job(request, pk)
    counts: StateTally = count_states(job)
    if job.is_in_review and job.is_stale:
        messages.info(request, "刚答复的还在重新核对，几秒钟后再按“写入”。")
    elif job.is_in_review and not counts.may_write:
        messages.error(request, "没有要写入的行。")
    elif job.is_in_review:
        accept_preview(job=job, by=by)
        lifecycle.write(job=job, wrong=counts.wrong, by=by)
    return redirect("import-job", pk=pk)


@require_POST
def change_year(request: HttpRequest, pk: int) -> HttpResponse:
    """Change the year of an import job, and preview its files again."""
    _, job, by = get_job(request, pk)
    form = YearForm(request.POST)
    if form.is_valid():
        lifecycle.change_year(job=job, year=form.cleaned_data["year"], by=by)
    else:
        messages.error(request, describe_errors(form))
    return redirect("import-job", pk=pk)


@require_POST
def answer_question(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """Save an answer for one row; the preview may have been redone since the page was opened."""
    _, job, by = get_job(request, pk)
    form = RowAnswerForm(request.POST)
    back = form.return_url(pk)
    job_row = _find_current_row(job, row, form)
    if job_row is None:
        messages.info(request, "这一行刚才重新核对过，已经没有疑问了。")
        return redirect(back)
    if form.is_valid():
        skip, alike = form.cleaned_data["skip"], form.cleaned_data["alike"]
        cell, reply = (WHOLE_ROW, SKIPPED) if skip else (form.cleaned_data["cell"], form.reply)
        try:
            row_count = answer(row=job_row, cell=cell, reply=reply, alike=alike, by=by)
        except Refused as error:
            _add_refusal(form, error)
        else:
            rows = f"{row_count} 行" if row_count > 1 else f"第{job_row.line}行"
            return _answered(request, job, by, f"{rows}{'不登记' if skip else f'记下“{reply}”'}。")
    asked = (p["message"] for p in job_row.problems if p["cell"] == form["cell"].data)
    return _reject_answer(request, form, back, f"第{job_row.line}行：", next(asked, ""))


def _find_current_row(job: ImportJob, pk: int, form: RowAnswerForm) -> JobRow | None:
    """Return the newest preview's row by primary key, else by posted sheet and line, or None."""
    rows = JobRow.objects.select_related("sheet", "job").filter(job=job, round=job.round)
    if known := rows.filter(pk=pk).first():
        return known
    key, line = form.cleaned_data.get("sheet"), form.cleaned_data.get("line")
    sheet = job.sheets.filter(pk=key).first() if key else None
    if sheet is None or line is None:
        return None
    same = rows.filter(sheet__file=sheet.file, sheet__sheet=sheet.sheet, line=line)
    return same.filter(sheet__register=sheet.register).first()


@require_POST
def answer_all(request: HttpRequest, pk: int) -> HttpResponse:
    """Save a reply that covers many rows, a table, a news item or missing records."""
    desk, job, by = get_job(request, pk)
    bulk = BulkAnswerForm(request.POST)
    try:
        if cleaned_or_refused(bulk)["results"]:
            desk.must_see(PersonalData.WORKBOOK)
            confirm_results(job=job, by=by)
            return redirect("import-job", pk=pk)
        if NewsAnswerForm(request.POST)["item"].data:
            return _answer_about_news(request, desk, job)
        message = _answer_in_bulk(job, by, bulk)
    except Refused as error:
        messages.error(request, str(error))
        return redirect(PreviewPositionForm(request.POST).return_url(pk))
    if message:
        return _answered(request, job, by, message)
    form = QuestionAnswerForm(request.POST)
    if form.is_valid():
        mark = form.cleaned_data["question"]
        give = answer_alike if form.cleaned_data["alike"] else answer_everywhere
        try:
            rows = give(job=job, question=mark, reply=form.reply, by=by)
        except Refused as error:
            _add_refusal(form, error)
        else:
            return _answered(request, job, by, f"{rows} 行都记下“{form.reply}”。")
    asked = (q.told["message"] for q in open_questions(job) if q.mark == form["question"].data)
    return _reject_answer(request, form, form.return_url(pk), "", next(asked, ""))


def _answer_about_news(request: HttpRequest, desk: Desk, job: ImportJob) -> HttpResponse:
    """Store a reply about a news item. Raises Refused, PermissionDenied."""
    desk.must_see(PersonalData.WORKBOOK)
    data = cleaned_or_refused(NewsAnswerForm(request.POST))
    answer_item(job=job, item=data["item"], reply=data["pick"], by=desk.author)
    return redirect("import-job", pk=job.pk)


def _answer_in_bulk(job: ImportJob, by: Author, form: BulkAnswerForm) -> str:
    """Carry out the pressed bulk button and return its message; "" if none. Raises Refused."""
    cleaned = cleaned_or_refused(form)
    if cleaned["backed"]:
        questions, rows = take_suggestions(job=job, by=by)
        return f"{questions} 个疑问按建议答复，共 {rows} 行。"
    if cleaned["guesses"]:
        number = answer_guesses(job=job, keys=cleaned["guess"], reply=cleaned["pick"], by=by)
        return (
            f"{number} 处记下“{cleaned['pick']}”。" if cleaned["pick"] else f"确认了 {number} 处。"
        )
    if cleaned["missing"] is not None:
        rows = answer_missing(job=job, question=cleaned["missing"], void=cleaned["void"], by=by)
        return f"{rows} 条记录{'将在写入时作废' if cleaned['void'] else '保留不动'}。"
    return ""


def _answered(request: HttpRequest, job: ImportJob, by: Author, message: str) -> HttpResponse:
    messages.success(request, message)
    lifecycle.refresh_preview(job=job, by=by)
    return redirect(PreviewPositionForm(request.POST).return_url(job.pk))


def _add_refusal(form: ImportAnswerForm, error: Refused) -> None:
    is_correctable = form.is_typed and isinstance(error, NotUnderstood)
    form.add_error("said" if is_correctable else None, str(error))


def _reject_answer(
    request: HttpRequest, form: ImportAnswerForm, back: str, place: str, question: str
) -> HttpResponse:
    """Show an invalid typed reply again for correction; otherwise redirect with the error."""
    if form.has_error("said"):
        return render_rejected(request, form, f"{place}{question}", back)
    messages.error(request, f"{place}{describe_errors(form)}")
    return redirect(back)


@never_cache
@require_safe
def download_questions(request: HttpRequest, pk: int) -> HttpResponse:
    """Download the questions as a workbook to fill in and upload."""
    _, job, _ = get_job(request, pk)
    response = HttpResponse(workbook_of(job), content_type=WORKBOOK)
    response.headers["Content-Disposition"] = f'attachment; filename="daibiao-yiwen-{pk}.xlsx"'
    return response


@require_POST
def upload_answers(request: HttpRequest, pk: int) -> HttpResponse:
    _, job, by = get_job(request, pk)
    form = AnswerFileForm(request.POST, request.FILES)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("import-job", pk=pk)
    upload = form.cleaned_data["answers"]
    folder_name = new_name()
    try:
        stored, _ = store_upload(folder_name, upload.chunks())
        replies = read_answers(folder(folder_name) / stored)
        answer_rows = [[*where, reply] for where, reply in replies.items()]
        lifecycle.save_answers(job=job, answers=answer_rows, by=by)
    except Refused as error:
        messages.error(request, str(error).replace(stored, upload.name or ""))
        return redirect("import-job", pk=pk)
    finally:
        remove(folder_name)
    messages.success(request, f"收下了 {len(replies)} 条答复，正在重新核对。")
    lifecycle.refresh_preview(job=job, by=by)
    return redirect("import-job", pk=pk)
