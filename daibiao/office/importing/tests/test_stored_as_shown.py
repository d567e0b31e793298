"""In every sample office, an import stores the figures and the states that its page showed."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Kind
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.confirmation import accept_preview
from daibiao.office.importing.models import Did, ImportedRow, ImportJob, JobRow
from daibiao.office.importing.review.questions.preview_store import format_cell_value
from daibiao.office.importing.review.questions.trial_run import count_year
from daibiao.office.importing.tests.test_office_figures import OFFICES
from daibiao.records.catalogue import BY_CODE
from tests.support import towns, truth
from tests.support.builders import an_account

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.slow]
MIN_COMPARED = 20


def start(office: str) -> tuple[ImportJob, Author]:
    town = truth.made(office)
    by = author_of(an_account(Role.CLERK, town))
    uploads = [
        lifecycle.ImportUpload(Path(name).name, 0, lambda path=path: [path.read_bytes()])
        for name, path in towns.files_of(office)
    ]
    year = towns.year_of(office)
    return lifecycle.start(township=town, year=year, uploads=uploads, ticket=office, by=by), by


def compare_choices(row: JobRow) -> Iterator[tuple[str, str, str]]:
    """Yield the place, the shown and the stored word of each choice in a row of one new record."""
    sheet, model = row.sheet, BY_CODE[row.sheet.register].model
    notes = ImportedRow.objects.filter(
        table=model._meta.label, file=sheet.file, sheet=sheet.sheet, line=row.line, did=Did.ADDED
    )
    records = model._default_manager.filter(pk__in=notes.values("row"))
    own_fields = {field.name for field in model._meta.concrete_fields}
    for (name, *_), (shown, _) in zip(sheet.columns, row.cells, strict=True):
        is_choice = BY_CODE[sheet.register].column(name).kind is Kind.CHOICE
        if shown and is_choice and name in own_fields and len(records) == 1:
            stored = format_cell_value(sheet.register, name, getattr(records[0], name))
            yield f"{sheet} {row.line} {name}", shown, stored


@pytest.mark.parametrize("office", OFFICES)
@pytest.mark.sweep(1)
def test_what_is_stored_is_what_the_page_showed(
    office: str, settings: Settings, tmp_path: Path
) -> None:
    settings.MEDIA_ROOT = tmp_path
    job, by = start(office)
    shown = {
        sheet.register: [(one["name"], one["value"], one["unit"]) for one in sheet.figures]
        for sheet in job.sheets.filter(round=job.round).exclude(register="")
    }
    rows = [*job.rows.filter(round=job.round, state="new").select_related("sheet")]

    accept_preview(job=job, by=by)
    lifecycle.write(job=job, by=by)

    assert count_year(job.township, period_of(job.township, job.year), shown) == shown
    compared = [one for row in rows for one in compare_choices(row)]
    assert [one for one in compared if one[1] != one[2]] == []
    assert len(compared) >= MIN_COMPARED
