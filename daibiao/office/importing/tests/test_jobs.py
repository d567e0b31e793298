"""An import job without a browser: upload, preview, answer, write, stop."""

import stat
from pathlib import Path

import pytest

from daibiao.core.people.models import Identity
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.office.importing import tasks
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.answers import NotUnderstood, answer
from daibiao.office.importing.jobs.lifecycle import ImportUpload, NotNow, NotUploaded
from daibiao.office.importing.models import ImportBatch, ImportJob, JobRow, JobState
from daibiao.office.importing.tests.job_helpers import (
    GOOD,
    UNCLEAR,
    clerk,
    opinions_workbook,
    reload_job,
    start_job,
    town,
    uploads,
)
from daibiao.office.importing.write import job_files
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.matters.models.suggestions import Suggestion
from tests.support import desk

__all__ = ["clerk", "town", "uploads"]  # fixtures

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ALIKE = ("2025.3.9", "李二梅", "孙三", "河村", "井盖丢了", "镇级交办", "正在办理")
PAPERS = ("建议号", "领衔代表", "标题", "提出时间", "承办单位")


def rows_of(job: ImportJob, state: str) -> list[JobRow]:
    rows = JobRow.objects.filter(job=job, round=job.round, state=state)
    return list(rows.select_related("sheet", "job"))


def test_files_are_kept_under_random_names_for_their_owner_only(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    (name, stored, _), place = job.files[0], job_files.folder(job.folder)
    assert name == "意见.xlsx"
    assert stat.S_IMODE((place / stored).stat().st_mode) == 0o600
    assert stat.S_IMODE(place.stat().st_mode) == 0o700
    assert not list(place.glob("*.xlsx"))


def test_a_preview_reports_without_writing(town: Township, clerk: Author, tmp_path: Path) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD, UNCLEAR))
    assert job.state == JobState.READY
    new, asked = rows_of(job, "new"), rows_of(job, "doubtful")
    assert [cell[0] for cell in new[0].cells][:2] == ["2025年3月4日", "王春生"]
    assert asked[0].problems[0]["choices"] == ["上河村", "下河村"]
    assert not Opinion.objects.exists()


def test_job_answer_is_applied_and_attributed_to_the_confirming_user(
    town: Township, clerk: Author, tmp_path: Path, uploads: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD, UNCLEAR))
    row = rows_of(job, "doubtful")[0]
    answer(row=row, cell=row.problems[0]["cell"], reply="上河村", alike=False, by=clerk)
    assert reload_job(job).is_stale
    job = lifecycle.refresh_preview(job=job, by=clerk)
    assert (len(rows_of(job, "new")), job.is_stale) == (2, False)
    job = lifecycle.write(job=job, by=clerk)
    assert (job.state, job.done) == (JobState.DONE, 2)
    assert ImportBatch.objects.get(pk=job.batch or 0).made_by == "马晓芸"
    assert str(Opinion.objects.get(speaker="孙二").village) == "上河村"
    assert not JobRow.objects.exists()
    assert not list((uploads / "imports").iterdir())


def test_an_answer_given_once_is_remembered_for_the_next_import(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    file = opinions_workbook(tmp_path, UNCLEAR)
    job = start_job(town, clerk, file)
    row = rows_of(job, "doubtful")[0]
    answer(row=row, cell=row.problems[0]["cell"], reply="上河村", alike=False, by=clerk)
    lifecycle.write(job=lifecycle.refresh_preview(job=job, by=clerk), by=clerk)
    again = start_job(town, clerk, file, ticket="t2")
    assert (len(rows_of(again, "same")), len(rows_of(again, "doubtful"))) == (1, 0)


def test_one_answer_applies_to_all_identical_questions(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, UNCLEAR, GOOD, ALIKE))
    row = rows_of(job, "doubtful")[0]
    assert answer(row=row, cell=row.problems[0]["cell"], reply="下河村", alike=True, by=clerk) == 2
    job = lifecycle.refresh_preview(job=job, by=clerk)
    assert len(rows_of(job, "new")) == 3


def test_wrong_cell_is_corrected_in_place(town: Township, clerk: Author, tmp_path: Path) -> None:
    papers = [("1", "钱外人", "修路的建议", "2025.3.4", "交通站")]
    job = start_job(
        town, clerk, desk.write_workbook(tmp_path / "a.xlsx", "代表建议办理台账", PAPERS, *papers)
    )
    row = rows_of(job, "wrong")[0]
    answer(row=row, cell=row.problems[0]["cell"], reply="王春生", alike=False, by=clerk)
    job = lifecycle.write(job=lifecycle.refresh_preview(job=job, by=clerk), by=clerk)
    assert job.state == JobState.DONE
    assert str(Suggestion.objects.get().lead) == "王春生"


def test_corrected_cell_is_remembered(town: Township, clerk: Author, tmp_path: Path) -> None:
    papers = [("1", "钱外人", "修路的建议", "2025.3.4", "交通站")]
    file = desk.write_workbook(tmp_path / "a.xlsx", "代表建议办理台账", PAPERS, *papers)
    job = start_job(town, clerk, file)
    row = rows_of(job, "wrong")[0]
    answer(row=row, cell=row.problems[0]["cell"], reply="王春生", alike=False, by=clerk)
    lifecycle.write(job=lifecycle.refresh_preview(job=job, by=clerk), by=clerk)
    assert len(rows_of(start_job(town, clerk, file, ticket="t2"), "same")) == 1


