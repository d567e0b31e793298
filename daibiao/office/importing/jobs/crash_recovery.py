"""Resumes jobs after a worker crash and removes expired ones."""

from datetime import timedelta

from django.tasks import TaskResultStatus
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from daibiao.office.importing import tasks
from daibiao.office.importing.jobs.lifecycle import enqueue
from daibiao.office.importing.models.jobs import OPEN, RUNNING, ImportJob, JobState
from daibiao.office.importing.write import retained_workbooks
from daibiao.office.importing.write.job_files import wants_to_stop

RETENTION_DAYS = 14
MAX_TRIES = 3
GIVEN_UP = f"后台核对时中断了 {MAX_TRIES} 次，没有做成，什么也没有写入。请把文件拆小再导入。"
TOO_OLD = f"放了 {RETENTION_DAYS} 天没有写入，上传的文件已经删除。还要导入的话请重新选文件。"


def resume() -> int:
    """Queue again the import jobs that a crashed worker left running; return how many.

    Only the one active worker may call this, before it takes a task.
    """
    DBTaskResult.objects.filter(status=TaskResultStatus.RUNNING).delete()
    waiting = DBTaskResult.objects.filter(status=TaskResultStatus.READY)
    alive = {str(pk) for pk in waiting.values_list("pk", flat=True)}
    jobs = [job for job in ImportJob.objects.filter(state__in=RUNNING) if job.task not in alive]
    return sum(_resume_job(job) for job in jobs)


def _resume_job(job: ImportJob) -> bool:
    if wants_to_stop(job.folder):
        tasks.stopped(job)
        return False
    tries = job.tries + 1
    if tries > MAX_TRIES:
        ImportJob.objects.filter(pk=job.pk).update(state=JobState.FAILED, words=GIVEN_UP)
        tasks.clear(job)
        return False
    ImportJob.objects.filter(pk=job.pk).update(
        tries=tries, words="后台中断过，正在从头再做；中断时没有写入半截。"
    )
    enqueue(job, tasks.write if job.state == JobState.WRITING else tasks.look)
    return True


def sweep() -> int:
    """Cancel expired jobs, remove stale import data, and return the number of jobs."""
    cutoff = timezone.now() - timedelta(days=RETENTION_DAYS)
    old = ImportJob.objects.filter(state__in=OPEN, changed_at__lt=cutoff, made_at__lt=cutoff)
    for job in old:
        ImportJob.objects.filter(pk=job.pk).update(state=JobState.CANCELLED, words=TOO_OLD)
        tasks.clear(job)
    retained_workbooks.sweep()
    done = DBTaskResult.objects.filter(finished_at__lt=cutoff)
    done.delete()
    return len(old)
