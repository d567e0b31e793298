"""What is exported and imported again changes nothing; in an empty office it gives every figure."""

from pathlib import Path

import pytest

from daibiao.core.places.models import Township
from daibiao.office.exports.sheet import export
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowState
from daibiao.records.catalogue import REGISTERS
from tests.support import towns, truth
from tests.support.towns import Imported

pytestmark = pytest.mark.django_db


def exported(here: Township, town: str, folder: Path) -> list[tuple[str, Path]]:
    """Every register that the importer reads, as a workbook."""
    files = []
    for register in REGISTERS:
        path = folder / f"{register.slug}.xlsx"
        if export(register, here, towns.year_of(town), path):
            files.append((path.name, path))
    return files


def changed_rows(verdict: ImportVerdict) -> dict[str, list[str]]:
    """Every row that is not as it was, and what is said of it."""
    return {
        f"{file.path}: {state} {row}": [a.problem.message for a in sheet.problems if a.row == row]
        for file in verdict.files
        for sheet in file.sheets
        for row, state in sheet.states.items()
        if state is not RowState.SAME
    }


@pytest.mark.parametrize("town", truth.ONE_TOWN)
def test_an_export_fills_an_empty_office_with_the_same_figures(
    town: str, sample_towns: dict[str, Imported], tmp_path: Path
) -> None:
    here = sample_towns[town].here
    files = exported(here, town, tmp_path)
    Township.objects.filter(pk=here.pk).update(name="从前的镇")
    there = truth.made(town, code="elsewhere")
    towns.imported(there, town, files)
    assert towns.mismatched_figures(there, town) == {}


@pytest.mark.parametrize("town", truth.ONE_TOWN)
def test_an_export_imported_again_changes_nothing(
    town: str, sample_towns: dict[str, Imported], tmp_path: Path
) -> None:
    """Void lines come back void: crossed out, with a comment where the remark is silent."""
    here = sample_towns[town].here
    for register in REGISTERS:
        if "__" not in register.standing and hasattr(register.model, "remark"):
            silent = register.model._default_manager.filter(
                **{register.township: here}, remark="", standing="confirmed"
            )
            silent.filter(pk__in=[row.pk for row in silent[:1]]).update(standing="void")
    again = towns.imported(here, town, exported(here, town, tmp_path), accept=False)
    assert changed_rows(again) == {}
