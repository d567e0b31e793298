"""The preview of one corrected file says what the check of the whole upload says."""

from typing import Any

import pytest
from django.db.models import F

from daibiao.core.registers.author import Author
from daibiao.office.importing import tasks
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.models.jobs import FILE_ROUND, ImportJob
from daibiao.office.importing.review.editor.related_files import files_to_preview
from tests.support import towns, truth

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def results_of(job: ImportJob, number: int, file: str) -> list[Any]:
    return [
        (
            sheet.sheet,
            sheet.register,
            sheet.counts,
            {figure["code"]: figure["value"] for figure in sheet.figures},
            sorted(sheet.rows.values_list("line", "state")),
        )
        for sheet in job.sheets.filter(round=number, file=file)
    ]


@pytest.mark.parametrize("town", truth.ONE_TOWN)
def test_each_file_alone_gives_the_results_of_the_whole_upload(town: str) -> None:
    uploads = [
        lifecycle.ImportUpload(name, path.stat().st_size, lambda path=path: [path.read_bytes()])
        for name, path in towns.files_of(town)
    ]
    job = lifecycle.start(
        township=truth.made(town),
        year=towns.year_of(town),
        uploads=uploads,
        ticket=town,
        by=Author.operator(),
    )
    files = [name for name, *_ in job.files]
    previewed_alone = [file for file in files if len(files_to_preview(job, file)) < len(files) / 2]
    assert len(previewed_alone) == len(files) - 1  # all but the roster
    for file in previewed_alone:
        ImportJob.objects.filter(pk=job.pk).update(answered=F("answered") + 1)
        tasks.preview_file.call(job.pk, file)
        assert results_of(job, FILE_ROUND, file) == results_of(job, job.round, file), file
