"""A paper from elsewhere is linked by a pasted answer and by the clerk, corrected and signed."""

from playwright.sync_api import expect

from daibiao.core.people.models import Role
from daibiao.papers.reports.tests.cited_town import a_cited_report
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    SIGN,
    card,
    choose,
    dialog,
    from_menu,
    open_pasted,
    open_signing,
    pane,
    press,
    sheet,
)
from tests.support.builders import PASSWORD, a_township, an_account
from tests.support.link_answers import answer_to

PAPER = "引泉镇2025年人大工作总结\n乡亲们上门289人次。看水时说了4条。全镇新修公路5公里。"


def the_clerk_chooses_a_link(desk: Desk) -> None:
    press(desk, sheet(desk).get_by_text("4条"))
    expect(card(desk)).to_contain_text("台账里没有这个数（大模型")
    card(desk).get_by_placeholder("打字找").fill("视察农村饮水工程")
    press(desk, card(desk).get_by_role("option", name="4条 提出意见建议4条 6月12日"))
    desk.reads("已办好1处")


def test_a_paper_is_linked_corrected_and_signed(desk: Desk) -> None:
    town, page = a_township(code="linked", name="引泉镇"), desk.page
    a_cited_report(town)
    an_account(Role.CLERK, town, "ganshi")
    desk.open("/report/?year=2025")
    desk.log_in("ganshi", PASSWORD)
    open_pasted(desk, PAPER)
    expect(pane(desk)).to_contain_text("0处不符，3处没能核对")
    from_menu(desk, "请大模型", "填空、复核")
    expect(dialog(desk)).to_contain_text("挖空了3处")
    request = page.get_by_label("要发出的全部文字").input_value()
    page.get_by_label("粘贴复核的答复").fill(
        answer_to(request, "<代表接待群众298>|298", "无", "无")
    )
    desk.submit("采用答复")
    expect(pane(desk)).to_contain_text("1处不符，2处没能核对")
    choose(desk, "改为298人次")
    the_clerk_chooses_a_link(desk)
    open_signing(desk)
    expect(dialog(desk)).to_contain_text("没能核对的1处")
    page.get_by_label("没能核对的各处已另行查实").check()
    page.get_by_label("已通读，这些句子属实").check()
    desk.submit(SIGN)
    expect(page.get_by_text("“5公里”没能核对")).to_have_count(1)
    assert desk.complaints == []
