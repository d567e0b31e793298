"""On 11 January the clerk picks her cases from long letters, rewords the speech and signs it."""

import re
from datetime import date

import pytest
from playwright.sync_api import Locator, expect

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import Edition
from daibiao.records.matters.models import Opinion
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    confirm_and_sign,
    decide,
    dialog,
    open_signing,
    saved,
    sheet,
    type_after,
)
from tests.support.builders import (
    OPERATOR,
    PASSWORD,
    a_deputy,
    a_session,
    a_township,
    a_village,
    an_account,
)

LETTER = (
    "尊敬的张书记：您好！我是三组的村民，常年在外打工。"
    "我们组的1#桥去年被水冲了，孩子上学要绕五里路。村里说没钱，找了几次也没人管，恳请领导过问一下。"
)
REPLY = (
    "网友您好：来信收悉。经查，该桥建于2009年，由村民刘大奎看护。镇政府高度重视，多方筹措资金，"
    "便桥已于5月修好，学生可以正常通行。感谢您的监督！"
)
LETTERS = (
    (LETTER, REPLY),
    ("请求维修二组路灯", "已更换灯头6个"),
    ("村主任把修路的钱贪了，路到现在没修", "经核查，反映不实。"),
)
BRIDGE = "反映，三组的1#桥去年被水冲了，孩子上学要绕五里路，便桥已于5月修好。"
INVENTED = "主席团还追回了被挪用的资金。"


def an_office() -> Township:
    town = a_township(name="河口镇", code="hekou")
    deputy = a_deputy(town, "宋兰芳")
    a_session(town, date(2027, 1, 20))
    for month, (content, answer) in enumerate(LETTERS, 3):
        row = Opinion(
            township=town, received_on=date(2026, month, 6), village=a_village(town),
            deputy=deputy, content=content, answer=answer, route="village", result="closed",
            resulted_on=date(2026, month + 3, 2),
        )  # fmt: skip
        record(row=row, by=OPERATOR)
    an_account(Role.CLERK, town, "ganshi")
    return town


def select_words(case: Locator, words: str) -> None:
    """Select them in the record's text, as dragging the mouse or a finger does."""
    case.evaluate(
        """(element, words) => {
            const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
            while (walker.nextNode()) {
                const node = walker.currentNode, at = node.data.indexOf(words);
                if (at >= 0 && node.parentElement.closest("[data-source]"))
                    return getSelection().setBaseAndExtent(node, at, node, at + words.length);
            }
        }""",
        words,
    )


def choose_two_cases(desk: Desk) -> list[str]:
    """Return the sentences that the page showed for them."""
    page = desk.page
    expect(page.get_by_role("heading", name="选事例")).to_be_visible()
    bridge, lamps = (page.locator(".case", has_text=words) for words in ("张书记", "灯头"))
    expect(bridge.locator("mark")).to_contain_text(["刘大奎"])
    bridge.get_by_role("button", name="我们组的1#桥").click()
    expect(bridge.get_by_label("写进报告")).to_be_checked()
    select_words(bridge, "便桥已于5月修好")
    box = bridge.get_by_label("报告里念的话")
    expect(box).to_have_value(re.compile("向宋兰芳代表反映，我们组的1#桥.*，便桥已于5月修好。$"))
    box.fill(box.input_value().replace("我们组", "三组"))
    lamps.get_by_label("写进报告").check()
    shown = [case.get_by_label("报告里念的话").input_value() for case in (bridge, lamps)]
    window = page.viewport_size
    page.set_viewport_size(PHONE)
    assert not desk.is_wider_than_the_window()
    page.set_viewport_size(window)
    desk.submit("写入报告")
    return shown


@pytest.mark.today("2027-01-11")
def test_from_long_letters_to_a_signed_speech(desk: Desk) -> None:
    town = an_office()
    page = desk.page
    desk.open("/report/")
    desk.log_in("ganshi", PASSWORD)
    desk.submit("主席团工作报告")
    shown = choose_two_cases(desk)

    type_after(desk, "主要是：", "代表活动还不经常")
    for _ in "＿＿＿＿":
        page.keyboard.press("Delete")
    type_after(desk, "依法履行各项职责。", INVENTED)
    saved(desk)
    decide(desk, "全部采用")
    expect(sheet(desk)).to_contain_text(BRIDGE)
    open_signing(desk)
    expect(dialog(desk).locator("details", has_text="改过和新写的句子")).to_contain_text(INVENTED)
    confirm_and_sign(desk)
    text = from_stored(Edition.objects.get(report__township=town).paragraphs).text
    assert "2027年的主要任务" in text
    assert [sentence for sentence in shown if sentence not in text] == []
    assert [words for words in ("刘大奎", "张书记", "贪") if words in text] == []
    assert desk.complaints == []
