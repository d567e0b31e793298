"""Build a town's archive in the background, with progress and cancellation.

The files are in the data folder but outside the uploads, so backups omit them.
"""

import logging
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from django.conf import settings
from django.tasks import task
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Role
from daibiao.core.people.queries import writing_role
from daibiao.core.people.visibility import may_see_all
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import atomic_file, write_atomically
from daibiao.lib.refusal import Refused
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.job_files import (
    JobInterrupted,
    JobProgress,
    JobStopped,
    ProgressReporter,
)
from daibiao.ops.archive import write_archive
from daibiao.records.catalogue import REGISTERS

log = logging.getLogger(__name__)
FILE = "archive.zip"
FAILED = "failed"
BEGUN = "begun"
STALL_SECONDS = 60  # seconds after which it is taken for dead
RETENTION_SECONDS = 24 * 3600  # short, because archives hold personal data
FAILURE_MESSAGE = "没有装成，请看看磁盘还有没有空间，再装一次。"
REQUESTER_HAS_LEFT = "发起的账号已没有这项权限，没有装。需要的请重新发起。"


@dataclass(frozen=True)
class ArchiveStatus:
    """An archive's state; `made_at` is None until it is ready, and `name` then its file's."""

    progress: JobProgress
    made_at: datetime | None = None
    size: int = 0
    failed: str = ""
    is_silent: bool = False
    name: str = ""

    @property
    def is_running(self) -> bool:
        return not (self.made_at or self.failed or self.is_silent)


def folder(township: Township, viewer: Author) -> Path:
    """Return where the viewer's archive is; a partial one never shares a place with a whole one."""
    suffix = "" if may_see_all(viewer, township.pk) else f"-{viewer.role}"
    return archives_folder() / f"{township.pk}{suffix}"


def archives_folder() -> Path:
    return Path(settings.CONFIGURATION.data) / "archives"


def archive_status(township: Township, viewer: Author) -> ArchiveStatus | None:
    return read_status(folder(township, viewer), FILE)


def read_status(workdir: Path, result: str) -> ArchiveStatus | None:
    """Return the state of the job that writes the file `result` there, or None without a job."""
    if not (workdir / BEGUN).is_file():
        return None
    if (failed := workdir / FAILED).is_file():
        return ArchiveStatus(JobProgress(), failed=failed.read_text(encoding="utf-8"))
    if (file := workdir / result).is_file():
        status = file.stat()
        made = timezone.localtime(datetime.fromtimestamp(status.st_mtime, UTC))
        name = (workdir / BEGUN).read_text(encoding="utf-8")
        return ArchiveStatus(JobProgress(), made, status.st_size, name=name)
    silent = min(
        job_files.silent_for(str(workdir)), time.time() - (workdir / BEGUN).stat().st_mtime
    )
    return ArchiveStatus(job_files.progress_of(str(workdir)), is_silent=silent > STALL_SECONDS)


def begin_job(workdir: Path, name: str = "") -> None:
    """Replace the folder by an empty one; `name` is that under which the result is downloaded."""
    job_files.remove(str(workdir))
    workdir.mkdir(parents=True, mode=0o700)
    write_atomically(workdir / BEGUN, name.encode())


def end_job(workdir: Path, current: ArchiveStatus | None) -> None:
    """Ask a running job to stop, or delete what any other has left."""
    if current and current.is_running:
        job_files.ask_to_stop(str(workdir))
    else:
        job_files.remove(str(workdir))


@contextmanager
def recording_failure(workdir: Path) -> Iterator[None]:
    """Clear a stopped job away, and leave the page a message about a failed one."""
    try:
        yield
    except JobStopped:
        job_files.remove(str(workdir))
    except JobInterrupted:
        raise
    except Refused as error:
        write_atomically(workdir / FAILED, str(error).encode())
    except Exception:
        log.exception("job in %s", workdir.name)
        if workdir.is_dir():  # an erasure deletes it
            write_atomically(workdir / FAILED, FAILURE_MESSAGE.encode())


def start_archive(
    *, township: Township, years: Sequence[int], with_files: bool, by: Author
) -> None:
    """Queue an archive, replacing the previous one, unless one is in progress.

    Raises NotAllowed.
    """
    by.must_write(township.pk)
    current = archive_status(township, by)
    if current and current.is_running:
        return
    begin_job(folder(township, by))
    role = Role.CLERK.value if may_see_all(by, township.pk) else by.role
    pack.enqueue(township.pk, list(years), with_files, user=by.user, name=by.name, role=role)


def require_requester(user: int | None, township: int, role: str = Role.PRESIDIUM) -> None:
    """Raise Refused unless who queued a job still writes the town, and sees what `role` does."""
    if writing_role(user, township) not in {role, Role.CLERK}:
        raise Refused(REQUESTER_HAS_LEFT)


def waiting_jobs(user: int) -> list[DBTaskResult[..., object]]:
    """Return the archives and volumes that the account has queued, and no worker has begun."""
    return list(DBTaskResult.objects.ready().filter(args_kwargs__kwargs__user=user))


def cancel_archive(*, township: Township, by: Author) -> None:
    """Cancel a running archive or delete a finished one. Raises NotAllowed."""
    by.must_write(township.pk)
    end_job(folder(township, by), archive_status(township, by))


def delete_archives_of(township: int) -> None:
    """Delete the town's archives, whoever made them."""
    for place in (archives_folder() / str(township), *archives_folder().glob(f"{township}-*")):
        job_files.remove(str(place))


def delete_old_archives() -> int:
    """Delete archives older than a day and return their number."""
    old = [
        begun.parent
        for begun in archives_folder().glob(f"*/{BEGUN}")
        if begun.stat().st_mtime < time.time() - RETENTION_SECONDS
    ]
    for place in old:
        job_files.remove(str(place))
    return len(old)


@task()
def pack(
    town: int,
    years: list[int],
    with_files: bool,  # noqa: FBT001 - the queue hands it on
    user: int | None,
    name: str,
    role: str = Role.CLERK,
) -> None:
    """Build the archive, saving a message for the page on failure."""
    township = Township.objects.get(pk=town)
    by = Author(user=user, role=role, name=name, townships=frozenset({town}))
    workdir = folder(township, by)
    if not workdir.is_dir():
        return  # taken back before it began
    with recording_failure(workdir):
        require_requester(user, town, role)
        _pack(township, years, by, with_files=with_files)


def _pack(township: Township, years: list[int], by: Author, *, with_files: bool) -> None:
    """Raises JobStopped, JobInterrupted."""
    workdir = folder(township, by)
    reporter = ProgressReporter(str(workdir))
    reporter.total = _estimate_file_count(township, years, with_files=with_files)

    def report_progress(file: str) -> None:
        reporter.done += 1
        reporter.report_status(file)

    with atomic_file(workdir / FILE) as made:
        write_archive(
            township=township,
            years=years,
            to=made,
            by=by,
            report_progress=report_progress,
            with_files=with_files,
        )


def _estimate_file_count(township: Township, years: Sequence[int], *, with_files: bool) -> int:
    workbooks = sum(
        len(years) if register.day else 1
        for register in REGISTERS
        if register.model._default_manager.filter(**{register.township: township}).exists()
    )
    return workbooks + with_files * Attachment.objects.filter(township=township).count()
