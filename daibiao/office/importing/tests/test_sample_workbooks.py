"""Each small sample workbook gives the right figures once its questions are answered truly."""

import json

import pytest

from tests.support.shared_samples import SAMPLES
from tools.evaluate.workbooks import imported, town, tried

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "name", ["registers/forms", "everyday", pytest.param("offices", marks=pytest.mark.nightly)]
)
@pytest.mark.sweep(1)
@pytest.mark.django_db
def test_no_small_workbook_is_misread_silently(name: str) -> None:
    folder = SAMPLES / name
    bare, known = town(folder, "bare"), town(folder, "known")
    imported(known, folder / "00-roster-first.xlsx")
    off = {}
    for line in (folder / "expected.jsonl").read_text("utf-8").splitlines():
        case = json.loads(line)
        here = bare if case.get("without_roster") else known
        outcome, why = tried(here, folder / case["file"], case, show=False)
        if outcome != "right":
            off[case["file"]] = (outcome, why)
    assert off == {}
