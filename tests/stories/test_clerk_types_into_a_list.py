"""Visits from a booklet without the mouse, a block from WPS, and saves that go wrong."""

from datetime import date
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from playwright.sync_api import Locator, Route, expect

from daibiao.records.households.models import Household, Visit
from daibiao.records.matters.models import Opinion
from tests.stories.conftest import Desk

PASTE = """(cell, text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  const options = { clipboardData, bubbles: true, cancelable: true };
  cell.dispatchEvent(new ClipboardEvent("paste", options));
}"""


@pytest.fixture
def clerk(desk: Desk) -> Desk:
    desk.open("/")
    desk.log_in("maxiaoyun")
    return desk


def rows_of(desk: Desk) -> Locator:
    """The empty row, then those typed before it, the last first."""
    return desk.page.locator("tr[data-seen]")


def note_of(desk: Desk) -> Locator:
    return desk.page.locator(".book-note")


def type_cells(desk: Desk, *texts: str) -> None:
    """Type from the focused cell on, and end the row with Enter."""
    for position, text in enumerate(texts, 1):
        desk.page.keyboard.insert_text(text)
        desk.page.keyboard.press("Tab" if position < len(texts) else "Enter")


def compose_with_enter_and_arrow(desk: Desk, letters: str, text: str) -> None:
    """Both keys belong to the input method while it composes."""
    input_method = desk.page.context.new_cdp_session(desk.page)
    caret = {"selectionStart": len(letters), "selectionEnd": len(letters)}
    input_method.send("Input.imeSetComposition", {"text": letters, **caret})
    for key in ("ArrowUp", "Enter"):
        pressed = {"type": "rawKeyDown", "key": key, "windowsVirtualKeyCode": 229}
        input_method.send("Input.dispatchKeyEvent", pressed)
    input_method.send("Input.insertText", {"text": text})


def new_visits(last: int) -> list[tuple[Any, ...]]:
    rows = Visit.objects.filter(pk__gt=last, standing="confirmed").order_by("pk")
    return [*rows.values_list("deputy__name", "visited_on__day", "head", "matter")]


def test_visits_are_typed_corrected_and_undone(clerk: Desk) -> None:
    page, last = clerk.page, Visit.objects.latest("pk").pk
    clerk.open("/registers/visits/?all=1")
    rows, count = rows_of(clerk), page.locator(".sub b")
    listed = int(count.inner_text())
    rows.first.get_by_label("走访代表").focus()
    type_cells(clerk, "王建国", "1118", "甲大山", "看秋收")
    # Enter returns to the column where the row began.
    expect(rows.first.get_by_label("走访代表")).to_be_focused()
    note_of(clerk).get_by_role("button", name="没错").click()
    expect(rows.nth(1)).to_contain_text("已保存 不是联系户")
    expect(count).to_have_text(str(listed + 1))
    rows.first.get_by_label("走访户主").focus()
    expect(page.locator("#offered-head option")).not_to_have_count(0)

    compose_with_enter_and_arrow(clerk, "yi", "乙")
    type_cells(clerk, "春梅", "问用水")
    note_of(clerk).get_by_role("button", name="没错").click()
    expect(rows.nth(1)).to_contain_text("已保存")
    assert new_visits(last)[1] == ("王建国", 18, "乙春梅", "问用水")

    matter = rows.nth(1).locator("[data-name=matter]")
    matter.click()
    page.keyboard.insert_text("手滑")
    page.keyboard.press("Alt+Enter")  # in a cell of one line it saves nothing
    page.keyboard.press("Escape")
    expect(matter.get_by_label("联系事项")).to_have_value("问用水")
    type_cells(clerk, "问用电")
    expect(rows.nth(2).get_by_label("联系事项")).to_be_focused()
    expect(matter).to_have_text("问用电")
    for undone, words in ((matter, "问用水"), (rows.nth(1), "已撤销 作废")):
        page.get_by_role("button", name="撤销刚才的保存").click()
        expect(undone).to_contain_text(words)
    assert new_visits(last) == [("王建国", 18, "甲大山", "看秋收")]
    assert all("422" in complaint for complaint in clerk.complaints)  # the two questions


def test_offered_names_do_not_break_a_composition(clerk: Desk) -> None:
    page, held = clerk.page, list[Route]()
    clerk.open("/registers/visits/")
    page.route("**/typed/", lambda route: held.append(route))  # noqa: PLW0108 - needs a function
    cell = rows_of(clerk).first.get_by_label("走访代表")
    input_method = page.context.new_cdp_session(page)

    def compose(letters: str) -> None:
        caret = {"selectionStart": len(letters), "selectionEnd": len(letters)}
        input_method.send("Input.imeSetComposition", {"text": letters, **caret})

    with page.expect_request("**/typed/"):
        cell.focus()
    compose("w")
    with page.expect_request_finished():
        held[0].continue_()
    compose("wang")
    expect(page.locator("#offered-deputy option")).to_have_count(0)
    input_method.send("Input.insertText", {"text": "王建国"})
    expect(page.locator("#offered-deputy option")).not_to_have_count(0)
    expect(cell.first).to_have_value("王建国")
    cell.first.fill("")


