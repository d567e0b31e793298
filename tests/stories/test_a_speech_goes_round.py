"""Draft, the chairperson's remarks on a phone, two revisions, Word, a late record and signing."""

import re
from datetime import date
from io import BytesIO

import docx
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.tests.cited_town import a_cited_report, with_numbers
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.models.receptions import Reception
from daibiao.text.documents.reader import parse_document
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    PHONE,
    WIDE,
    card,
    choose,
    confirm_and_sign,
    decide,
    dialog,
    from_menu,
    open_signing,
    pane,
    press,
    saved,
    sheet,
    type_after,
)
from tests.support.builders import OPERATOR, PASSWORD, a_township, an_account

PADDING = "一年来，全体代表尽心尽力，认真履行职责。"
ANSWER = f"""引泉镇人民代表大会主席团工作报告
各位代表：
我受主席团委托，向大会报告工作，请予审议。
一、主要工作回顾
（一）依法开展监督
6月，代表视察了农村饮水工程。［<农村饮水工程>］
（二）密切联系群众
{PADDING}全年接待群众298人次。［<298>］
二、存在的不足
监督的力度还不够。
三、2026年的主要任务
我们将继续加强监督。
各位代表，让我们共同努力！"""
PART = """（一）依法开展监督
6月，18名代表视察了农村饮水工程。［<农村饮水工程>］村道硬化7月完工。［<村道硬化>］
要不要我再整理一份决议草案？"""


def log_in_as(desk: Desk, login: str, path: str = "/") -> None:
    desk.forget_login()
    desk.open(path)
    desk.log_in(login, PASSWORD)


def the_chairperson_returns_it(desk: Desk, report: Report) -> None:
    page = desk.page
    page.set_viewport_size(PHONE)
    log_in_as(desk, "yinquan")
    desk.reads("请您审阅")
    desk.open(f"/report/{report.pk}/")
    expect(page.get_by_text("我受主席团委托")).to_be_in_viewport()
    press(desk, sheet(desk).get_by_text("代表视察了"))
    expect(page.locator(".cited-facts")).to_contain_text("18")
    page.get_by_label("对这一段的意见").fill("把村道的事也讲一讲")
    decide(desk, "记下意见")
    assert not desk.is_wider_than_the_window()
    press(desk, sheet(desk).get_by_text("一年来"))
    page.get_by_label("对这一段的意见").fill("套话删掉")
    press(desk, page.get_by_role("link", name="审阅", exact=True))
    expect(dialog(desk)).to_contain_text("套话删掉")
    desk.submit("退回")
    press(desk, sheet(desk).get_by_text("一年来"))
    expect(card(desk)).to_contain_text("套话删掉")
    choose(desk, "删去")
    expect(page.get_by_text("套话删掉")).to_have_count(0)
    page.set_viewport_size(WIDE)


def one_part_is_rewritten(desk: Desk, report: Report) -> None:
    page = desk.page
    log_in_as(desk, "ganshi")
    page.locator(".note", has_text="把村道的事也讲一讲").get_by_role("link").click()
    type_after(desk, "监督的力度还不够", "大")
    saved(desk)
    from_menu(desk, "请大模型", "修改现稿")
    page.get_by_label("修改哪一部分").select_option(index=2)
    desk.submit("照此修改")
    assert "把村道的事也讲一讲" in page.get_by_label("要发出的全部文字").input_value()
    page.get_by_label("粘贴大模型的答复").fill(with_numbers(report, PART))
    desk.submit("查看改动")
    expect(page.get_by_label("新增一段")).not_to_be_checked()
    decide(desk, "采用勾选的修改")
    expect(sheet(desk)).to_contain_text("村道硬化")
    expect(pane(desk)).not_to_contain_text("批注")


def the_whole_is_shortened(desk: Desk) -> None:
    page, length = desk.page, pane(desk).get_by_text(re.compile("全文.*字"))
    before = length.inner_text().partition("全文")[2]
    from_menu(desk, "请大模型", "修改现稿")
    desk.submit("缩短")
    request = page.get_by_label("要发出的全部文字").input_value()
    present = request.partition("【现稿】")[2].partition("【依据】")[0]
    page.get_by_label("粘贴大模型的答复").fill(present.replace(PADDING, "") + "内容由AI生成")
    desk.submit("查看改动")
    decide(desk, "采用勾选的修改")
    expect(length).not_to_contain_text(before)


def tracked_changes_come_back(desk: Desk, report: Report) -> None:
    page, edited = desk.page, BytesIO()
    exported = page.request.get(f"{desk.address}/report/{report.pk}/export/docx/?anyway=1")
    document = docx.Document(BytesIO(exported.body()))
    task = next(paragraph for paragraph in document.paragraphs if "继续加强" in paragraph.text)
    run = "<w:r><w:t>还要多听群众的意见。</w:t></w:r>"
    task._p.append(parse_xml(f'<w:ins {nsdecls("w")} w:id="9" w:author="主席">{run}</w:ins>'))
    document.save(edited)
    from_menu(desk, "更多", "上传修改稿")
    file = {"name": "改.docx", "mimeType": "application/zip", "buffer": edited.getvalue()}
    page.get_by_label("修改稿（.docx）").set_input_files(file)
    decide(desk, "查看改动")
    decide(desk, "采用勾选的修改")


def test_a_speech_goes_round_and_loses_no_edit(desk: Desk) -> None:
    town, page = a_township(code="cited", name="引泉镇"), desk.page
    report = a_cited_report(town)
    an_account(Role.CLERK, town, "ganshi")
    an_account(Role.PRESIDIUM, town, "yinquan")
    log_in_as(desk, "ganshi", f"/report/{report.pk}/sheet/")
    page.get_by_label("粘贴大模型的答复").fill(with_numbers(report, ANSWER))
    desk.submit("核对并采用")
    from_menu(desk, "更多", "送审")
    desk.submit("送审")
    the_chairperson_returns_it(desk, report)
    one_part_is_rewritten(desk, report)
    the_whole_is_shortened(desk)
    tracked_changes_come_back(desk, report)
    home = Event.objects.get(township=town, kind=EventKind.RECEPTION).home
    late = Event(
        township=town, kind=EventKind.RECEPTION, title="接待日", held_on=date(2025, 9, 9), home=home
    )
    record(row=Reception(event=late, visitors=12), by=OPERATOR)
    page.reload()
    expect(sheet(desk)).to_contain_text("310人次")
    open_signing(desk)
    page.get_by_label("还没有经审阅同意").check()
    confirm_and_sign(desk)
    file = page.request.get(f"{desk.address}/report/{report.pk}/editions/1/export/docx/").body()
    signed = parse_document(file).text
    kept = ("村道硬化7月完工", "还不够大", "多听群众的意见", "310人次", "让我们共同努力")
    assert [words for words in kept if words not in signed] == []
    assert [words for words in ("［", "决议草案", "AI", PADDING, "讲一讲") if words in signed] == []
    assert desk.complaints == []
