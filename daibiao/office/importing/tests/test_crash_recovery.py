"""Interrupted jobs are resumed, and abandoned ones removed."""

from datetime import timedelta
from pathlib import Path

import pytest
from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.office.importing import tasks
from daibiao.office.importing.jobs import crash_recovery, lifecycle
from daibiao.office.importing.models import ImportJob, JobState
from daibiao.office.importing.tests.job_helpers import (
    GOOD,
    clerk,
    opinions_workbook,
    reload_job,
    start_job,
    town,
    uploads,
)
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.job_files import JobInterrupted, ShutdownFlag
from daibiao.records.matters.models.opinions import Opinion

__all__ = ["clerk", "town", "uploads"]  # fixtures
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_a_job_that_was_cut_off_is_taken_up_again(
    town: Township, clerk: Author, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.filter(pk=job.pk).update(state=JobState.WRITING, confirmed_by=clerk.user)
    monkeypatch.setattr(ShutdownFlag, "now", True)
    with pytest.raises(JobInterrupted):
        tasks.write.call(job.pk)
    assert (reload_job(job).state, Opinion.objects.count()) == (JobState.WRITING, 0)
    monkeypatch.setattr(ShutdownFlag, "now", False)
    assert crash_recovery.resume() == 1
    assert (reload_job(job).state, Opinion.objects.count()) == (JobState.DONE, 1)


@pytest.mark.today(None)
def test_a_job_killed_after_a_stop_request_is_not_resumed(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.filter(pk=job.pk).update(state=JobState.WRITING, confirmed_by=clerk.user or 0)
    lifecycle.stop(job=reload_job(job), by=clerk)
    assert job_files.stop_is_overdue(0, -1)
    assert crash_recovery.resume() == 0
    assert (reload_job(job).state, Opinion.objects.count()) == (JobState.READY, 0)


def test_a_job_that_keeps_being_interrupted_fails(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.filter(pk=job.pk).update(
        state=JobState.READING, tries=crash_recovery.MAX_TRIES
    )
    assert crash_recovery.resume() == 0
    assert reload_job(job).state == JobState.FAILED


def test_stale_job_is_cancelled_and_its_uploads_removed(
    town: Township, clerk: Author, tmp_path: Path, uploads: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    assert crash_recovery.sweep() == 0
    old = timezone.now() - timedelta(days=crash_recovery.RETENTION_DAYS + 1)
    ImportJob.objects.filter(pk=job.pk).update(made_at=old, changed_at=old)
    assert crash_recovery.sweep() == 1
    assert reload_job(job).state == JobState.CANCELLED
    assert not list((uploads / "imports").iterdir())