def test_an_opinion_goes_to_a_unit_and_back_in_its_line(clerk: Desk) -> None:
    page, rows = clerk.page, rows_of(clerk)
    page.set_viewport_size({"width": 1366, "height": 768})
    clerk.open("/registers/opinions/")
    rows.first.get_by_label("日期").click()
    type_cells(clerk, "今天", "王建国", "赵金锁", "", "桥头的灯不亮", "", "镇路灯管护队")
    note_of(clerk).get_by_role("button", name="没错").click()
    with page.expect_download(), page.expect_response("**/?slip"):
        rows.nth(1).get_by_role("link", name="交办单").click()
    assert Opinion.objects.latest("pk").unreached_since is None
    rows.nth(1).locator("[data-name=resulted_on]").click()
    type_cells(clerk, "今天", "换了灯", "满意")
    expect(rows.nth(1)).to_contain_text("已办结，已反馈")
    assert Opinion.objects.latest("pk").unit.name == "镇路灯管护队"
    assert page.locator(".book-scroll").evaluate("one => one.scrollWidth <= one.clientWidth")


def test_a_block_is_imported_and_a_column_corrects_stored_rows(clerk: Desk) -> None:
    page, last = clerk.page, Opinion.objects.latest("pk").pk
    clerk.open("/registers/opinions/")
    cell = rows_of(clerk).first.get_by_label("反映内容")
    cell.focus()
    cell.evaluate(PASTE, '"一格里的\n""两行"""\r\n')
    expect(cell).to_have_value('一格里的\n"两行"')
    page.keyboard.press("Escape")
    lines = ('1\t"桥头""一号""灯不亮\n晚上看不见"\t王建国\t11.10', "2\t要个垃圾桶\t王建国\t11.11")
    with page.expect_navigation():
        cell.evaluate(PASTE, "\r\n".join(["序号\t反映内容\t接待代表\t日期", *lines, ""]))
    clerk.submit("写入 2 行")
    clerk.reads("写入了 2 行")
    stored = Opinion.objects.filter(pk__gt=last).order_by("-pk").values_list("content", flat=True)
    pasted = ["要个垃圾桶", '桥头"一号"灯不亮\n晚上看不见']
    assert [*stored.all()] == pasted

    clerk.open("/registers/opinions/")
    row = rows_of(clerk).filter(has_text="要个垃圾桶")
    row.locator("[data-name=content]").click()
    page.once("dialog", lambda dialog: dialog.accept())
    row.get_by_label("反映内容").evaluate(PASTE, "甲处缺垃圾桶\r\n乙处灯不亮\r\n")
    expect(rows_of(clerk).filter(has_text="已保存")).to_have_count(2)
    assert Opinion.objects.filter(content__in=["甲处缺垃圾桶", "乙处灯不亮"]).count() == 2
    page.get_by_role("button", name="撤销刚才的保存").click()
    expect(rows_of(clerk).filter(has_text="已撤销")).to_have_count(2)
    assert [*stored.all()] == pasted


def test_a_lost_answer_and_an_ended_login_lose_and_double_nothing(clerk: Desk) -> None:
    page, last = clerk.page, Visit.objects.latest("pk").pk

    head = Household.objects.filter(pairings__deputy__name="王建国", pairings__until=None)[0].head

    def lose_answer(route: Route) -> None:
        if "ticket" in (route.request.post_data or ""):
            route.fetch()
            route.abort()
        else:
            route.continue_()

    clerk.open("/registers/visits/")
    page.route("**/typed/", lose_answer)
    rows = rows_of(clerk)
    rows.first.get_by_label("走访代表").focus()
    type_cells(clerk, "王建国", "1118", head, "看秋收")
    expect(note_of(clerk)).to_contain_text("没有连上")
    page.unroute("**/typed/")
    # On the server: an answer that is still on its way could set a cleared cookie again.
    Session.objects.all().delete()
    rows.nth(1).get_by_label("联系事项").fill("看秋收和用工")
    page.keyboard.press("Enter")
    expect(note_of(clerk)).to_contain_text("登录已经到期")
    other_tab = Desk(page.context.new_page(), clerk.address)
    other_tab.open("/")
    other_tab.log_in("maxiaoyun")
    rows.nth(1).get_by_label("联系事项").press("Enter")
    expect(rows.nth(1)).to_contain_text("已保存")
    assert new_visits(last) == [("王建国", 18, head, "看秋收和用工")]


@pytest.mark.today("2026-01-04")
def test_in_january_last_years_line_asks_for_the_day_of_feedback(clerk: Desk) -> None:
    page, row = clerk.page, rows_of(clerk).nth(1)
    clerk.open("/registers/opinions/")
    clerk.reads("以下是2025年的")
    rows_of(clerk).first.get_by_label("日期").click()
    line = ("12.10", "", "", "", "桥头的灯不亮", "", "水利站", "12.11", "12.20", "换了灯", "满意")
    type_cells(clerk, *line[:8])
    expect(row).to_contain_text("已保存")
    row.locator("[data-name=resulted_on]").click()
    type_cells(clerk, *line[8:])
    note_of(clerk).get_by_label("反馈时间").fill("12.26")
    page.keyboard.press("Enter")
    expect(row).to_contain_text("已办结，已反馈")
    assert Opinion.objects.latest("pk").told_on == date(2025, 12, 26)
