"""The demo's things to try show a full year, on whichever day the demo is loaded."""

from datetime import date

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import User
from daibiao.core.places.models import ReportYear
from daibiao.demo.county import DemoOptions, generate_county
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.web.account.demo_logins import CLERK, find_demo_logins

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.mark.parametrize(
    "day",
    [
        pytest.param("2027-01-04", marks=pytest.mark.today("2027-01-04")),
        pytest.param("2027-02-15", marks=pytest.mark.today("2027-02-15")),
        pytest.param("2027-03-20", marks=pytest.mark.today("2027-03-20")),
        pytest.param("2027-07-05", marks=[pytest.mark.today("2027-07-05"), pytest.mark.nightly]),
    ],
)
@pytest.mark.sweep(1)
def test_the_tries_open_a_full_year_and_a_clean_speech(day: str) -> None:
    assert timezone.localdate() == date.fromisoformat(day)
    generate_county(DemoOptions(towns=1, as_of=timezone.localdate()))
    assert all(row.cut_off.year == row.year for row in ReportYear.objects.all())
    clerk = Client()
    clerk.force_login(User.objects.get(username=CLERK))
    logins = find_demo_logins()
    assert logins is not None
    filled, speech, paste, answer = (clerk.get(one.address) for one in logins.tries)

    sample = filled.context["report"]
    assert (sample.first, sample.last) == (date(2026, 1, 1), date(2026, 12, 31))
    assert draft_of_report(sample).text.count("XX") == 2  # these show the offers

    report = speech.context["report"]
    assert (report.first, report.last) == (date(2026, 1, 1), date(2026, 12, 31))
    review = review_of(report)
    assert [remark.finding.message for remark in review.heeded] == []
    assert not review.changed
    assert not review.open
    assert paste.status_code == 200
    (found,) = answer.context["answers"]
    assert found.period.last == date(2026, 12, 31)
    assert int(found.values[0].text) > 50
