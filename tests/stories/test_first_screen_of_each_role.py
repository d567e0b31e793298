"""Clerk, chairperson, deputy, villager, unit, county: each finds first what they came for."""

from datetime import timedelta

from django.utils import timezone
from playwright.sync_api import expect

from daibiao.core.people.models import DeputyDoor
from daibiao.demo.accounts import UNIT
from daibiao.records.matters.models import Opinion
from daibiao.records.submissions.models import Slip
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    decide,
    dialog,
    sign,
)
from tests.stories.visual_checks import axe, with_axe

PHONE = {"width": 390, "height": 844}
ASKED = 5
OPINION_TEXT = "桥头护栏断了一截"


def come_as(desk: Desk, login: str, path: str) -> None:
    desk.forget_login()
    desk.open(path)
    if login:
        desk.log_in(login)
    with_axe(desk.page)
    assert axe(desk.page) == [], login or "villager"


def a_deputy_asks_for_leave(desk: Desk) -> None:
    come_as(desk, "wangjianguo", "/m/")
    desk.page.get_by_text("去不了，请假").click()
    desk.page.get_by_role("button", name="生病").click()
    expect(desk.page.get_by_text("已请假，等批准")).to_be_visible()


def a_unit_asks_for_more_time(desk: Desk) -> Opinion:
    mine = Opinion.objects.filter(unit__name=UNIT, result="open", requests=None)
    opinion = mine.exclude(due_on=None).get()
    come_as(desk, "jianshe", f"/unit/opinions/{opinion.pk}/ask/")
    desk.page.get_by_label("延期", exact=True).check()
    until = timezone.localdate() + timedelta(days=60)
    desk.page.get_by_label("延期至").fill(f"{until}")
    desk.page.get_by_label("理由").fill("等材料到货")
    desk.page.get_by_role("button", name="登记").click()
    desk.reads("待主席团答复，请照常办理")
    return opinion


def the_chairperson_decides_on_the_first_screen(desk: Desk, asked: Opinion) -> None:
    come_as(desk, "zhuxi", "/")
    box = desk.page.locator(".decide li").first.bounding_box()
    assert box is not None
    assert box["y"] + box["height"] < PHONE["height"]
    desk.page.locator(".decide summary").click()
    leave = desk.page.locator(".decide li").filter(has_text="王建国请假")
    leave.get_by_role("button").click()
    desk.reads("已批准：王建国请假")
    desk.page.locator(".decide summary").click()
    more = desk.page.locator(".decide li").filter(has_text=asked.content)
    more.get_by_role("button", name="同意延期").click()
    desk.reads("已同意延期到")


def a_villager_finds_the_deputy(desk: Desk) -> None:
    door = DeputyDoor.objects.get(person__name="王建国", person__township__code="qingshan")
    come_as(desk, "", door.path)
    expect(desk.page.get_by_role("heading", name="什么时候能见到")).to_be_visible()
    slip = Slip.objects.filter(township__code="qingshan").earliest("pk")
    desk.open(f"/slip/{slip.code}/")
    desk.page.get_by_role("button", name="记在这部手机上").click()
    desk.open("/slip/")
    desk.page.get_by_role("link", name="看办到哪一步").click()
    expect(desk.page.get_by_text(f"{slip}")).to_be_visible()


def the_county_writes_its_report(desk: Desk) -> None:
    come_as(desk, "gaomin", "/county/report/")
    desk.submit("起草", exact=True)
    decide(desk, "全部采用")
    sign(desk)
    expect(dialog(desk).locator(".a4")).to_contain_text("收集群众意见建议")
    with_axe(desk.page)
    assert axe(desk.page) == []


def what_the_clerk_types_survives_a_closed_tab(desk: Desk) -> None:
    come_as(desk, "maxiaoyun", "/registers/opinions/new/")
    expect(desk.page.locator("#entry .field:visible")).to_have_count(ASKED)
    desk.page.get_by_label("反映内容").fill(OPINION_TEXT)
    desk.page.get_by_label("反映内容").blur()
    again = desk.page.context.new_page()
    desk.page.close()
    again.goto(f"{desk.address}/registers/opinions/new/")
    expect(again.get_by_label("反映内容")).to_have_value(OPINION_TEXT)


def test_each_role_sees_its_main_task_first(desk: Desk) -> None:
    desk.page.set_viewport_size(PHONE)
    a_deputy_asks_for_leave(desk)
    the_chairperson_decides_on_the_first_screen(desk, a_unit_asks_for_more_time(desk))
    a_villager_finds_the_deputy(desk)
    the_county_writes_its_report(desk)
    what_the_clerk_types_survives_a_closed_tab(desk)
    assert desk.complaints == []
