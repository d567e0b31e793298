"""From December to March the desk leads with the year's papers; it also asks about twins."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.tests.drafting import an_inspection, drafted
from daibiao.records.events.models import Event
from daibiao.web.desk.home.deliverables import year_to_deliver
from tests.support.builders import a_township, an_account
from tests.support.forms import open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def town(client: Client) -> Township:
    town = a_township()
    client.force_login(an_account(Role.CLERK, town))
    an_inspection(town, "视察河道治理", date(2026, 6, 16))
    return town


def test_the_season_runs_from_december_to_march(town: Township) -> None:
    days = (date(2026, 11, 30), date(2026, 12, 1), date(2027, 3, 31), date(2027, 4, 1))
    assert [year_to_deliver(town, day) for day in days] == [None, 2026, 2026, None]


@pytest.mark.today("2026-12-28")
def test_each_paper_says_what_it_needs(client: Client, town: Township) -> None:
    drafted(town, year=2026)

    page = client.get("/")

    needs = [one.needs for one in page.context["deliverables"]]
    assert needs == ["还没有写。", "已有草稿，还没有定稿。"]
    assert page.text.index("2026年的工作汇报") < page.text.index('id="t1"')
    assert client.get("/", {"inspection": 1}).text.strip() == "还没有登记代表之家。"


@pytest.mark.today("2026-12-28")
@pytest.mark.parametrize(("button", "left"), [({}, 1), ({"distinct": "1"}, 2)])
def test_twins_are_asked_about_once(
    client: Client, town: Township, button: dict[str, str], left: int
) -> None:
    an_inspection(town, "视察河道治理", date(2026, 6, 16))
    ((slug, first, second),) = client.get("/").context["twins"]
    address = f"/registers/{slug}/{first.pk}/twin/"
    assert f"?other={second.pk}" in client.get(address).text

    open_form(client, f"{address}?other={second.pk}", "other").send(client, **button)

    assert Event.objects.counted().count() == left
    assert "可能是同一次" not in client.get("/").text
