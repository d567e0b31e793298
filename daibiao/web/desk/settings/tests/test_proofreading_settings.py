"""An office switches rules off and adds its own words."""

from datetime import date

import pytest

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.text.proofreading.run import proofread
from daibiao.web.desk.settings.tests.settings_pages import logged_in, text_of, version_seen
from tests.support.builders import a_county, a_township
from tests.support.html import unindented

pytestmark = pytest.mark.django_db
ADDRESS = "/settings/proofreading/"
TEXT = "布署工作，发放务工补贴，建成联络站XX个。"


def codes(town: Township) -> list[str]:
    facts = load_context(
        ReportFacts(ReportScope(town, Period(date(2025, 1, 1), date(2025, 11, 20)))), 2025
    ).facts(())
    return [finding.code for finding in proofread(TEXT, facts)]


@pytest.mark.slow
def test_the_settings_apply_and_can_be_taken_back() -> None:
    town = a_township(county=a_county())
    clerk = logged_in(Role.CLERK, town)
    choices = {
        "disabled": ["W101"],
        "accepted_words": "务工补贴、XX个",
        "corrections": "\r\n联络站→代表联络站\r\n",
    }
    refused = clerk.post(ADDRESS, choices | {"disabled": ["W101", "P101"]})
    assert list(refused.context["form"].errors) == ["disabled"]  # a proven error stays on
    assert clerk.post(ADDRESS, choices).status_code == 302
    assert codes(town) == ["W118", "P101"]
    assert clerk.post(ADDRESS, {"seen": "stale"}).status_code == 422
    assert clerk.post(ADDRESS, {"seen": version_seen(clerk, ADDRESS)}).status_code == 302
    assert codes(town) == ["W101", "W102", "P101"]


def test_a_bad_line_is_named_and_nothing_typed_is_lost() -> None:
    clerk = logged_in(Role.CLERK, a_township(county=a_county()))
    page = unindented(
        text_of(clerk.post(ADDRESS, {"corrections": "甲 乙\n孤词", "disabled": "C103"}))
    )
    assert "第2行请写两个不同的词" in page
    assert "孤词" in page
    assert 'value="C103" checked' in page
