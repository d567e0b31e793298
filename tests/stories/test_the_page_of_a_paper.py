"""Any paper is finished on one page: by keyboard, by mouse, on a phone, and for each deputy."""

from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.models import ApprovalStep, Report
from daibiao.papers.reports.tests.cited_town import a_cited_report
from daibiao.text.documents.reader import parse_document
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    card,
    choose,
    confirm_and_sign,
    decide,
    dialog,
    from_menu,
    open_pasted,
    open_signing,
    press,
    press_keys,
    press_words,
    sheet,
    sign,
    upload,
)
from tests.support.builders import PASSWORD, a_township, a_training, an_account
from tests.support.county_forms import build_form

TEMPLATE = """引河镇2025年人大工作总结
来站反映情况的乡亲有XX人次。为代表征订报刊XX份，修路XX公里。X月X日，代表视察农村饮水工程。
全年举办培训XX场次。"""


@pytest.fixture
def town(desk: Desk) -> Township:
    """Its clerk is at the list of papers."""
    town = a_township(code="page", name="引河镇")
    a_cited_report(town)
    an_account(Role.CLERK, town, "ganshi")
    desk.open("/report/?year=2025")
    desk.log_in("ganshi", PASSWORD)
    return town


def is_asked(desk: Desk, blank: str) -> None:
    expect(card(desk).get_by_label(blank).and_(desk.page.locator(":focus"))).to_be_visible()


def compose_and_cancel(desk: Desk) -> None:
    """The input method takes these keys for its own candidates."""
    keyboard = desk.page.context.new_cdp_session(desk.page)
    for key in ("ArrowDown", "Enter", "Tab", "Escape"):
        keyboard.send(
            "Input.imeSetComposition", {"text": "l", "selectionStart": 1, "selectionEnd": 1}
        )
        press_of_key = {"type": "rawKeyDown", "key": key, "windowsVirtualKeyCode": 229}
        keyboard.send("Input.dispatchKeyEvent", press_of_key)
    keyboard.send("Input.imeSetComposition", {"text": "", "selectionStart": 0, "selectionEnd": 0})
    desk.wait_for_findings()


@pytest.mark.usefixtures("town")
def test_blanks_are_settled_by_keyboard_alone(desk: Desk) -> None:
    open_pasted(desk, f"{TEMPLATE}\n项目\t数量\n栽树\t__")
    is_asked(desk, "乡亲有XX人次")
    expect(card(desk).get_by_role("option", selected=True)).to_contain_text("298")
    press_keys(desk, "Enter")
    compose_and_cancel(desk)
    is_asked(desk, "报刊XX份")
    expect(card(desk).get_by_role("option", selected=True)).to_have_count(0)
    press_keys(desk, "-", "3", "Enter")
    expect(card(desk).get_by_role("alert")).to_be_visible()
    expect(card(desk).locator("input:focus")).to_have_value("-3")
    press_keys(desk, "6", "0", "Enter", "Tab", "Escape")
    expect(card(desk)).to_be_hidden()
    expect(sheet(desk)).to_be_focused()
    press_keys(desk, "Shift+F8", "5", "Tab", "ArrowDown", "Enter", "7", "Enter")
    desk.reads("乡亲有298人次。为代表征订报刊60份，修路5公里。6月12日，代表视察")
    expect(sheet(desk).locator("td").last).to_have_text("7")
    expect(desk.page.locator("#sign")).to_be_focused()
    assert [one for one in desk.complaints if "422" not in one] == []


@pytest.mark.usefixtures("town")
def test_entries_typed_ahead_of_their_cards_keep_their_order(desk: Desk) -> None:
    open_pasted(desk, "总结\n订报刊XX份，修路XX公里，栽树XX棵。")
    is_asked(desk, "报刊XX份")
    desk.page.keyboard.type("60\n15\n700\n9\n", delay=20)
    desk.reads("订报刊60份，修路15公里，栽树700棵。")
    expect(desk.page.locator("#trouble")).to_contain_text("“9”没有填上")


@pytest.mark.usefixtures("town")
def test_words_in_the_box_are_answered_and_never_written(desk: Desk) -> None:
    open_pasted(desk, "总结\n甲类的有XX场次，乙类的有XX人次，丙类的有XX份。")
    is_asked(desk, "甲类的有XX场次")
    keyboard, first = desk.page.keyboard, card(desk).get_by_role("option", selected=True)
    keyboard.type("px")
    expect(first).to_contain_text("培训")
    press_keys(desk, "Enter")
    is_asked(desk, "乙类的有XX人次")
    composing = {"text": "jie'dai", "selectionStart": 7, "selectionEnd": 7}
    desk.page.context.new_cdp_session(desk.page).send("Input.imeSetComposition", composing)
    keyboard.insert_text("接待")
    expect(first).to_contain_text("298人次")
    press_keys(desk, "Enter")
    is_asked(desk, "丙类的有XX份")
    keyboard.insert_text("鹦鹉")
    press_keys(desk, "Enter")
    expect(card(desk)).to_contain_text("没有找到")
    press_keys(desk, "Tab")
    desk.reads("甲类的有1场次，乙类的有298人次，丙类的有XX份")
    assert desk.complaints == []


