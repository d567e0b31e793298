"""The menu of the desk: every page stands under one of eight entries."""

from __future__ import annotations

from typing import Any

import html5lib
import pytest
from django.core.cache import cache
from django.test import Client

from daibiao.people.models import Role
from daibiao.web.desk.menu import MENU
from tests.support.builders import a_township, an_account

pytestmark = pytest.mark.django_db
EIGHT = ["今天", "台账", "办理", "会议", "代表", "代表之家", "计划", "报告"]
STANDS_UNDER = {
    "/": ("今天", "工作台"),
    "/account/notices/": ("今天", "消息"),
    "/registers/opinions/": ("台账", "群众意见"),
    "/registers/opinions/new/": ("台账", "群众意见"),
    "/registers/funds/": ("台账", "全部台账"),
    "/registers/attendance/": ("会议", ""),
    "/opinions/telling/": ("办理", "待反馈"),
    "/report/tables/": ("报告", "上级报表"),
    "/settings/": ("", "设置"),
}


def labels(elements: list[Any]) -> list[str]:
    return ["".join(element.itertext()).strip() for element in elements]


def test_each_page_stands_under_its_entry_and_the_entry_is_open() -> None:
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    for address, (entry, part) in STANDS_UNDER.items():
        page = html5lib.parse(client.get(address).content, namespaceHTMLElements=False)
        side = next(nav for nav in page.iter("nav") if "side" in nav.get("class", "").split())
        assert labels(side.findall("details/summary")) == EIGHT
        opened = labels(side.findall("details[@open]/summary"))
        current = labels(side.findall(".//*[@aria-current]"))
        assert (opened, current) == ([entry] * bool(entry), [part] * bool(part)), address


def test_every_menu_item_has_a_url() -> None:
    assert [part.label for entry in MENU for part in entry.parts if not part.address] == []


def test_onboarding_leaves_the_menu_when_finished(monkeypatch: pytest.MonkeyPatch) -> None:
    town = a_township()
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    cache.clear()
    assert ">起步<" in client.get("/registers/").content.decode()
    cache.clear()
    monkeypatch.setattr("daibiao.web.desk.onboarding.OnboardingProgress.is_finished", True)
    assert ">起步<" not in client.get("/registers/").content.decode()
