"""A sample town's workbooks become a speech; the chairperson edits it in Word; it is signed."""

from pathlib import Path

from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.tests.word_files import edited_in_word
from daibiao.records.supervision.models import Inspection
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    choose,
    confirm_and_sign,
    decide,
    from_menu,
    go_to,
    open_signing,
    saved,
    sheet,
    type_after,
)
from tests.support import towns, truth
from tests.support.builders import PASSWORD, an_account

OUTCOME = "供水管网已在入冬前完成改造"
OWN_WORDS = "这是代表们一步步走出来的。"


def test_from_workbooks_through_the_chairpersons_edits_to_a_signed_speech(
    desk: Desk, tmp_path: Path
) -> None:
    town = truth.made("qingsui")
    towns.imported(town, "qingsui", towns.files_of("qingsui"))
    an_account(Role.CLERK, town, "ganshi")
    desk.open(f"/registers/inspections/{Inspection.objects.get(event__title='集镇供水工程').pk}/")
    desk.log_in("ganshi", PASSWORD)
    star_and_draft(desk)
    steer(desk)
    take_back_his_file(desk, tmp_path / "主席改.docx")
    go_to(desk, "待核对的事例")
    choose(desk, "确认事例")
    open_signing(desk)
    caveats = desk.page.get_by_role("group", name="请先处理")
    expect(caveats).to_contain_text("没有写入")
    confirm_and_sign(desk)
    signed = from_stored(Edition.objects.get(report__township=town).paragraphs).text
    assert (
        "——2023年12月20日在青穗镇第十九届人民代表大会第九次会议上\n青穗镇人大主席　李椿" in signed
    )
    assert all(
        expected in signed for expected in (OUTCOME, OWN_WORDS, "埋头苦干", "共提出建议14件")
    )
    assert desk.complaints == []


def star_and_draft(desk: Desk) -> None:
    desk.page.locator(".more-menu > summary").click()
    desk.submit("☆ 写进报告")
    desk.page.get_by_label("结果或下一步").fill(OUTCOME)
    desk.submit("保存事例")
    desk.open("/report/?year=2023")
    desk.submit("主席团工作报告")
    for box in desk.page.get_by_label("写进报告").all()[:6]:
        box.check()
    desk.submit("写入报告")
    expect(sheet(desk)).to_contain_text(OUTCOME)
    sheet(desk).get_by_text("集镇供水工程", exact=True).click()
    expect(desk.page.locator("#ev")).to_contain_text("视察调研登记簿")


def steer(desk: Desk) -> None:
    type_after(desk, "依法履行各项职责。", OWN_WORDS)
    saved(desk)
    from_menu(desk, "编辑", "调整本段")
    decide(desk, "换说法")
    expect(sheet(desk)).to_contain_text("认真履行宪法和法律赋予的职责")
    expect(sheet(desk)).to_contain_text(OWN_WORDS)
    decide(desk, "全部采用")
    expect(sheet(desk).locator(".is-undecided")).to_have_count(0)


def take_back_his_file(desk: Desk, file: Path) -> None:
    page = desk.page
    page.locator("summary", has_text="导出").click()
    with page.expect_download() as going:
        page.get_by_role("link", name="Word 文档").click()
    edits = {"扎实工作": "埋头苦干", "共提出建议14件": "共提出建议20件"}
    file.write_bytes(edited_in_word(going.value.path().read_bytes(), edits))
    from_menu(desk, "更多", "上传修改稿")
    page.get_by_label("修改稿（.docx）").set_input_files(file)
    decide(desk, "查看改动")
    expect(page.locator(".revision")).to_have_count(2)
    decide(desk, "采用勾选的修改")
    expect(sheet(desk).locator(".is-error")).to_have_text("20")
    go_to(desk, "20件")
    choose(desk, "按台账更正")
