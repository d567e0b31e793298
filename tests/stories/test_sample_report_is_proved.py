"""The sample report's year is entered, and each sentence is proved or marked."""

import re
from datetime import date

import pytest
from django.conf import settings as django_settings
from django.test import Client
from playwright.sync_api import Page, expect
from pytest_django.live_server_helper import LiveServer

from daibiao.core.people.models import Role
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import ReportYear
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    dialog,
    from_menu,
    upload,
)
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, an_account
from tests.support.shared_samples import shared

CAMPAIGN = "双联“人大代表在行动”活动"
# each line is one form, in the order of the year
YEAR: tuple[tuple[str, dict[str, str]], ...] = (
    ("campaigns", {"name": CAMPAIGN, "began_on": "2025-02-20"}),
    ("homes", {"name": "柳湾村代表之家", "village": "柳湾村", "opened_on": "2025-03-08"}),
    ("groups", {"name": "第一代表小组", "leader": "王建国", "members": "李秀英"}),
    (
        "trainings",
        {
            "event__held_on": "2025-04-10",
            "event__place": "柳湾村代表之家",
            "event__title": "果树修剪",
            "category": "practical",
            "event__campaign": CAMPAIGN,
            "attendances": "王建国、李秀英",
        },
    ),
    ("visits", {"deputy": "王建国", "visited_on": "2025-05-06", "head": "赵金锁"}),
    (
        "disputes",
        {"found_on": "2025-06-01", "outcome": "oral", "settled_on": "2025-06-09"},
    ),
    ("inspections", {"event__held_on": "2025-11-25", "event__title": "全镇重点工作"}),
)


@pytest.fixture
def clerk(page: Page, live_server: LiveServer) -> Desk:
    """Of a town with two deputies and nothing in its books."""
    town = a_township(county=a_county())
    days = {"first": date(2025, 1, 1), "cut_off": date(2025, 11, 30)}
    set_report_year(report_year=ReportYear(township=town, year=2025, **days), by=OPERATOR)
    for name in ("王建国", "李秀英"):
        a_deputy(town, name)
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    name = django_settings.SESSION_COOKIE_NAME
    cookie = {"name": name, "value": client.cookies[name].value, "url": live_server.url}
    page.context.add_cookies([cookie])  # type: ignore[list-item]
    return Desk(page, live_server.url)


def enter(desk: Desk, slug: str, blanks: dict[str, str]) -> None:
    page = desk.page
    desk.open(f"/registers/{slug}/new/")
    page.locator("main details").evaluate_all("all => all.forEach(one => one.open = true)")
    for name, value in blanks.items():
        blank = page.locator(f"[name='{name}']")
        if blank.first.get_attribute("type") == "radio":
            page.locator(f"[name='{name}'][value='{value}']").check(force=True)
        elif blank.evaluate("one => one.tagName") == "SELECT":
            blank.select_option(value)
        else:
            blank.fill(value)
    page.get_by_role("button", name="登记", exact=True).click()
    expect(page).to_have_url(re.compile(rf"/registers/{slug}/\d+/$"))


@pytest.mark.nightly
def test_each_sentence_of_the_seed_is_proved_or_marked(clerk: Desk) -> None:
    for slug, blanks in YEAR:
        enter(clerk, slug, blanks)
    page = clerk.page
    clerk.open("/report/")
    upload(clerk, shared() / "seed.txt")
    expect(page.locator("#paper h1")).to_have_text("青山镇2025年人大工作汇报")
    expect(page.locator("#paper")).to_contain_text("排查化解群众矛盾纠纷1起")
    from_menu(clerk, "更多", "提纲和校对记录")
    groups = dialog(clerk).locator("details")
    counted = [(group.locator("p").count(), group.locator("summary")) for group in groups.all()]
    assert {summary.inner_text().partition("的句子")[0]: number for number, summary in counted} == {
        "有台账数字": 5,
        "只有相关数字": 2,
        "问题和打算": 8,
    }
    proved = groups.filter(has_text="有台账数字的句子").locator("p")
    assert proved.filter(has_not=page.locator("a[data-drawer]")).count() == 0
    assert clerk.complaints == []
