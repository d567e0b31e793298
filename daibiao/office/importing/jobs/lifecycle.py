"""User actions on an import job: start, answer, write, stop. Each checks permission first."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import F
from django.tasks import Task

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.office.importing import tasks
from daibiao.office.importing.models.jobs import IN_REVIEW, ImportJob, JobSheet, JobState
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.zip_archives import expand_archives

MAX_FILES = 200
MAX_FILE_BYTES = 100 * 1024 * 1024
MAX_UPLOAD_BYTES = 300 * 1024 * 1024


class NotUploaded(Refused):
    """The upload was rejected as a whole."""


class NotNow(Refused):
    """The import job's state no longer allows the requested action."""


@dataclass(frozen=True)
class ImportUpload:
    name: str
    size: int
    chunks: Callable[[], Iterable[bytes]]


class GivenChoices(NamedTuple):
    """The reading plans and answers with which an import job starts, in their stored form."""

    plans: Sequence[Any] = ()
    answers: Sequence[Sequence[Any]] = ()


NO_CHOICES = GivenChoices()


def start(
    *,
    township: Township,
    year: int,
    uploads: Sequence[ImportUpload],
    ticket: str,
    by: Author,
    given: GivenChoices = NO_CHOICES,
) -> ImportJob:
    """Store the uploads, queue their preview and return the job; a repeated `ticket` reuses it.

    A job that starts with answers needs no files. Raises NotAllowed, NotUploaded.
    """
    by.must_write(township.pk)
    if existing := ImportJob.objects.filter(ticket=ticket, township=township).first():
        return existing
    if uploads or not given.answers:
        check_upload_limits(uploads)
    name = job_files.new_name()
    job_files.folder(name).mkdir(mode=job_files.OWNER_ONLY_FOLDER, parents=True)
    job, created = ImportJob.objects.get_or_create(
        ticket=ticket,
        defaults={
            "township": township,
            "year": year,
            "folder": name,
            "files": _store_uploads(name, uploads),
            "plans": list(given.plans),
            "answers": list(given.answers),
            "made_by": by.user,
            "made_by_name": by.name,
        },
    )
    if not created:
        job_files.remove(name)
        return job
    return enqueue(job, tasks.look)


def check_upload_limits(uploads: Sequence[ImportUpload]) -> None:
    if not uploads:
        raise NotUploaded("还没有选文件。请选一个或几个表格，或者整个文件夹。")
    if len(uploads) > MAX_FILES:
        raise NotUploaded(f"一次最多 {MAX_FILES} 个文件，这次选了 {len(uploads)} 个，请分几次。")
    large = [upload.name for upload in uploads if upload.size > MAX_FILE_BYTES]
    if large:
        raise NotUploaded(f"{'、'.join(large)} 超过 100 MB。请拆成几个文件，别的文件可以照常导入。")
    if sum(upload.size for upload in uploads) > MAX_UPLOAD_BYTES:
        raise NotUploaded("这些文件合起来超过 300 MB，请分几次导入。")


def _store_uploads(name: str, uploads: Sequence[ImportUpload]) -> list[list[Any]]:
    folder, stored = job_files.folder(name), []
    taken: set[str] = set()
    for upload in sorted(uploads, key=lambda upload: upload.name):
        if upload.name.startswith((".", "~$")):  # hidden and lock files
            continue
        shown = _unique_name(upload.name[-200:], taken)
        taken.add(shown)
        stored.append((shown, folder / job_files.store_upload(name, upload.chunks())[0]))
    return [
        [shown, path.name, path.stat().st_size] for shown, path in expand_archives(stored, folder)
    ]


def _unique_name(name: str, taken: set[str]) -> str:
    name = mask_id_numbers(name)  # as it will be stored
    stem, dot, extension = name.rpartition(".")
    number, shown = 2, name
    while shown in taken:
        shown = f"{stem or extension}（{number}）{dot}{extension if stem else ''}"
        number += 1
    return shown


