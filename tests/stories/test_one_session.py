"""One session of 65 deputies, from its notice to signed minutes and the list for the bank."""

from collections.abc import Iterator

import pytest
from django.utils import timezone
from playwright.sync_api import Page, expect

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record_all
from daibiao.core.registers.standing import Standing
from daibiao.records.congress.models import AgendaItem, Session, Sitting, Vote
from daibiao.records.events.models import Invitation, Outing
from daibiao.records.money.models import Subsidy
from daibiao.records.supervision.models import LivelihoodProject
from tests.stories import visual_checks
from tests.stories.conftest import Desk
from tests.stories.session_steps import (
    agenda_item,
    call_the_roll,
    enter_ballot,
    enter_show_of_hands,
)
from tests.stories.wire import Wire
from tests.support.builders import OPERATOR, a_session


def announced() -> Session:
    """In a town with six projects to choose from."""
    town = Township.objects.get(code="qingshan")
    names = [f"{number}号水渠" for number in range(6)]
    projects = [LivelihoodProject(township=town, name=name, candidate=True) for name in names]
    record_all(rows=projects, township=town.pk, by=OPERATOR)
    return a_session(town, timezone.localdate())


def prepare(desk: Desk, here: str) -> None:
    """The usual agenda, one election more; a deputy is notified by telephone."""
    page = desk.page
    desk.open(f"{here}agenda/")
    desk.log_in("maxiaoyun")
    page.get_by_role("button", name="年初会议").click()
    page.get_by_role("link", name="加一项").click()
    page.locator("#id_title").fill("选举副镇长")
    page.locator("#id_deciding").select_option("election")
    page.locator("#id_post").fill("副镇长")
    page.locator("#id_places").fill("3")
    desk.submit("保存")
    page.get_by_role("textbox", name="副镇长（应选3名）：主席团").fill("甲文华、乙志强、丙秀英")
    page.get_by_role("textbox", name="副镇长（应选3名）：代表联名").fill("丁永福（10人）")
    desk.submit("保存")
    page.get_by_role("link", name="会前准备").click()
    expect(page.get_by_text("应选 3，候选 4")).to_be_visible()
    page.get_by_role("link", name="通知", exact=True).click()
    page.get_by_role("button", name="发送通知").click()
    desk.reads("代表在手机上看不到")  # no phone can open this server
    page.locator("button[name=told][value^=phone]").first.click()
    expect(page.locator(".told").first).to_be_visible()


def open_it(desk: Desk) -> None:
    page = desk.page
    page.get_by_role("button", name="宣布开会").click()
    expect(page.locator("#seats")).to_contain_text("已开会")
    page.get_by_role("tab", name="议程和表决").click()
    agenda = agenda_item(page, "通过会议议程")
    agenda.get_by_label("赞成", exact=True).fill("59")
    expect(agenda.locator(".err")).to_contain_text("59 票，多于在场的 58 人")
    expect(agenda.get_by_role("button", name="记录结果")).to_be_disabled()
    expect(enter_show_of_hands(page, "通过会议议程", "0").locator(".item-end")).to_contain_text(
        "通过"
    )


CACHED_PAGES = """async pages => {
  const kept = await caches.open("daibiao-pages");
  while ((await kept.keys()).length < pages) await new Promise(go => setTimeout(go, 100));
}"""


# what is kept of the seats may be older than who sits there now
SEATED = """async () => {
  const kept = await caches.open("daibiao-pages");
  const text = async key => (await kept.match(key, { ignoreVary: true })).text();
  for (let tries = 0; tries < 200; tries++) {
    const pages = await Promise.all((await kept.keys()).map(text));
    const seats = pages.filter(page => page.includes("data-seats"));
    if (seats.every(page => page.includes('class="seat in"'))) return;
    await new Promise(go => setTimeout(go, 100));
  }
}"""


def open_again(page: Page) -> None:
    """Here and in a second window: what was tapped and counted stands there."""
    page.reload()
    second = page.context.new_page()
    second.goto(page.url)
    for window in (page, second):
        expect(window.locator("#seats [data-here]")).to_have_text("56")
        offline_note = agenda_item(window, "人民政府工作报告的决议").locator(
            ".vote-form [data-kept]"
        )
        expect(offline_note).to_contain_text("赞成 55 票，需要 33 票，通过")
        expect(agenda_item(window, "选举副镇长").locator(".counted").last).to_contain_text(
            "30 票 当选"
        )
    second.close()


