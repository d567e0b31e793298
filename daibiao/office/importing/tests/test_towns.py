"""The sample towns from their own files: figures, questions, rows that must not be written."""

import pytest

from daibiao.core.registers.author import Author
from daibiao.office.importing.actions import undo
from daibiao.office.importing.models import KeptBook
from daibiao.office.importing.resolve.verdicts import RowState
from daibiao.office.parsing.lines import ProblemSeverity
from tests.support import towns, truth
from tests.support.towns import Imported

pytestmark = pytest.mark.django_db
EVERY_TOWN = pytest.mark.parametrize("town", truth.TOWNS)


@EVERY_TOWN
def test_every_figure_is_true_after_one_import(
    town: str, sample_towns: dict[str, Imported]
) -> None:
    assert towns.mismatched_figures(sample_towns[town].here, town) == {}


@EVERY_TOWN
def test_repaired_values_are_reported(town: str, sample_towns: dict[str, Imported]) -> None:
    repaired = towns.problems_by_place(sample_towns[town].verdict, ProblemSeverity.REPAIRED)
    asked = towns.problems_by_place(sample_towns[town].verdict, ProblemSeverity.DOUBTFUL)
    for entry in towns.truth_entries(town, "confirm"):
        shown = asked if entry["reason"] == "hidden_row" else repaired
        assert any(place in shown for place in towns.places(entry)), entry


@EVERY_TOWN
def test_rows_to_refuse_are_not_written(town: str, sample_towns: dict[str, Imported]) -> None:
    states = towns.states(sample_towns[town].verdict)
    for entry in towns.truth_entries(town, "reject"):
        wanted = RowState.WRONG if entry["reason"] == "signer_not_deputy" else None
        assert states.get(towns.places(entry)[0]) == wanted, entry


@EVERY_TOWN
def test_a_line_entered_twice_is_the_same(town: str, sample_towns: dict[str, Imported]) -> None:
    states = towns.states(sample_towns[town].verdict)
    for entry in towns.truth_entries(town, "duplicate", "entered_twice"):
        assert states[towns.places(entry)[0]] is RowState.SAME, entry


@EVERY_TOWN
def test_only_rows_with_unknown_signers_wait_after_import(
    town: str, sample_towns: dict[str, Imported]
) -> None:
    """Only a signer whom no roster knows: he may stand in a roster that is still to come."""
    kept = KeptBook.objects.filter(batch=sample_towns[town].verdict.batch)
    waiting = {(workbook.file, line[0], line[2]) for workbook in kept for line in workbook.lines}
    strangers = towns.truth_entries(town, "reject", "signer_not_deputy")
    assert waiting == {place for entry in strangers for place in towns.places(entry)}


@EVERY_TOWN
@pytest.mark.sweep(1)
def test_the_second_import_changes_nothing_and_asks_nothing_again(
    town: str, sample_towns: dict[str, Imported]
) -> None:
    before = towns.rows_of_all_tables()
    again = towns.imported(sample_towns[town].here, town, towns.files_of(town), accept=False)
    assert (again.counts["new"], again.counts["changed"], again.counts["doubtful"]) == (0, 0, 0)
    assert towns.rows_of_all_tables() == before


@EVERY_TOWN
@pytest.mark.sweep(1)
def test_undoing_leaves_the_tables_as_they_were(
    town: str, sample_towns: dict[str, Imported]
) -> None:
    before = towns.rows_of_all_tables()
    undo(batch=sample_towns[town].verdict.batch or 0, by=Author.operator())
    assert before - towns.rows_of_all_tables() == sample_towns[town].written
