"""The worker's tasks for an import job; every failure ends in a message for the user."""

import logging
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from django.tasks import task

from daibiao.core.audit.queries import newest_entry
from daibiao.core.people.models import User
from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.lib.gc_tuning import reduced_gc
from daibiao.lib.refusal import Refused
from daibiao.office.importing.actions import ImportRequest, confirm
from daibiao.office.importing.companion import load_companion
from daibiao.office.importing.detect.cache import DetectionCache
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.models.jobs import (
    FILE_ROUND,
    IN_REVIEW,
    ImportJob,
    JobQuestion,
    JobRow,
    JobSheet,
    JobState,
)
from daibiao.office.importing.plan.files import dump_plans, load_plans
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.review.editor.related_files import files_to_preview
from daibiao.office.importing.review.questions.preview_store import PreviewRecorder
from daibiao.office.importing.review.questions.trial_run import previewed_values, record_figures
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.commit import summarise_batch
from daibiao.office.importing.write.evaluation import evaluate_import
from daibiao.office.importing.write.job_files import (
    CorrectedFile,
    JobInterrupted,
    JobStopped,
    ProgressReporter,
)
from daibiao.office.importing.write.report_years import find_main_years, sets_year, year_named
from daibiao.office.parsing.similarity import is_due
from daibiao.records.catalogue import REGISTERS

log = logging.getLogger(__name__)
BROKEN = "程序出错，没有做完，什么也没有写入。请把文件另存为 .xlsx 再试；还不行就告诉系统管理员。"


@task()
def look(job: int) -> None:
    """Read the files and store the preview; no register is written."""
    import_job = ImportJob.objects.get(pk=job)
    if import_job.state in (JobState.WAITING, JobState.READING):
        ImportJob.objects.filter(pk=job).update(state=JobState.READING)
    elif not (import_job.state in IN_REVIEW and import_job.is_stale):
        return
    _run_guarded(import_job, _preview)


@task()
def preview_file(job: int, file: str) -> None:
    """Rebuild the preview of one corrected file; the whole upload must still be rechecked."""
    import_job = ImportJob.objects.get(pk=job)
    done = job_files.read_correction(import_job.folder) == CorrectedFile(file, import_job.answered)
    if import_job.state in IN_REVIEW and import_job.is_stale and not done:
        _run_guarded(import_job, partial(_preview_file, file=file))


@task()
def write(job: int) -> None:
    """Write a confirmed import job's records to the registers, all or nothing."""
    import_job = ImportJob.objects.get(pk=job)
    if import_job.state == JobState.WRITING and import_job.batch is None:
        _run_guarded(import_job, _write)


def _run_guarded(job: ImportJob, work: Callable[[ImportJob], None]) -> None:
    try:
        work(job)
    except JobInterrupted:
        raise
    except JobStopped:
        stopped(job)
    except (Refused, NotAllowed) as error:
        _end_job(job, JobState.FAILED, str(error))
    except Exception:
        log.exception("import job %s", job.pk)
        _end_job(job, JobState.FAILED, BROKEN)


def stopped(job: ImportJob) -> None:
    """Handle a stop request: a write returns to the preview, a preview is cancelled."""
    job_files.forget_stop(job.folder)
    if job.state == JobState.WRITING:
        ImportJob.objects.filter(pk=job.pk).update(
            state=JobState.READY, words="已经停下，一行也没有写入。"
        )
    else:
        _end_job(job, JobState.CANCELLED, "停止了核对，什么也没有写入。")


def _end_job(job: ImportJob, state: JobState, words: str) -> None:
    ImportJob.objects.filter(pk=job.pk).update(state=state, words=words)
    clear(job)


def clear(job: ImportJob) -> None:
    """Delete an import job's uploads, reading plans and preview."""
    job_files.remove(job.folder)
    delete_preview(job)


def delete_preview(job: ImportJob) -> None:
    ImportJob.objects.filter(pk=job.pk).update(plans=[])
    JobSheet.objects.filter(job=job).delete()
    JobQuestion.objects.filter(job=job).delete()


def wish_of(
    job: ImportJob, reporter: ProgressReporter, recorder: PreviewRecorder | None = None
) -> ImportRequest:
    def count(page_state: PageState, done: Sequence[object], states: object) -> None:
        reporter.done += len(done)
        reporter.report_status(f"核对 {page_state.file} {page_state.page.sheet}")

    place = job_files.folder(job.folder)
    return ImportRequest(
        township=job.township,
        year=job.year,
        files=[(name, Path(place / stored)) for name, stored, _ in job.files],
        answers={(f, s, int(r), c): answer for f, s, r, c, answer in job.answers},
        progress=reporter.report_status,
        listener=recorder or count,
        lenient=True,
        left_out={(file, sheet) for file, sheet in job.left_out},
        expect=reporter.expect,
        plans=load_plans(job.plans),
        shows_defaults=recorder is not None,
    )


