"""Two days with a mistyped vote, a misspelt name, a recount and a correction after signing."""

from datetime import date, datetime
from decimal import Decimal

import docx
import pytest
import time_machine
from playwright.sync_api import expect

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.congress.models import Session
from daibiao.records.congress.queries import office_holders
from daibiao.records.events.models import Event
from daibiao.records.money.models import Subsidy
from tests.stories.conftest import Desk
from tests.stories.session_steps import (
    agenda_item,
    call_the_roll,
    enter_ballot,
    enter_show_of_hands,
)
from tests.support.builders import a_session

FIRST = date(2025, 11, 20)
SECOND = date(2025, 11, 21)
ELECTION = "补选副镇长"
ACCOUNTS = "年决算的决议"
WORK = "上半年工作情况报告的决议"


def at(day: date, hour: int) -> datetime:
    return datetime.fromisoformat(f"{day}T{hour:02d}:00:00+08:00")


def prepare(desk: Desk, here: str) -> None:
    page = desk.page
    desk.open(f"{here}agenda/")
    desk.log_in("maxiaoyun")
    desk.submit("年中会议")
    desk.open(f"{here}items/new/")
    page.locator("#id_deciding").select_option("election")
    for name, text in {
        "title": ELECTION,
        "post": "副镇长",
        "places": "1",
    }.items():
        page.locator(f"#id_{name}").fill(text)
    page.get_by_label("补的是原有缺额").check()
    desk.submit("保存")
    page.get_by_role("textbox", name="主席团提名").fill("何志明")
    page.get_by_role("textbox", name="代表联名提名").fill("魏东升（12人）")
    desk.submit("保存")


def adopt(desk: Desk, *titles: str) -> None:
    for title in titles:
        expect(
            enter_show_of_hands(desk.page, title, "0").locator(".item-end .is-done")
        ).to_be_visible()


def correct(desk: Desk, here: str, title: str, reason: str, **numbers: int) -> None:
    desk.open(f"{here}?pane=votes")
    agenda_item(desk.page, title).get_by_role("link", name="登记有误").click()
    desk.page.get_by_label("更正原因").fill(reason)
    for label, number in numbers.items():
        desk.page.get_by_label(label, exact=True).fill(str(number))
    desk.submit("保存更正")
    desk.reads("已更正，原票数留在更正记录里")


def first_day(desk: Desk, here: str, session: Session) -> None:
    call_the_roll(desk, session)
    desk.page.get_by_role("button", name="宣布开会").click()
    expect(desk.page.locator("#seats")).to_contain_text("已开会")
    desk.open(f"{here}?pane=votes")
    adopt(desk, "选举大会主席团", "通过会议议程")


def second_day(desk: Desk, here: str, away: list[int]) -> None:
    page = desk.page
    desk.open(here)
    desk.log_in("maxiaoyun")
    expect(page.locator("#seats [data-here]")).to_have_text("0")
    page.get_by_role("link", name="批量点名").click()
    expect(page.get_by_role("button", name="全部到")).to_be_visible()
    desk.submit("全部到")
    for person in away:
        page.locator(f"label:has([name=here][value='{person}'])").click()
    desk.submit("登记到会")
    desk.reads("出席56人")
    adopt(desk, "监票人名单", WORK)
    expect(enter_show_of_hands(page, ACCOUNTS, "30").locator(".item-end")).to_contain_text("未通过")
    correct(desk, here, ACCOUNTS, "3票录成30票", 赞成=53, 反对=3)
    enter_ballot(page, ELECTION, 24, 32)
    expect(agenda_item(page, ELECTION).locator(".item-end")).to_contain_text("还缺 1")
    correct(desk, here, ELECTION, "重新计票", 何志明赞成票=22, 魏东升赞成票=34)


def sign_and_announce(desk: Desk, here: str) -> None:
    desk.open(f"{here}after/")
    desk.submit("登记签字")
    desk.reads("处还空着")
    desk.page.get_by_label("确认无误").check()
    desk.submit("登记签字")
    desk.reads("已签字")
    desk.open(f"{here}papers/")
    desk.submit("：公告")
    desk.reads("原文已留存")


