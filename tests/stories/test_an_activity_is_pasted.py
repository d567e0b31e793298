"""A clerk records an activity from its sign-up list and a photograph in three presses."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import expect

from daibiao.files.tests.samples import a_photo
from tests.stories.conftest import Desk

CHAIN = """#接龙
昨天下午在柳湾村党群服务中心举办果树冬季修剪培训，参加的代表请接龙

1. 王建国
2. 马主任 收到
"""


def test_a_sign_up_list_and_a_photograph_become_a_training(desk: Desk, tmp_path: Path) -> None:
    (tmp_path / "会场.jpg").write_bytes(a_photo())
    desk.open("/")
    desk.log_in("maxiaoyun")
    page = desk.page
    page.get_by_label("快速登记").get_by_role("link", name="记一次活动").click()
    page.get_by_label("粘贴文字").fill(CHAIN)
    page.get_by_label("照片，或者").set_input_files(tmp_path / "会场.jpg")
    desk.submit("下一步")
    expect(page.get_by_label("主题")).to_have_value("果树冬季修剪培训")
    expect(page.locator(".pasted-photos img")).not_to_have_js_property("naturalWidth", 0)
    page.get_by_label("马主任").select_option(index=1)
    page.set_viewport_size({"width": 390, "height": 844})
    assert not desk.is_wider_than_the_window()
    desk.submit("登记", exact=True)
    desk.reads("已登记“果树冬季修剪培训”，到场2人，照片1张。")
    assert desk.complaints == []


def test_a_planned_activity_gives_a_notice_to_copy(desk: Desk) -> None:
    desk.open("/paste/")
    desk.log_in("maxiaoyun")
    page = desk.page
    page.get_by_label("粘贴文字").fill("通知：后天上午9点在柳湾村集合，视察冬季供暖工作。")
    desk.submit("下一步")
    desk.submit("登记", exact=True)
    page.get_by_role("button", name="复制到微信群").click()
    expect(page.get_by_role("button", name="已复制")).to_be_visible()
    page.get_by_role("main").get_by_role("link", name="记一次活动").click()
    page.get_by_label("粘贴文字").press("Control+V")
    page.keyboard.insert_text("王建国 请假")
    desk.submit("下一步")
    desk.submit("登记", exact=True)
    desk.reads("已并入“冬季供暖”。现在登记的是：11月22日上午9点 柳湾村，请假1人。")
