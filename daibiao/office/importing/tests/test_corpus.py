"""The three sample towns, line by line, against what each line says."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from daibiao.office.importing.tests.samples import TOWNS
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.lines import ImportPage
from tests.support.sample_pages import pages_of
from tests.support.shared_samples import shared

pytestmark = pytest.mark.slow

ONLY_REPORTED = ("state_missing", "left_empty", "filled_down", TOTAL_DIFFERS)
ELSEWHERE = frozenset(
    {
        "number_used_twice",
        "village_ambiguous",
        "same_name_deputies",
        "payee_has_fixed_wage",
        "deputy_name_typo",
        "village_typo",
    }
)


@pytest.fixture(params=TOWNS)
def folder(request: pytest.FixtureRequest) -> Path:
    return shared() / "registers" / "dev" / str(request.param)


def test_every_sheet_is_detected_as_its_register(folder: Path) -> None:
    wrong = [
        (file, sheet_truth["sheet"], sheet_truth["register"], [page.register for page in pages])
        for file, sheet_truth, pages in pages_of(folder)
        if [page.register for page in pages] != [sheet_truth["register"]]
    ]
    assert wrong == []


def test_every_row_is_classified_correctly(folder: Path) -> None:
    wrong = [
        difference
        for page in pages_of(folder)
        if page[1]["register"]
        for difference in _wrong_kinds(*page)
    ]
    assert wrong == []


def _wrong_kinds(
    file: str, sheet_truth: dict[str, Any], pages: list[ImportPage]
) -> Iterator[tuple[Any, ...]]:
    kinds = {row: kind.value for page in pages for row, kind in page.kinds.items()}
    for kind, spans in sheet_truth["rows"].items():
        for row in _rows(spans):
            if kinds.get(row, "data") != kind:
                yield file, sheet_truth["sheet"], row, kind, kinds.get(row)


def _rows(spans: list[Any]) -> Iterator[int]:
    for span in spans:
        yield from range(span[0], span[1] + 1) if isinstance(span, list) else (span,)


def test_questions_asked_match_the_labelled_ones(folder: Path) -> None:
    truth = json.loads((folder / "truth.json").read_text("utf-8"))["lists"]
    asked = {
        (file, sheet_truth["sheet"], line.row, problem.code)
        for file, sheet_truth, pages in pages_of(folder)
        for page in pages
        for line in page.lines
        for problem in line.problems
        # no invented identity number has a right one
        if problem.code != "check_digit" and problem.code not in ONLY_REPORTED
        # a notice on how the places were read, which the labels do not list
        if (problem.code, problem.field) != ("usual", "event__home")
    }
    listed = {
        (*entry["at"][:2], _first(entry["at"][2]), entry["reason"])
        for name in ("ask", "confirm")
        for entry in truth[name]
        if entry["reason"] not in ELSEWHERE and "at" in entry
    }
    assert listed - asked == set()
    assert asked - listed == set()


def _first(row: Any) -> int:
    return int(row[0] if isinstance(row, list) else row)


def test_matrix_gives_one_line_per_cell() -> None:
    folder = shared() / "registers" / "dev" / "qingsui"
    rows = json.loads((folder / "rows.json").read_text("utf-8"))["sheets"]
    meant = next(entry["rows"] for entry in rows if entry["register"] == "G10")
    lines = [
        line
        for _, sheet_truth, pages in pages_of(folder)
        if sheet_truth["register"] == "G10"
        for page in pages
        for line in page.lines
    ]
    assert len(lines) == sum(name.startswith("G10-") for _, _, values in meant for name in values)