def go_on_without_a_network(desk: Desk, wire: Wire) -> None:
    """Two go home, votes are counted, a tie is voted on again; it all arrives, with the number that
    was present."""
    page, bar = desk.page, desk.page.locator("[data-outbox]")
    page.evaluate(CACHED_PAGES, 4)  # the day, the large view, two parts that change
    page.evaluate(SEATED)
    expect(page.locator(".seat.in").first).to_be_attached()
    wire.down = True
    page.context.set_offline(True)
    page.get_by_role("tab", name="签到").click()
    for _ in range(2):
        page.locator(".seat.in").first.click()
    expect(page.locator("#seats [data-here]")).to_have_text("56")
    page.get_by_role("tab", name="议程和表决").click()
    report = enter_show_of_hands(page, "人民政府工作报告的决议", "1")
    expect(report.locator(".vote-form [data-kept]")).to_contain_text("赞成 55 票，需要 33 票，通过")
    elect(page)
    expect(bar).to_contain_text("5 条存在这台设备上")
    open_again(page)
    assert Outing.objects.count() == 0
    page.get_by_role("tab", name="议程和表决").click()
    wire.down = False
    page.context.set_offline(False)
    expect(report.locator(".item-end")).to_contain_text("通过")
    expect(agenda_item(page, "选举副镇长").locator(".item-end")).to_contain_text("选出 3")
    vote = Vote.objects.get(item__title__contains="人民政府工作报告的决议")
    assert (vote.yes, vote.present, Outing.objects.count()) == (55, 56, 2)


def elect(page: Page) -> None:
    """Two are equal at the last place: the page asks for the vote between them."""
    form = agenda_item(page, "选举副镇长").locator("form[data-vote]")
    form.get_by_label("收回", exact=True).fill("56")
    for name in ("甲文华", "丙秀英", "丁永福"):
        form.get_by_label(f"{name}赞成票").fill("36")
    form.get_by_role("button", name="记录结果").click()
    expect(form.get_by_role("row", name="乙志强")).to_contain_text("请填写票数，没有的填0")
    enter_ballot(page, "选举副镇长", 55, 40, 36, 36)
    expect(agenda_item(page, "选举副镇长")).to_contain_text("丙秀英、丁永福得票相等")
    enter_ballot(page, "选举副镇长", 30, 26)


def write_up(desk: Desk, here: str) -> None:
    page = desk.page
    page.get_by_role("button", name="宣布闭会").click()
    page.get_by_role("link", name="整理会议记录").click()
    minutes = page.get_by_role("textbox", name="会议记录", exact=True)
    for expected in ("实到58人", "中途离会：", "丙秀英当选副镇长"):
        assert expected in minutes.input_value()
    desk.submit("登记签字")
    page.get_by_label("确认无误").check()
    desk.submit("登记签字")
    expect(page.get_by_text("已签字")).to_be_visible()
    desk.open(f"{here}money/")
    names = page.locator("#main tbody th").all_inner_texts()
    cards = "\n".join(f"{name}\t62284800000{number:05d}" for number, name in enumerate(names))
    page.get_by_label("从 Excel 复制两列粘贴").fill(cards)
    desk.submit("保存卡号")
    desk.reads(f"已保存{len(names)}张银行卡")
    page.get_by_label("发放日期").fill("今天")
    for question in desk.page.get_by_label("误工时长还没有确认").all():
        question.check()
    desk.submit("登记已发放")
    with page.expect_download() as coming:
        page.get_by_role("button", name="银行代发表").last.click()
    assert coming.value.path().read_bytes().startswith(b"PK")


def the_hall_sees_it(desk: Desk, here: str) -> None:
    visual_checks.window(desk.page, 1920, 1080)
    desk.open(f"{here}hall/")
    visual_checks.with_axe(desk.page)
    assert visual_checks.axe(desk.page) + visual_checks.horizontal_overflow(desk.page) == []


@pytest.fixture
def wire(desk: Desk) -> Iterator[Wire]:
    wire = Wire(desk.address)
    desk.address = wire.address
    yield wire
    wire.close()


def test_a_session_from_its_notice_to_the_list_for_the_bank(desk: Desk, wire: Wire) -> None:
    session = announced()
    here, page = f"/meetings/{session.event_id}/", desk.page
    prepare(desk, here)
    assert Invitation.objects.exists()
    call_the_roll(desk, session)
    open_it(desk)
    go_on_without_a_network(desk, wire)
    expect(enter_show_of_hands(page, "年预算的决议", "3").locator(".item-end")).to_contain_text(
        "通过"
    )
    enter_show_of_hands(page, "主席团工作报告的决议", "2")
    enter_ballot(page, "年民生实事项目", 50, 49, 48, 47, 46, 10)
    expect(agenda_item(page, "年民生实事项目").locator(".item-end")).to_contain_text("选出 5")
    for title in ("选举大会主席团", "监票人名单"):
        expect(enter_show_of_hands(page, title, "0").locator(".item-end")).to_contain_text("通过")
    the_hall_sees_it(desk, here)
    desk.open(f"{here}?pane=votes")
    write_up(desk, here)
    assert_registers_updated(session)
    assert [line for line in desk.complaints if "ERR_INTERNET_DISCONNECTED" not in line] == []


def assert_registers_updated(session: Session) -> None:
    session.refresh_from_db()
    assert (session.due, session.present, session.elected.count()) == (65, 58, 3)
    assert session.resolutions.count() == 4
    assert Sitting.objects.get(event=session.event_id).signed_on
    paid = Subsidy.objects.filter(event=session.event_id, standing=Standing.CONFIRMED)
    assert paid.exists()
    assert AgendaItem.objects.filter(event=session.event_id).exclude(number="").count() == 4