def enqueue(job: ImportJob, work: Task[[int], None]) -> ImportJob:
    task = work.enqueue(job.pk)
    ImportJob.objects.filter(pk=job.pk).update(task=task.id)
    job.refresh_from_db()
    return job


def refresh_preview(*, job: ImportJob, by: Author) -> ImportJob:
    """Queue a new preview, which covers all answers given until it runs."""
    by.must_write(job.township_id)
    return enqueue(job, tasks.look)


def write(*, job: ImportJob, wrong: int = 0, by: Author) -> ImportJob:
    """Queue the writing of a previewed import; a repeated call changes nothing.

    `wrong` is the number of invalid rows that the user agreed to leave out. Raises NotAllowed.
    """
    by.must_write(job.township_id)
    job_files.forget_stop(job.folder)
    begun = ImportJob.objects.filter(pk=job.pk, state__in=IN_REVIEW).update(
        state=JobState.WRITING,
        confirmed_by=by.user,
        confirmed_as=by.identity,
        set_aside=wrong,
        words="",
        tries=0,
    )
    job.refresh_from_db()
    return enqueue(job, tasks.write) if begun else job


def stop(*, job: ImportJob, by: Author) -> ImportJob:
    """Cancel an import job, or stop its running task; nothing is written. Raises NotAllowed."""
    by.must_write(job.township_id)
    resting = (JobState.WAITING, *IN_REVIEW)
    given_up = ImportJob.objects.filter(pk=job.pk, state__in=resting).update(
        state=JobState.CANCELLED, words="放弃了这次导入，什么也没有写入。"
    )
    job.refresh_from_db()
    if given_up:
        job_files.ask_to_stop(job.folder)
        tasks.clear(job)
    elif job.is_running:
        job_files.ask_to_stop(job.folder)
    return job


@transaction.atomic
def save_answers(
    *, job: ImportJob, answers: Iterable[Sequence[Any]], by: Author, outdates_preview: bool = True
) -> int:
    """Store the clerk's replies, each as [file, sheet, row, cell, reply]; return how many.

    A later reply for a cell wins. Replies that only agree with the preview are saved without
    `outdates_preview`, so that it is not made again.
    """
    by.must_write(job.township_id)
    locked = ImportJob.objects.select_for_update().get(pk=job.pk)
    if not locked.is_in_review:
        raise NotNow("这次导入已经不在核对了，答复没有记下。")
    earlier = {tuple(answer[:4]): answer[4] for answer in locked.answers}
    fresh = {tuple(answer[:4]): answer[4] for answer in answers}
    merged = [[*place, answer] for place, answer in (earlier | fresh).items() if answer]
    answered = F("answered") + (len(fresh) if outdates_preview else 0)
    ImportJob.objects.filter(pk=job.pk).update(answers=merged, answered=answered, words="")
    return len(fresh)


def change_year(*, job: ImportJob, year: int, by: Author) -> ImportJob:
    """Change the job's year and preview again. Raises NotAllowed, NotNow."""
    by.must_write(job.township_id)
    job.sheets.update(figures=[])  # those of another year are nothing to compare with
    return _restart_preview(job, year=year)


def skip_sheet(*, sheet: JobSheet, by: Author) -> ImportJob:
    """Leave a sheet out of this import."""
    by.must_write(sheet.job.township_id)
    job = sheet.job
    job.left_out = [*job.left_out, [sheet.file, sheet.sheet]]
    ImportJob.objects.filter(pk=job.pk, state__in=IN_REVIEW).update(left_out=job.left_out)
    job.refresh_from_db()
    return job


def _restart_preview(job: ImportJob, **changes: object) -> ImportJob:
    editable = ImportJob.objects.filter(pk=job.pk, state__in=IN_REVIEW)
    if not editable.update(state=JobState.WAITING, **changes):
        raise NotNow("这次导入已经不在核对了。")
    return enqueue(job, tasks.look)
