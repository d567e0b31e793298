"""A template with blanks and typical defects becomes each sample town's report."""

import re

import pytest

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.tests.values import TOWNS, truth, wanted
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from tests.support.shared_samples import shared

NUMBERS = ("P2", "P5", "P6", "P7", "P8", "P9", "P10", "P11", "P12", "P13")


def seed() -> str:
    return (shared() / "seed.txt").read_text(encoding="utf-8")


@pytest.fixture(scope="module", params=TOWNS)
def town(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
def report(town: str) -> RenewedText:
    return compose(plain_document(seed()), wanted(town))


def test_all_ten_numbers_are_the_counted_ones(report: RenewedText, town: str) -> None:
    placeholders = truth(town)["seed_placeholders"]
    values = wanted(town).values
    printed = [values[str(binding.figure)].value for binding in report.bound]
    assert printed == [placeholders[blank]["value"] for blank in NUMBERS]


def test_the_three_names_are_filled(report: RenewedText, town: str) -> None:
    placeholders = truth(town)["seed_placeholders"]
    assert report.text.startswith(f"{placeholders['P1']['value']}20")
    assert (
        f"镇政府机关、{placeholders['P3']['value']}、{placeholders['P4']['value']}等“人大代表之家”"
        in report.text
    )


def test_no_placeholder_and_no_marker_is_left(report: RenewedText) -> None:
    assert not re.search(r"X|×|＼|##|paid", report.text)
    assert report.open == ()


def test_automatic_fixes_are_listed_as_findings(report: RenewedText) -> None:
    kinds = [finding.kind for finding in report.findings]
    assert kinds.count("paywall_marker") == 2
    assert "mixed_separator" in kinds


def test_the_missing_fourth_aspect_is_reported_where_it_is_announced(report: RenewedText) -> None:
    mismatches = [f for f in report.findings if f.kind == "count_mismatch"]
    assert [seed()[f.start : f.end] for f in mismatches] == ["抓好以下四个方面工作"]


def test_no_sentence_is_invented(report: RenewedText) -> None:
    """Between the mended places every word is the template's own."""
    expected = seed()
    for edit in reversed(report.edits):
        expected = expected[: edit.start] + edit.text + expected[edit.end :]
    assert report.text.split() == expected.split()
    assert sum(len(edit.text) for edit in report.edits if edit.text != MARK) < 60


def test_found_disputes_stand_beside_the_settled_ones(report: RenewedText) -> None:
    settled = next(b for b in report.bound if b.figure == "disputes.settled")
    assert "disputes.found" in settled.alternatives


def test_another_year_becomes_the_reports_year_everywhere() -> None:
    report = compose(plain_document(seed().replace("2023年", "2021年")), wanted("shimochuan"))
    assert "石磨川镇2024年人大工作汇报" in report.text
    assert "2021年" not in report.text