def a_record_moves_a_number(desk: Desk, town: Township) -> None:
    a_training(town, date(2025, 9, 1), "档案管理")
    desk.page.evaluate("window.dispatchEvent(new Event('focus'))")
    desk.reads("举办培训2场次")
    expect(sheet(desk).locator(".is-moved")).to_have_text("2")


def a_paragraph_gets_a_condition(desk: Desk) -> None:
    press(desk, sheet(desk).locator("[data-code='training.sessions']"))
    desk.page.get_by_text("＋ 条件").click()
    desk.page.get_by_label("这一段的统计期间").select_option(label="上半年")
    decide(desk, "这一段照此重填")
    desk.reads("举办培训1场次")


def test_blanks_are_settled_by_mouse_and_nothing_typed_is_lost(desk: Desk, town: Township) -> None:
    page = desk.page
    open_pasted(desk, TEMPLATE)
    card(desk).get_by_placeholder("自己填").fill("上半年 接待")
    press(desk, card(desk).get_by_role("option", name="298人次").filter(has_text="上半年"))
    card(desk).get_by_placeholder("自己填").fill("60")
    with page.expect_navigation():
        from_menu(desk, "导出", "Word 文档")
    press(desk, dialog(desk).get_by_role("link", name="返回正文"))
    desk.reads("乡亲有298人次。为代表征订报刊60份")
    a_record_moves_a_number(desk, town)
    a_paragraph_gets_a_condition(desk)
    press(desk, page.locator("#sign"))
    expect(dialog(desk)).to_be_hidden()
    is_asked(desk, "修路XX公里")
    choose(desk, "照原样留着")
    choose(desk, "6月12日")
    open_signing(desk)
    page.get_by_label("都出自同一处").fill("邮局的订单")
    confirm_and_sign(desk)
    expect(dialog(desk).locator(".a4")).to_contain_text("订报刊60份，修路XX公里。6月12日")
    assert desk.complaints == []


@pytest.mark.usefixtures("town")
def test_a_phone_scrolls_a_wide_table_to_the_blank_that_is_asked(desk: Desk) -> None:
    desk.page.set_viewport_size(PHONE)
    headings = "\t".join(f"{place}苗圃" for place in "甲乙丙丁戊己庚辛壬癸子丑")
    open_pasted(desk, f"苗木统计表\n品种\t{headings}\n油松\t" + "无\t" * 11 + "XX")
    expect(sheet(desk).locator("td .in-focus")).to_be_in_viewport(ratio=1)


def test_a_place_is_settled_on_a_phone_and_the_chairperson_agrees(
    desk: Desk, town: Township
) -> None:
    page = desk.page
    page.set_viewport_size(PHONE)
    open_pasted(desk, TEMPLATE)
    expect(sheet(desk).locator(".in-focus").first).to_be_in_viewport()
    choose(desk, "298")
    desk.reads("乡亲有298人次")
    assert not desk.is_wider_than_the_window()
    report = Report.objects.latest("pk")
    an_account(Role.PRESIDIUM, town, "yinhe")
    desk.forget_login()
    desk.open(f"/report/{report.pk}/")
    desk.log_in("yinhe", PASSWORD)
    press_words(desk, "全年举办")
    page.get_by_label("对这一段的意见").fill("写明讲了什么")
    decide(desk, "记下意见")
    press(desk, page.get_by_role("link", name="审阅", exact=True))
    expect(dialog(desk)).to_contain_text("第3段：写明讲了什么")
    desk.submit("同意")
    report.refresh_from_db()
    assert report.approval == ApprovalStep.AGREED
    assert desk.complaints == []


@pytest.mark.usefixtures("town")
def test_a_paper_for_each_deputy_is_previewed_signed_and_downloaded(desk: Desk) -> None:
    page = desk.page
    open_pasted(desk, "代表述职报告\n述职人：XXX\n我是XXX村的代表。")
    desk.submit("各代表一份")
    choose(desk, "柳湾村")
    desk.reads("改了每一份都会变")
    expect(sheet(desk)).to_have_attribute("contenteditable", "false")
    decide(desk, "修改正文")
    expect(sheet(desk)).to_have_attribute("contenteditable", "true")
    press(desk, page.locator(".ed-scope"))
    press(desk, dialog(desk).get_by_role("link", name="谢槐岗"))
    expect(dialog(desk).locator(".a4")).to_contain_text("述职人：谢槐岗")
    press_keys(desk, "Escape")
    sign(desk)
    with page.expect_download() as download:
        dialog(desk).get_by_role("link", name="全部下载").click()
    with ZipFile(download.value.path()) as archive:
        texts = [parse_document(archive.read(name)).text for name in archive.namelist()]
    for name in ("朱茅川", "谢槐岗"):
        assert sum(f"述职人：{name}\n我是柳湾村的代表。" in text for text in texts) == 1
    assert desk.complaints == []


@pytest.mark.usefixtures("town")
def test_an_excel_forms_formulas_show_their_results(desk: Desk, tmp_path: Path) -> None:
    form = tmp_path / "培训表.xlsx"
    form.write_bytes(build_form("2025年统计表\n单价|份数|金额|培训场次\n25|4|=A3*B3|XX", "xlsx"))
    upload(desk, form)
    expect(sheet(desk).locator("[data-result]")).to_have_attribute("data-result", "100")
    assert desk.complaints == []
