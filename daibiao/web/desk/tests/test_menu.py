"""An office sees what it uses: the menu, the list of registers, and the name of its homes."""

from typing import Any

import html5lib
import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.groups import GROUPS
from daibiao.web.desk.menu import MENU
from tests.support.builders import a_home, a_township, a_training, an_account

pytestmark = pytest.mark.django_db
STANDS_UNDER = {
    "/": ("", "工作台"),
    "/due/": ("", ""),
    "/registers/opinions/new/": ("登记", "群众意见"),
    "/registers/bulletins/": ("登记", "全部台账"),
    "/registers/attendance/": ("会议", ""),
    "/settings/": ("", "设置"),
}


@pytest.fixture
def town() -> Township:
    return a_township()


@pytest.fixture
def clerk(town: Township) -> Client:
    """At the office's own computer, which no phone reaches."""
    client = Client(headers={"host": "localhost"})
    client.force_login(an_account(Role.CLERK, town))
    return client


def labels(elements: list[Any]) -> list[str]:
    return ["".join(element.itertext()).strip() for element in elements]


def page_at(client: Client, address: str) -> Any:
    return html5lib.parse(client.get(address).content, namespaceHTMLElements=False)


def menu_at(client: Client, address: str = "/settings/") -> Any:
    navigations = page_at(client, address).iter("nav")
    return next(nav for nav in navigations if "side" in nav.get("class", "").split())


def registers_in_use(client: Client) -> list[str]:
    return labels(page_at(client, "/registers/").findall(".//main/section//a/b"))


@pytest.mark.slow
def test_each_page_stands_under_its_entry(clerk: Client) -> None:
    for address, (entry, part) in STANDS_UNDER.items():
        side = menu_at(clerk, address)
        here = labels(side.findall("details[@class='entry is-here']/summary"))
        current = labels(side.findall(".//*[@aria-current]"))
        assert (here, current) == ([entry] * bool(entry), [part] * bool(part)), address


def test_every_menu_item_has_a_url() -> None:
    assert [part.label for entry in MENU for part in entry.parts if not part.address] == []


def test_every_register_stands_in_one_group() -> None:
    assert sorted(slug for slugs in GROUPS.values() for slug in slugs) == sorted(BY_SLUG)


def test_a_new_office_sees_17_entries_unfolded_and_nine_registers(clerk: Client) -> None:
    side = menu_at(clerk)
    assert len(side.findall(".//a")) == 17
    assert len(side.findall("details[@open]")) == len(side.findall("details")) == 5
    assert len(registers_in_use(clerk)) == 9


@pytest.mark.slow
def test_a_menu_entry_is_named_as_the_page_that_it_opens(clerk: Client, town: Township) -> None:
    for link in menu_at(clerk).findall(".//a")[1:]:
        title = labels(page_at(clerk, link.get("href")).findall(".//title"))[0]
        assert title.startswith(labels([link])[0])


@pytest.mark.slow
def test_a_register_appears_with_its_first_record_of_any_year(
    clerk: Client, town: Township
) -> None:
    assert "学习培训" not in labels(menu_at(clerk).findall(".//a"))
    texts = {"event__held_on": "2024-03-01", "event__title": "代表法", "category": "law"}
    assert clerk.post("/registers/trainings/new/", texts).status_code == 302
    assert "学习培训" in labels(menu_at(clerk).findall(".//a"))
    assert "学习培训" in registers_in_use(clerk)


@pytest.mark.slow
def test_only_an_empty_register_can_be_switched_off(clerk: Client, town: Township) -> None:
    a_training(town)
    for slug in ("disputes", "elections", "trainings"):
        clerk.post("/registers/", {"register": slug})
    assert {"矛盾纠纷", "换届选举"} <= set(labels(menu_at(clerk).findall(".//a")))
    for slug in ("disputes", "trainings"):
        clerk.post("/registers/", {"register": slug, "off": "1"})
    used = registers_in_use(clerk)
    assert ("矛盾纠纷" in used, "学习培训" in used, "换届选举" in used) == (False, True, True)
    assert clerk.get("/registers/disputes/").status_code == 200


def test_phone_features_appear_when_phones_can_connect(
    clerk: Client, town: Township, settings: Any
) -> None:
    a_home(town)
    offers = ("通知和资料", "印全部门牌码")
    assert not any(offer in clerk.get("/homes/").content.decode() for offer in offers)
    settings.ADDRESS = "https://renda.example.org"
    assert all(offer in clerk.get("/homes/").content.decode() for offer in offers)


@pytest.mark.slow
def test_an_office_may_say_station_and_its_records_keep_their_names(
    clerk: Client, town: Township
) -> None:
    a_home(town)
    Township.objects.update(home_name="station")
    page = page_at(clerk, "/homes/")
    assert labels(page.findall(".//title")) == ["联络站 · 代表之家"]
    assert "联络站" in labels(menu_at(clerk).findall(".//a"))
    assert "柳湾村代表之家" in "".join(page.itertext())
