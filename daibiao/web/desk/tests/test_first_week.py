"""Entries of an office's first week: a pasted roster, its station, and a resident who returns."""

import pytest
from django.test import Client

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Mandate, Role
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import Township
from daibiao.office.entries.pasted_roster import parse_roster, roster_rows
from daibiao.records.activities.models import Training
from tests.support.builders import a_deputy, a_home, a_township, an_account

pytestmark = pytest.mark.django_db


@pytest.fixture
def town() -> Township:
    return a_township()


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("第一小组：张建军、李秀英、王强", "张建军 第一小组|李秀英 第一小组|王强 第一小组"),
        (
            "1.张建军 男 13800000001\n2、王　强（女，柳湾村）",
            "张建军 男 13800000001|王强 女 柳湾村",
        ),
        ("第2组（2人）\n组长：张建军 成员：王强", "张建军 第2组 组长|王强 第2组"),
        (
            "柳湾村：张建军（村支书）；上堡村：王强13800000002",
            "张建军 柳湾村 村支书|王强 上堡村 13800000002",
        ),
        ("第一小组 张建军 王强 第二小组 李秀英", "张建军 第一小组|王强 第一小组|李秀英 第二小组"),
        ("陈桂花，女，柳湾，138 0000 2222 组长", "陈桂花 女 柳湾村 13800002222 组长"),
        ("第一小组：张建军\n县代表：马文斌", "张建军 第一小组|马文斌"),
        ("张建军 第一小组\n王强 第二小组", "张建军 第一小组|王强 第二小组"),
    ],
)
def test_pasted_lists_are_read(town: Township, text: str, expected: str) -> None:
    roster = parse_roster(text, town)
    rows = roster_rows(roster.deputies, town)[1:]
    assert "|".join(" ".join(filter(None, [name, *rest])) for name, _, *rest in rows) == expected
    assert roster.unread == []


def test_a_listed_deputy_keeps_the_level_that_a_list_does_not_give(town: Township) -> None:
    a_deputy(town, "马文斌")
    Mandate.objects.update(level="county")
    rows = roster_rows(parse_roster("马文斌、王强", town).deputies, town)
    assert [row[1] for row in rows] == ["代表层级", Level.COUNTY.label, Level.TOWNSHIP.label]


@pytest.mark.slow
def test_a_station_counts_as_the_form_comes_but_not_for_a_training_without_place(
    town: Township,
) -> None:
    clerk = client_of(Role.CLERK, town)
    texts = clerk.get("/registers/homes/new/").context["shown"].texts
    sent = {**texts, "name": "青山镇代表之家", "level": "township"}
    assert "暂不计入" not in clerk.post("/registers/homes/new/", sent, follow=True).text
    training = {"event__held_on": "2025-03-01", "event__title": "代表法", "event__place": ""}
    clerk.post("/registers/trainings/new/", training | {"category": "law"})
    assert Training.objects.get().event.home is None


@pytest.mark.slow
def test_only_the_clerk_finds_a_resident_and_only_by_the_whole_name(town: Township) -> None:
    clerk = client_of(Role.CLERK, town)
    a_home(town)
    opinion = {"received_on": "2025-03-05", "content": "水管漏水", "speaker": "刘德福"}
    saved = clerk.post("/registers/opinions/new/", opinion | {"phone": "13900001111"}, follow=True)
    assert "刘德福" in saved.content.decode()

    def is_found(client: Client, word: str) -> bool:
        return "水管漏水" in client.get("/search/", {"q": word}).content.decode()

    assert [is_found(clerk, word) for word in ("刘德福", "13900001111", "刘德")] == [
        True,
        True,
        False,
    ]
    assert not is_found(client_of(Role.PRESIDIUM, town), "刘德福")
    assert Entry.objects.filter(verb="show").count() == 2


def test_a_visit_is_titled_by_deputy_day_and_village(town: Township) -> None:
    a_deputy(town)
    visit = {"deputy": "王建国", "visited_on": "2025-03-05", "head": "刘德福", "village": "柳湾村"}
    page = client_of(Role.CLERK, town).post("/registers/visits/new/", visit, follow=True)
    assert "<h1>王建国3月5日走访柳湾村</h1>" in page.content.decode()


def test_a_reception_day_is_at_the_only_station(town: Township) -> None:
    home = a_home(town)
    page = client_of(Role.CLERK, town).get("/registers/receptions/new/").content.decode()
    assert f'<option value="{home.name}" selected>' in page
