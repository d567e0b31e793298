"""From a dropped folder to a request in few presses, and to a paper that the clerk describes."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.papers.reports.models import Edition
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    sign,
)
from tests.stories.test_a_folder_of_news_becomes_the_year import a_folder, drop_and_import
from tests.support.builders import PASSWORD, a_township, an_account

LINE = "在全县人大工作会上的交流发言，讲饮水监督，1200字"
ANSWER = """\
把监督做到群众家门口
各位领导：
一、到现场去看
在下湾村蓄水池，代表们发现消毒设备已停用两个月，当场要求水利站限期恢复。
二、下一步打算
我们将继续盯住群众关心的事，把监督做得更实，请各位领导和同志们批评指正。
谢谢大家！
"""


def declined_question(desk: Desk, button: str) -> str:
    """Press the button, answer the browser's question with no, and return that question."""
    with desk.page.expect_event("dialog") as asked:
        desk.page.once("dialog", lambda dialog: dialog.dismiss())
        desk.page.get_by_role("button", name=button).click()
    return asked.value.message


def save_and_copy(desk: Desk) -> str:
    """Press the one button, and return what is on the clipboard."""
    desk.page.context.grant_permissions(["clipboard-read"])
    desk.page.get_by_role("button", name="保存并复制").click()
    expect(desk.page.get_by_role("button", name="已复制，请粘贴给大模型")).to_be_visible()
    return str(desk.page.evaluate("navigator.clipboard.readText()"))


@pytest.mark.today("2027-01-11")
def test_a_folder_gives_the_speechs_request_and_a_described_paper(
    desk: Desk, tmp_path: Path
) -> None:
    an_account(Role.CLERK, a_township(name="河口镇", code="hekou"), "ganshi")
    page = desk.page
    desk.open("/import/")
    desk.log_in("ganshi", PASSWORD)
    drop_and_import(desk, a_folder(tmp_path))
    page.get_by_role("link", name="写2026年的报告").click()
    desk.submit("请大模型起草", exact=True)
    request = page.locator("#outgoing")
    assert "消毒设备已停用" not in request.input_value()
    assert "消毒设备已停用" in save_and_copy(desk) == request.input_value()
    assert "刘大奎" not in request.input_value()

    desk.open("/report/new/")
    window = page.viewport_size
    page.set_viewport_size(PHONE)
    assert not desk.is_wider_than_the_window()
    page.set_viewport_size(window)
    page.get_by_label("用一句话说要写什么").fill(LINE)
    desk.submit("照这句话起草")
    assert all(words in request.input_value() for words in (LINE, "消毒设备已停用"))
    page.get_by_label("粘贴大模型的答复").fill(ANSWER)
    assert "还没有保存" in declined_question(desk, "保存并复制")  # it would drop the answer
    desk.submit("核对并采用")
    sign(desk)
    assert Edition.objects.get(report__township__code="hekou").name == "把监督做到群众家门口"
    assert desk.complaints == []