def test_a_row_may_be_left_out(town: Township, clerk: Author, tmp_path: Path) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD, UNCLEAR))
    answer(row=rows_of(job, "new")[0], cell="", reply="不登记", alike=False, by=clerk)
    job = lifecycle.refresh_preview(job=job, by=clerk)
    assert (len(rows_of(job, "ignored")), len(rows_of(job, "new"))) == (1, 0)


@pytest.mark.parametrize("reply", ["", "   ", "三百六十五里路"])
def test_invalid_answer_for_a_cell_is_refused(
    town: Township, clerk: Author, tmp_path: Path, reply: str
) -> None:
    bad = ("2025.9.31", *GOOD[1:])
    job = start_job(town, clerk, opinions_workbook(tmp_path, bad))
    row = rows_of(job, "doubtful")[0]
    with pytest.raises(NotUnderstood):
        answer(row=row, cell=row.problems[0]["cell"], reply=reply, alike=False, by=clerk)
    assert row.problems[0]["suggestion"] == "2025年9月30日"
    assert "2025年10月1日" in row.problems[0]["choices"]


def test_a_second_press_neither_uploads_nor_writes_twice(
    town: Township, clerk: Author, tmp_path: Path, uploads: Path
) -> None:
    file = opinions_workbook(tmp_path, GOOD)
    first, second = start_job(town, clerk, file), start_job(town, clerk, file)
    assert first.pk == second.pk
    assert len(list((uploads / "imports").iterdir())) == 1
    lifecycle.write(job=first, by=clerk)
    lifecycle.write(job=second, by=clerk)
    assert (ImportBatch.objects.count(), Opinion.objects.count()) == (1, 1)


def test_two_jobs_for_one_workbook_write_it_once(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    file = opinions_workbook(tmp_path, GOOD)
    first, second = start_job(town, clerk, file), start_job(town, clerk, file, ticket="t2")
    lifecycle.write(job=first, by=clerk)
    assert lifecycle.write(job=second, by=clerk).done == 0
    assert Opinion.objects.count() == 1


def test_too_many_oversized_or_no_files_are_refused(town: Township, clerk: Author) -> None:
    small = ImportUpload("a.xlsx", 1, lambda: [b"x"])
    large = ImportUpload("b.xlsx", lifecycle.MAX_FILE_BYTES + 1, list)
    for files in ([], [small] * (lifecycle.MAX_FILES + 1), [small, large]):
        with pytest.raises(NotUploaded):
            lifecycle.start(township=town, year=2025, uploads=files, ticket="t", by=clerk)
    assert not ImportJob.objects.exists()


def test_a_stranger_may_not_upload_answer_write_or_stop(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    stranger = Author(name="邻镇", townships=frozenset({town.pk + 1}))
    with pytest.raises(NotAllowed):
        start_job(town, stranger, opinions_workbook(tmp_path, GOOD))
    job = start_job(town, clerk, opinions_workbook(tmp_path, UNCLEAR))
    row = rows_of(job, "doubtful")[0]
    with pytest.raises(NotAllowed):
        answer(row=row, cell=row.problems[0]["cell"], reply="上河村", alike=False, by=stranger)
    for act in (lifecycle.write, lifecycle.stop, lifecycle.refresh_preview):
        with pytest.raises(NotAllowed):
            act(job=job, by=stranger)


def test_job_fails_if_its_user_lost_write_permission(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    Identity.objects.all().delete()
    job = lifecycle.write(job=job, by=clerk)
    assert (job.state, Opinion.objects.count()) == (JobState.FAILED, 0)


def test_cancelled_job_removes_its_uploads(
    town: Township, clerk: Author, tmp_path: Path, uploads: Path
) -> None:
    job = lifecycle.stop(job=start_job(town, clerk, opinions_workbook(tmp_path, GOOD)), by=clerk)
    assert job.state == JobState.CANCELLED
    assert not list((uploads / "imports").iterdir())
    with pytest.raises(NotNow):
        lifecycle.save_answers(job=job, answers=[("a", "b", 1, "A1", "x")], by=clerk)


def test_a_preview_stops_when_asked_to(town: Township, clerk: Author, tmp_path: Path) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.filter(pk=job.pk).update(state=JobState.READING)
    lifecycle.stop(job=reload_job(job), by=clerk)
    tasks.look.call(job.pk)
    assert reload_job(job).state == JobState.CANCELLED


def test_writing_stops_when_asked_to_and_leaves_nothing(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.filter(pk=job.pk).update(state=JobState.WRITING, confirmed_by=clerk.user or 0)
    lifecycle.stop(job=reload_job(job), by=clerk)
    tasks.write.call(job.pk)
    assert (reload_job(job).state, Opinion.objects.count()) == (JobState.READY, 0)
    assert lifecycle.write(job=reload_job(job), by=clerk).state == JobState.DONE


def test_a_refused_change_of_year_changes_nothing(
    town: Township, clerk: Author, tmp_path: Path
) -> None:
    job = start_job(town, clerk, opinions_workbook(tmp_path, GOOD))
    ImportJob.objects.update(state=JobState.WAITING)
    with pytest.raises(NotNow):
        lifecycle.change_year(job=job, year=2024, by=clerk)
    assert reload_job(job).year == 2025
