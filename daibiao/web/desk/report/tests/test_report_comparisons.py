"""A difference from last year in a report: put in, explained in its drawer, counted again."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.places.models import ReportYear, Township
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from tests.support.builders import a_report, a_training

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

PAST = "青山镇2024年人大工作总结\n全年举办培训3场次，比上年减少1场次。"


def test_a_difference_is_a_chip_with_its_two_numbers(clerk: Client, town: Township) -> None:
    had = draft_of_report(a_report(town, PAST)).text
    assert "1场次【待核】" in had  # no books of last year
    for day in (date(2024, 3, 1), date(2024, 4, 1), date(2024, 5, 1)):
        a_training(town, day, f"{day:%m}月培训")
    ReportYear.objects.create(
        township=town, year=2024, first=date(2024, 1, 1), cut_off=date(2024, 12, 31)
    )
    report = a_report(town, PAST)
    assert "举办培训1场次，比上年减少2场次。" in draft_of_report(report).text
    chip = draft_of_report(report).chips[-1]
    asked = {"report": str(report.pk), "start": str(chip.start)}
    page = clerk.get(f"/evidence/{chip.chip.code}/", asked).content.decode()
    assert "3 － 1：上年同期举办培训 － 举办培训" in page
    a_training(town, date(2025, 9, 1), "养牛")
    assert [shown.now for shown in review_of(report).changed] == ["2", "1"]
