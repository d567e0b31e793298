"""Change how an import job reads a sheet, or reopen an imported workbook to change that."""

import secrets
from collections.abc import Callable
from contextlib import suppress

from django.db import transaction
from django.db.models import F

from daibiao.core.people.visibility import must_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.sheets import UnreadableFile, read
from daibiao.office.importing import tasks
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.jobs.confirmation import general_answers
from daibiao.office.importing.jobs.lifecycle import (
    GivenChoices,
    ImportUpload,
    NotNow,
    refresh_preview,
    start,
)
from daibiao.office.importing.layouts.legends.code_tables import expand_codes, may_define_codes
from daibiao.office.importing.models import ImportJob, ImportSource
from daibiao.office.importing.models.jobs import FILE_ROUND
from daibiao.office.importing.pipeline import SheetReading, read_workbook
from daibiao.office.importing.plan.files import dump_plans, load_plans
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.word_meanings import load_remembered_answers
from daibiao.office.importing.review.editor.changes import PlanEditor
from daibiao.office.importing.review.editor.related_files import files_to_preview
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.guess_answers import settle_guesses
from daibiao.office.importing.write.import_run import build_workbook_context, with_file_name
from daibiao.office.importing.write.job_files import CorrectedFile
from daibiao.office.importing.write.retained_workbooks import digest_of, log_opened
from daibiao.office.importing.write.saved_choices import plans_for
from daibiao.office.importing.write.source_workbooks import content_of

CLOSED = "这次导入现在不能修改读法。已经写入的，请在“导入 Excel”的“导入过的文件”里修改。"


def read_sheet(job: ImportJob, file: str, sheet: str) -> SheetReading:
    """Return one uploaded sheet, parsed as the job now reads it. Raises NotNow, UnreadableFile."""
    paths = {name: job_files.folder(job.folder) / stored for name, stored, _ in job.files}
    if not job.is_in_review or file not in paths:
        raise NotNow(CLOSED)
    workbook_context = build_workbook_context(ImportContext(job.township, job.year))
    for name in filter(may_define_codes, paths.keys() - {file}):
        with suppress(UnreadableFile):
            expand_codes(read(paths[name], called=name).sheets, workbook_context.codes)
    library = PlanLibrary(load_plans(job.plans), plans_for(job.township))
    workbook, digest = read(paths[file], called=file), digest_of(paths[file])
    for reading in read_workbook(
        workbook, with_file_name(workbook_context, file), library, file, digest, sheet
    ):
        answers = {(f, s, int(row), cell): reply for f, s, row, cell, reply in job.answers}
        remembered = load_remembered_answers(job.township)
        decisions = RowDecisions(answers=answers, remembered=remembered, shows_defaults=True)
        for at in range(len(reading.pages)):
            settle_guesses(reading, at, decisions)
        return reading
    raise NotNow("文件里没有这张表。")


def change_plan(
    *,
    job: ImportJob,
    reading: SheetReading,
    table: int,
    change: Callable[[PlanEditor], None],
    by: Author,
    only_its_file: bool = False,
) -> int:
    """Apply an edit to how a sheet is read, and queue a new preview of the job.

    Returns the table's new index in the sheet's plan. With `only_its_file` the other files wait for
    `check_corrected_upload`. Raises NotAllowed, NotNow, PlanError.
    """
    by.must_write(job.township_id)
    editor = PlanEditor(reading, table)
    change(editor)
    plan = editor.result()
    with transaction.atomic():
        locked = ImportJob.objects.select_for_update().get(pk=job.pk)
        if not locked.is_in_review:
            raise NotNow(CLOSED)
        others = [p for p in locked.plans if (p["file"], p["sheet"]) != (plan.file, plan.sheet)]
        plans = [*dump_plans([plan]), *others]
        ImportJob.objects.filter(pk=job.pk).update(plans=plans, answered=F("answered") + 1)
    if only_its_file:
        preview_file(job=job, file=plan.file, by=by)
    else:
        refresh_preview(job=job, by=by)
    return next((at for at, table_plan in enumerate(plan.tables) if table_plan is editor.table), 0)


def preview_file(*, job: ImportJob, file: str, by: Author) -> None:
    """Queue the preview of one corrected file; the others wait for `check_corrected_upload`."""
    if len(files_to_preview(job, file)) < len(job.files):
        by.must_write(job.township_id)
        job_files.write_correction(job.folder, CorrectedFile(file))
        tasks.preview_file.enqueue(job.pk, file)
    else:
        refresh_preview(job=job, by=by)


def check_corrected_upload(*, job: ImportJob, by: Author, staying_in: str = "") -> None:
    """Queue a preview of the whole upload after one of its files was corrected.

    Nothing is queued while the user is still `staying_in` that file.
    """
    if not (job.is_in_review and job.is_stale):
        return
    correction = job_files.read_correction(job.folder)
    if correction and correction.file != staying_in:
        refresh_preview(job=job, by=by)


def current_round(job: ImportJob, file: str, sheet: str) -> int | None:
    """Return the number of the preview that includes all changes to a sheet; None if pending."""
    if not job.is_stale:
        return job.round
    if job_files.read_correction(job.folder) == CorrectedFile(file, job.answered):
        return FILE_ROUND
    return None if _is_changed(job, file, sheet) else job.round


def _is_changed(job: ImportJob, file: str, sheet: str) -> bool:
    """Whether a correction or an answer may concern this sheet, and not only others."""
    if any(plan["file"] == file for plan in job.plans):
        return True
    if any(answer[0] == file for answer in job.answers):
        return True
    given = general_answers(job)
    pages = job.sheets.filter(round=job.round, file=file, sheet=sheet)
    guesses = (guess for page in pages for guess in page.guesses)
    if any(given.get(guess["question"], guess["answer"]) != guess["answer"] for guess in guesses):
        return True
    answered = job.questions.exclude(said="").values("mark")
    return job.rows.filter(sheet__in=pages, alike__in=answered).exists()


def reopen(*, source: ImportSource, by: Author) -> ImportJob:
    """Start a new job on an imported workbook with its saved plans, and log who opened it.

    Raises NotAllowed, NotKept.
    """
    batch = source.batch
    must_see(by, PersonalData.WORKBOOK, batch.township_id)
    content = content_of(source)
    log_opened([source], batch.township, by)
    return start(
        township=batch.township,
        year=batch.year,
        uploads=[ImportUpload(source.file, len(content), lambda: [content])],
        ticket=secrets.token_urlsafe(24),
        by=by,
        given=GivenChoices(plans=source.plans),
    )