def _preview(job: ImportJob, *, year_corrected: bool = False) -> None:
    """Build the preview; it restarts at most once, with a corrected year."""
    reporter = ProgressReporter(job.folder)
    recorder = PreviewRecorder(job, reporter)
    request = wish_of(job, reporter, recorder)
    cache = DetectionCache(load_plans(job_files.read_list(job.folder, job_files.DETECTED)))
    with reduced_gc():
        evaluated = evaluate_import(request, list(request.files), cache.detect)
    job_files.write_list(job.folder, job_files.DETECTED, dump_plans(cache.used))
    verdict = evaluated.verdict
    if not year_corrected and (year := _year_of_first_import(job, verdict, recorder.round)):
        ImportJob.objects.filter(pk=job.pk).update(year=year)
        job.refresh_from_db()
        _preview(job, year_corrected=True)
        return
    recorder.finish(verdict)
    with reduced_gc():
        record_figures(job, recorder.round, evaluated)
    _publish_round(job, recorder.round, verdict, reporter.total)
    job_files.forget_correction(job.folder)
    forget_before(job, recorder.round)
    current = ImportJob.objects.get(pk=job.pk)
    if current.is_stale and current.state in IN_REVIEW:
        look.enqueue(job.pk)


def _preview_file(job: ImportJob, file: str) -> None:
    earlier = previewed_values(job, job.round) | previewed_values(job, FILE_ROUND)
    reporter = ProgressReporter(job.folder)
    recorder = PreviewRecorder(job, reporter, only_file=file)
    request = wish_of(job, reporter, recorder)
    needed = files_to_preview(job, file)
    files = [(name, path) for name, path in request.files if name in needed]
    cache = DetectionCache(load_plans(job_files.read_list(job.folder, job_files.DETECTED)))
    with reduced_gc():
        evaluated = evaluate_import(request, files, cache.detect)
        recorder.finish(evaluated.verdict)
        record_figures(job, FILE_ROUND, evaluated, earlier)
    job_files.write_correction(job.folder, CorrectedFile(file, job.answered))


def _year_of_first_import(job: ImportJob, verdict: ImportVerdict, number: int) -> int | None:
    """Return the workbooks' year if it differs and the office has never imported."""
    if job.round or ImportBatch.objects.filter(township=job.township_id, undone_at=None).exists():
        return None
    return _other_year(job, verdict, number)


def _other_year(job: ImportJob, verdict: ImportVerdict, number: int) -> int | None:
    """Return the year that the workbooks' dates or titles name, if it is not the job's."""
    years = find_main_years(verdict.years, job.year)
    if job.year not in years:
        return years[-1]
    # days without a year were read as of the one that was proposed: what is written in full decides
    yearly = [register.code for register in REGISTERS if sets_year(register)]
    sheets = job.sheets.filter(round=number, register__in=yearly)
    named = year_named(map(_top_without_deadlines, sheets))
    return named if named != job.year else None


def _top_without_deadlines(sheet: JobSheet) -> list[list[str]]:
    """Return the sheet's first rows without deadline columns, which often show next year."""
    due = {sheet.places.get(name) for name, heading, *_ in sheet.columns if is_due(heading)}
    return [[cell for at, cell in enumerate(row) if at not in due] for row in sheet.top]


def forget_before(job: ImportJob, number: int) -> None:
    """Delete the previews older than revision `number`; sheet stubs stay for open web pages."""
    JobSheet.objects.filter(job=job, round=FILE_ROUND).delete()
    JobRow.objects.filter(job=job, round__lt=number).delete()
    JobQuestion.objects.filter(job=job, round__lt=number).delete()
    JobSheet.objects.filter(job=job, round__lt=number).update(
        top=[], columns=[], counts={}, figures=[], missing=[], guesses=[], notes=[], summary={}
    )


def _publish_round(job: ImportJob, number: int, verdict: ImportVerdict, total: int) -> None:
    ImportJob.objects.filter(pk=job.pk, state__in=(JobState.READING, *IN_REVIEW)).update(
        state=JobState.READY,
        round=number,
        counted=job.answered,
        done=JobRow.objects.filter(job=job, round=number).count(),
        total=total,
        likely_year=_other_year(job, verdict, number),
        words="",
    )


def _write(job: ImportJob) -> None:
    user = User.objects.filter(pk=job.confirmed_by or 0, is_active=True).first()
    if user is None:
        raise NotAllowed("写入的人账号已停用，没有写入。")
    user.acting_as = job.confirmed_as  # no session here says under which identity

    by = author_of(user)

    def done(verdict: ImportVerdict) -> None:
        batch = ImportBatch.objects.get(pk=verdict.batch or 0)
        load_companion().write_items(job, batch, by)
        ImportBatch.objects.filter(pk=batch.pk).update(told=batch.told, last_entry=newest_entry())
        counts = summarise_batch(verdict)["counts"]
        written = counts.get("new", 0) + counts.get("changed", 0)
        ImportJob.objects.filter(pk=job.pk).update(
            state=JobState.DONE, batch=verdict.batch, done=written, words=""
        )

    # the rows and the job's state commit together
    confirm(wish=wish_of(job, ProgressReporter(job.folder)), by=by, also=done)
    clear(job)
