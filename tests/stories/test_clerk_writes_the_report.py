"""Last year's report becomes this year's: checked, mended, counted again, exported as Word."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from daibiao.core.places.models import Township
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.text.documents.reader import read
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    LAST_YEAR,
    PHONE,
    WIDE,
    begun,
    card,
    chip,
    choose,
    decide,
    dialog,
    from_menu,
    pane,
    paste,
    press,
    saved,
    sheet,
    type_after,
)
from tests.support.builders import a_training


@pytest.fixture
def writing(desk: Desk, tmp_path: Path) -> Desk:
    return begun(desk, tmp_path)


def test_a_number_proves_itself_and_a_sentence_is_edited(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    chip(writing, "training.sessions").click()
    drawer = page.locator("#ev")
    expect(drawer.get_by_role("heading", name="举办培训")).to_be_visible()
    expect(drawer.get_by_text("逐条再加一遍，也是 14")).to_be_visible()
    expect(drawer.locator(".ev-rows tr")).to_have_count(5)
    type_after(writing, "二是建好阵地", "，三是管好档案")
    expect(page.locator("#saved")).to_have_text("未保存")
    saved(writing)
    press(writing, sheet(writing).get_by_text("布署"))
    choose(writing, "改成“部署”")
    expect(sheet(writing)).to_contain_text("部署下一步工作")
    expect(sheet(writing)).to_contain_text("三是管好档案")
    page.get_by_role("button", name="撤回").click()
    expect(sheet(writing)).to_contain_text("布署下一步工作")
    assert writing.complaints == []


def test_from_last_years_text_to_this_years_word_file(writing: Desk, tmp_path: Path) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    decide(writing, "照改")
    expect(sheet(writing)).to_contain_text("部署下一步工作")
    a_training(Township.objects.get(name="青山镇"), title="档案管理")
    page.reload()
    expect(page.locator(".diff .was")).to_have_text("14场次")
    expect(page.locator(".diff .now")).to_have_text("15场次")
    expect(pane(writing)).to_contain_text("空着的1处")
    actual_text = exported(writing, tmp_path / "again.docx")
    assert "组织代表开展培训15场次，部署下一步工作。编发工作简报XX期。" in actual_text
    assert actual_text.startswith("青山镇2025年人大工作汇报")
    assert writing.complaints == []


def exported(desk: Desk, file: Path) -> str:
    """The words of the Word file, after a press that says it is still open in one place."""
    page = desk.page
    page.locator("summary", has_text="导出").click()
    page.get_by_role("link", name="Word 文档").click()
    expect(dialog(desk)).to_contain_text("空着的1处在Word 文档里仍然空着")
    with page.expect_download() as going:
        page.get_by_role("link", name="仍要导出 Word 文档").click()
    assert going.value.suggested_filename == "青山镇2025年人大工作汇报.docx"
    going.value.save_as(file)
    return read(file)


def test_chips_stay_whole_under_the_keyboard(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    before = sheet(writing).locator("[data-code]").count()
    type_after(writing, "组织代表开展培训", "班")
    saved(writing)  # keys in quick succession are one step of undo
    page.keyboard.press("Delete")
    saved(writing)
    assert sheet(writing).locator("[data-code]").count() == before - 1
    page.keyboard.press("Control+z")
    saved(writing)
    page.reload()
    assert sheet(writing).locator("[data-code]").count() == before
    expect(sheet(writing)).to_contain_text("培训班14场次")
    chip(writing, "training.sessions").focus()
    page.keyboard.press("Enter")
    expect(page.locator("#ev").get_by_role("heading", name="举办培训")).to_be_visible()
    page.keyboard.press("Escape")
    expect(card(writing)).to_be_hidden()
    page.keyboard.type("个")  # the caret is behind the number
    expect(sheet(writing)).to_contain_text("培训班14个场次")
    assert writing.complaints == []


def test_paragraphs_are_added_raised_and_pasted_as_words(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    type_after(writing, "二是建好阵地。", "")
    page.keyboard.press("Enter")
    page.keyboard.type("四、请求支持的事")
    page.keyboard.press("Alt+Digit1")
    expect(page.locator("#kind")).to_have_value("heading1")
    page.keyboard.press("End")
    page.keyboard.press("Enter")
    paste(writing, "请县里支持\n经费。", "<b style='color:red'>请</b><img src=x>")
    page.keyboard.press("Control+s")
    saved(writing)
    page.reload()
    report = Report.objects.latest("pk")
    lines = [(p.kind, [*p.pieces]) for p in draft_of_report(report).paragraphs]
    at = lines.index(("heading1", ["四、请求支持的事"]))
    assert lines[at + 1 : at + 3] == [("body", ["请县里支持"]), ("body", ["经费。"])]
    assert lines[at + 3][0] == "issuer"
    assert writing.complaints == []


def second_tab(writing: Desk) -> Desk:
    second = writing.page.context.new_page()
    second.goto(writing.page.url)
    return Desk(second, writing.address)


def test_two_tabs_merge_changes_to_different_paragraphs(writing: Desk) -> None:
    other = second_tab(writing)
    type_after(writing, "认真履行职责", "（甲一）")
    type_after(writing, "二是建好阵地", "（甲二）")
    saved(writing)
    type_after(other, "二、强化自身建设", "（乙")
    saved(other)
    expect(sheet(other)).to_contain_text("（甲一）")
    other.page.keyboard.type("写的）")  # the caret has stayed between their two changes
    saved(other)
    other.page.keyboard.press("Control+z")
    saved(other)
    other.page.keyboard.press("Control+y")
    saved(other)
    type_after(writing, "（甲一）", "（甲三）")
    saved(writing)
    writing.page.reload()
    for words in ("职责（甲一）（甲三）", "阵地（甲二）", "自身建设（乙写的）"):
        expect(sheet(writing)).to_contain_text(words)
    assert writing.complaints == other.complaints == []


def test_words_typed_during_a_merge_do_not_undo_it(writing: Desk) -> None:
    other = second_tab(writing)
    type_after(writing, "认真履行职责", "（甲写的）")
    saved(writing)
    other.page.evaluate(
        """() => {
            const send = window.fetch;
            window.fetch = (address, options) => {
                if (String(address).endsWith("/text/")) {
                    window.fetch = send;
                    daibiao.reportEditor.insert([{type: "text", text: "写的）"}]);
                }
                return send(address, options);
            };
        }"""
    )
    type_after(other, "二是建好阵地", "（乙")
    saved(other)
    other.page.reload()
    expect(sheet(other)).to_contain_text("（甲写的）")
    expect(sheet(other)).to_contain_text("（乙写的）")


def test_the_second_writer_of_one_paragraph_sees_both_versions(writing: Desk) -> None:
    other = second_tab(writing)
    second = other.page
    type_after(writing, "认真履行职责", "（甲写的）")
    saved(writing)
    type_after(other, "认真履行职责", "（乙写的）")
    type_after(other, "二是建好阵地", "（乙另写的）")
    expect(second.locator("#trouble")).to_contain_text("马晓芸")
    other.submit("看两边的差别")
    expect(second.locator(".both")).to_contain_text("甲写的")
    expect(second.locator(".both")).to_contain_text("乙写的")
    expect(second.locator(".both")).not_to_contain_text("乙另写的")
    second.get_by_label("用对方的").check()
    other.submit("保存")
    expect(sheet(other)).to_contain_text("甲写的")
    expect(sheet(other)).to_contain_text("乙另写的")
    expect(sheet(other)).not_to_contain_text("乙写的")
    expect(second.locator("#restored")).to_be_hidden()


def test_report_text_survives_session_expiry(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(WIDE)
    page.context.clear_cookies(name="sessionid")
    type_after(writing, "二是建好阵地", "，三是管好档案")
    expect(page.locator("#trouble")).to_contain_text("登录已经到期")
    page.keyboard.type("和台账")
    writing.submit("去登录，文字会留着")
    writing.log_in("maxiaoyun")
    saved(writing)
    expect(page.locator(".note:visible").filter(has_not_text="上次登录")).to_have_text(
        ["刚才没有存上的文字已放回正文。"]
    )
    page.reload()
    expect(sheet(writing)).to_contain_text("二是建好阵地，三是管好档案和台账")
    expect(page.locator("#restored")).to_be_hidden()


def test_report_page_fits_a_phone_and_works_without_scripts(writing: Desk) -> None:
    page = writing.page
    page.set_viewport_size(PHONE)
    page.reload()
    assert not writing.is_wider_than_the_window()
    context = page.context.browser.new_context(java_script_enabled=False)  # type: ignore[union-attr]
    context.add_cookies(page.context.cookies())  # type: ignore[arg-type]
    plain = context.new_page()
    plain.goto(page.url)
    plain.get_by_role("link", name="改文字").click()
    box = plain.get_by_label("正文")
    actual_text = box.input_value()
    assert "14场次" in actual_text
    box.fill(actual_text.replace("二是建好阵地", "二是用好阵地"))
    plain.get_by_role("button", name="保存").click()
    expect(plain.locator("#paper")).to_contain_text("二是用好阵地")
    plain.get_by_role("link", name="查看结果").click()
    expect(plain.locator("#todos")).to_contain_text("空着的1处")
    plain.locator("#paper [data-code='training.sessions']").click()
    expect(plain.get_by_role("heading", name="怎么数")).to_be_visible()
    context.close()


def test_hints_are_not_counted_and_a_rule_can_be_switched_off(desk: Desk, tmp_path: Path) -> None:
    page = begun(desk, tmp_path, LAST_YEAR.replace("落实活动", "发放务工补贴，落实活动")).page
    report, hint = page.url, sheet(desk).locator(".is-hint", has_text="务工补贴")
    expect(pane(desk)).not_to_contain_text("误工补贴")
    from_menu(desk, "更多", "提纲和校对记录")
    press(desk, dialog(desk).get_by_role("link", name="务工补贴").last)
    expect(card(desk)).to_contain_text("误工补贴")
    expect(card(desk).get_by_role("option", name="改成")).to_have_count(0)
    expect(hint).to_be_visible()
    desk.open("/settings/proofreading/")
    page.locator("summary", has_text="用词").click()
    page.get_by_label("W102").check()
    desk.submit("保存")
    page.goto(report)
    desk.wait_for_findings()
    expect(hint).to_have_count(0)
    assert desk.complaints == []