def respell(desk: Desk, here: str) -> None:
    page = desk.page
    desk.open(f"{here}people/")
    page.get_by_role("textbox", name="代表联名提名").fill("魏东昇（12人）")
    page.get_by_label("更正原因").fill("与身份证不符")
    desk.submit("保存")


def downloaded(desk: Desk, name: str) -> str:
    with desk.page.expect_download() as coming:
        desk.page.get_by_role("link", name=f"Word：{name}").click()
    return "".join(docx.Document(str(coming.value.path())).element.xpath("//w:t/text()"))


def assert_papers_agree(desk: Desk) -> None:
    minutes, announcement = downloaded(desk, "会议记录"), downloaded(desk, "公告")
    for expected in (
        "实到58人",
        "出席56人",
        "赞成53票",
        "赞成55票",
        "魏东昇34票",
        "魏东昇当选副镇长",
        "第2版",
    ):
        assert expected in minutes
    for expected in ("11月20日至21日", "补选魏东昇为青山镇人民政府副镇长", ACCOUNTS, WORK, "第2号"):
        assert expected in announcement
    assert "魏东升" not in minutes + announcement


def assert_records_agree(session: Session, away: list[int]) -> None:
    session.refresh_from_db()
    town = session.event.township
    assert (session.due, session.present, session.leave) == (65, 58, 7)
    assert str(session.elected.get()) == "魏东昇（副镇长）"
    assert office_holders(town, SECOND).get(started_on=SECOND).name == "魏东昇"
    paid = {
        (row.deputy_id in away, row.days) for row in Subsidy.objects.filter(event=session.event)
    }
    assert paid == {(True, Decimal(1)), (False, Decimal("1.5"))}
    template = "人大工作报告\n召开人代会XX次，人代会实到XX人次，作出决议决定XX项。"
    report = compose(
        plain_document(template),
        load_context(ReportFacts(ReportScope(town, Period(FIRST, SECOND))), 2025),
    )
    assert "召开人代会1次，人代会实到58人次，作出决议决定2项。" in [
        block.text for block in paper_of(report.draft).blocks
    ]


def close_and_correct(desk: Desk, here: str) -> None:
    desk.page.get_by_role("button", name="宣布闭会").click()
    expect(desk.page.get_by_role("link", name="整理会议记录")).to_be_visible()
    desk.open(f"{here}money/")
    desk.page.get_by_label("发放日期").fill("今天")
    for question in desk.page.get_by_label("误工时长还没有确认").all():
        question.check()
    desk.submit("登记已发放")
    sign_and_announce(desk, here)
    respell(desk, here)
    correct(desk, here, WORK, "漏记弃权", 赞成=55, 弃权=1)
    desk.open(f"{here}after/")
    desk.reads("签字、印发以后内容有更正：公告、会议记录")
    sign_and_announce(desk, here)


@pytest.mark.nightly
def test_everything_agrees_after_four_corrections(desk: Desk) -> None:
    session = a_session(Township.objects.get(code="qingshan"), FIRST)
    Event.objects.filter(pk=session.event_id).update(ended_on=SECOND)
    here = f"/meetings/{session.event_id}/"
    with time_machine.travel(at(FIRST, 8)):
        desk.page.clock.set_system_time(at(FIRST, 8))
        prepare(desk, here)
        first_day(desk, here, session)
        desk.forget_login()  # before the clock moves: the page polls, and its login would expire
    came = session.event.attendances.filter(presence="present", person__has_fixed_wage=False)
    away = [row.who for row in came[:2]]
    with time_machine.travel(at(SECOND, 9)):
        desk.page.clock.set_system_time(at(SECOND, 9))
        second_day(desk, here, away)
        close_and_correct(desk, here)
        assert_papers_agree(desk)
        assert_records_agree(session, away)
        desk.forget_login()
    assert desk.complaints == []
