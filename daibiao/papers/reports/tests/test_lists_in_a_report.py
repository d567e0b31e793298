"""在3月12日、5月6日举办: names and days of the registers, through a report's life."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.drafts.from_earlier import NONE_LISTED
from daibiao.papers.reports.export.masking import mask_draft
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.editions import find_drifts, frozen_figures_of, rows_since
from daibiao.papers.reports.tests.drafting import signed
from daibiao.records.activities.models import Training
from tests.support.builders import OPERATOR, a_report, a_township, a_training

pytestmark = pytest.mark.slow

NAMES, DAYS = "training.sessions@as=names", "training.sessions@as=days"


@pytest.fixture
def town(db: None) -> Township:
    town = a_township()
    a_training(town, date(2025, 3, 12), "宪法学习")
    a_training(town, date(2025, 5, 6), "果树修剪")
    return town


@pytest.fixture
def report(town: Township) -> Report:
    """The page says something else than the registers."""
    report = a_report(town, "青山镇2025年人大工作报告")
    pieces = ("先后在", Chip(DAYS, "1月1日"), "举办", Chip(NAMES, "跳舞"), "培训。")
    draft = Draft((*draft_of_report(report).paragraphs, Paragraph("body", pieces)))
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)
    return Report.objects.get(pk=report.pk)


def last_line(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).paragraphs[-1].text


def test_list_chip_cannot_be_forged(report: Report) -> None:
    assert last_line(report) == "先后在3月12日、5月6日举办宪法学习、果树修剪培训。"
    looked_at = review_of(report)
    assert (looked_at.open, looked_at.loose, looked_at.changed) == ((), (), ())


def test_list_chip_is_refreshed(report: Report, town: Township) -> None:
    a_training(town, date(2025, 4, 1), "档案管理")
    assert [shown.now for shown in review_of(report).changed] == [
        "3月12日、4月1日、5月6日",
        "宪法学习、档案管理、果树修剪",
    ]
    assert refresh(report=report, version=report.version, by=OPERATOR) == 2
    assert "4月1日" in last_line(report)


def test_a_list_of_nothing_any_more_says_so(report: Report) -> None:
    Training.objects.all().delete()
    refresh(report=report, version=report.version, by=OPERATOR)
    assert last_line(report) == f"先后在{NONE_LISTED}举办{NONE_LISTED}培训。"


def test_list_chip_is_frozen_with_its_rows(report: Report, town: Township) -> None:
    edition = signed(report)
    frozen = {figure.code: figure for figure in frozen_figures_of(edition)}
    assert frozen[DAYS].value == "3月12日、5月6日"
    assert frozen[NAMES].keys == set(Training.objects.values_list("pk", flat=True))
    assert not find_drifts(edition)
    new = a_training(town, date(2025, 6, 1), "档案管理")
    assert [drift.now for drift in find_drifts(edition)] == [
        "3月12日、5月6日、6月1日",
        "宪法学习、果树修剪、档案管理",
    ]
    assert rows_since(edition, frozen[DAYS]).come == {new.pk}


def test_a_copy_for_publication_keeps_days(report: Report) -> None:
    copy = mask_draft(draft_of_report(report), ["果树修剪"])
    assert copy.paragraphs[-1].text == "先后在3月12日、5月6日举办宪法学习、XXX培训。"
