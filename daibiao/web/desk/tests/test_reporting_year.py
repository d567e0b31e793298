"""In the first months, the pages that look back show last year while records go into this one."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Home, Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion
from daibiao.web.desk.homes.views import idle_threshold
from tests.support.builders import OPERATOR, a_session, a_township, an_account, some_opinions

pytestmark = [pytest.mark.django_db, pytest.mark.today("2027-01-04")]
LOOKING_BACK = (
    "/report/",
    "/report/new/",
    "/report/poster/",
    "/above/files/",
    "/binder/",
    "/figures/",
    "/dossier/",
)


@pytest.fixture
def town() -> Township:
    town = a_township()
    some_opinions(town, 3, date(2026, 5, 6))
    return town


def hold_session(town: Township, day: date) -> None:
    Event.objects.filter(pk=a_session(town, day).event_id).update(standing="confirmed")


@pytest.mark.parametrize(
    ("session", "day", "year"),
    [
        (None, date(2026, 12, 31), 2026),
        (None, date(2027, 6, 30), 2026),
        (None, date(2027, 7, 1), 2027),
        (date(2027, 1, 2), date(2027, 1, 31), 2026),
        (date(2027, 1, 2), date(2027, 2, 1), 2027),
    ],
)
def test_last_year_is_reported_on_in_january_and_until_the_session(
    town: Township, session: date | None, day: date, year: int
) -> None:
    if session:
        hold_session(town, session)
    assert year_reported_on(town.pk, day) == year


def test_a_new_office_reports_on_the_running_year() -> None:
    assert year_reported_on(a_township().pk, date(2027, 1, 4)) == 2027


@pytest.mark.slow
def test_pages_that_look_back_leave_the_year_of_entry_alone(clerk: Client) -> None:
    years = {address: clerk.get(address).context["desk"].year for address in LOOKING_BACK}
    assert years == dict.fromkeys(LOOKING_BACK, 2026)
    assert clerk.get("/registers/opinions/").context["desk"].year == 2027
    assert clerk.get("/").context["reported"].year == 2026
    assert clerk.get("/figures/?year=2027").context["desk"].year == 2027


@pytest.mark.slow
@pytest.mark.parametrize(("query", "span"), [("", "office"), ("?year=2027", "last-year")])
def test_the_speech_covers_last_year_whichever_year_is_shown(
    clerk: Client, query: str, span: str
) -> None:
    clerk.post(f"/report/new/{query}", {"source": "presidium", "span": span})
    report = Report.objects.get()
    assert (report.year, Period(report.first, report.last)) == (2026, Period.year(2026))


def test_idleness_is_measured_back_from_today(town: Township) -> None:
    home = Home(township=town, opened_on=date(2024, 3, 1))
    threshold = idle_threshold(town, date(2027, 1, 4))
    assert not threshold.is_idle(home, date(2026, 12, 15))
    assert threshold.is_idle(home, date(2025, 12, 15))


@pytest.mark.slow
def test_a_deputy_can_see_last_year(town: Township) -> None:
    phone = Client()
    phone.force_login(an_account(Role.DEPUTY, town))
    heard = Opinion(
        township=town, deputy=Person.objects.get(), content="桥塌了", received_on=date(2026, 7, 1)
    )
    record(row=heard, by=OPERATOR)
    assert "/m/me/?year=2026" in phone.get("/m/me/").text
    assert "桥塌了" not in phone.get("/m/me/?of=opinions").text
    assert "桥塌了" in phone.get("/m/me/?of=opinions&year=2026").text
