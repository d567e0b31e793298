"""The clerk copies the fact sheet, pastes a model's answer, mends a sentence and signs."""

from pathlib import Path

from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.tests.cited_town import a_cited_report, with_numbers
from daibiao.text.documents.tests.test_word_comments import commented_words
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    SIGN,
    choose,
    decide,
    dialog,
    from_menu,
    go_to,
    open_signing,
    pane,
    press,
    press_words,
    sheet,
    upload,
)
from tests.support.builders import PASSWORD, a_township, an_account

ANSWER = """好的，以下是报告：
一、主要工作回顾
全年接待群众289人次。［<村道硬化>］4月，柳湾村群众反映蓄水池渗漏，水利站5月修好了。［<蓄水池>］
兄弟乡镇的同志观摩了代表之家。［无］"""


def press_a_sentence_on_a_phone(desk: Desk) -> None:
    page, window = desk.page, desk.page.viewport_size
    page.set_viewport_size(PHONE)
    choose(desk, "已核对，这句话属实")
    press_words(desk, "兄弟乡镇")
    expect(page.locator("#ev").get_by_text("没有依据。")).to_be_in_viewport()
    page.set_viewport_size(window)


def choose_the_case(desk: Desk) -> None:
    page = desk.page
    assert "蓄水池渗漏" not in page.get_by_label("要发出的全部文字").input_value()
    page.locator("#cases").get_by_label("蓄水池渗漏").check()
    page.get_by_role("button", name="保存并复制").click()
    expect(dialog(desk).get_by_role("button", name="已复制")).to_be_visible()
    assert "蓄水池渗漏" in page.get_by_label("要发出的全部文字").input_value()


def take_it_for_the_whole(desk: Desk) -> None:
    expect(dialog(desk)).to_contain_text("这是报告的一部分，其余的不动")
    desk.page.get_by_text("另选一部分").click()
    desk.page.get_by_label("替换哪一部分").select_option("all")
    decide(desk, "查看改动")
    decide(desk, "采用勾选的修改")


def add_a_source(desk: Desk) -> None:
    drawer = desk.page.locator("#ev")
    press_words(desk, "全年接待")
    expect(drawer).to_contain_text("村道硬化")
    drawer.get_by_role("link", name="加一条依据").click()
    drawer.get_by_label("查找依据").fill("接待群众")
    drawer.get_by_role("button", name="查找").click()
    expect(drawer.get_by_label("查找依据")).to_have_attribute("value", "接待群众")
    press(desk, drawer.get_by_role("button", name="选用").first)
    desk.reads("加了一条依据")


def test_from_the_fact_sheet_to_a_signed_speech(desk: Desk) -> None:
    town, page = a_township(code="cited", name="引泉镇"), desk.page
    a_cited_report(town)
    an_account(Role.CLERK, town, "ganshi")
    desk.open("/report/new/?year=2025&source=presidium")
    desk.log_in("ganshi", PASSWORD)
    desk.submit("请大模型起草")
    choose_the_case(desk)
    report = Report.objects.filter(township=town).latest("pk")
    page.get_by_label("粘贴大模型的答复").fill(with_numbers(report, ANSWER))
    desk.submit("核对并采用")
    take_it_for_the_whole(desk)
    add_a_source(desk)
    go_to(desk, "289人次")
    choose(desk, "改为298人次")
    expect(pane(desk)).not_to_contain_text("289人次")
    press_a_sentence_on_a_phone(desk)
    open_signing(desk)
    for label in ("已通读，这些句子属实", "答复可能不全"):
        page.get_by_label(label).check()
    desk.submit(SIGN)
    signed = from_stored(Edition.objects.get(report=report).paragraphs).text
    assert "全年接待群众298人次。4月，柳湾村群众反映蓄水池渗漏" in signed
    assert desk.complaints == []


def test_a_paper_from_elsewhere_is_checked_returned_and_corrected(
    desk: Desk, tmp_path: Path
) -> None:
    town, page = a_township(code="cited", name="引泉镇"), desk.page
    a_cited_report(town)
    an_account(Role.CLERK, town, "ganshi")
    desk.open("/report/?year=2025")
    desk.log_in("ganshi", PASSWORD)
    file = tmp_path / "总结.txt"
    file.write_text("引泉镇人大工作总结\n全年接待群众289人次。村道硬化7月完工。", "utf-8")
    upload(desk, file)
    expect(pane(desk)).to_contain_text("1处数字、日期和名称与台账一致，1处不符")
    with page.expect_download() as download:
        from_menu(desk, "导出", "带批注的 Word")
    assert [*commented_words(download.value.path().read_bytes()).values()] == ["289人次"]
    choose(desk, "改为298人次")
    expect(sheet(desk)).to_contain_text("全年接待群众298人次。")
    assert desk.complaints == []
