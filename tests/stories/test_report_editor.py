"""The editor: input methods, pasting, undo, and last year's paragraphs decided on in place."""

from pathlib import Path

from playwright.sync_api import expect

from daibiao.papers.reports.actions import set_report_deleted
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.typed_text import from_page
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.tests.drafting import LAST_YEARS_SPEECH
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    begun,
    chip,
    choose,
    decide,
    dialog,
    from_menu,
    go_to,
    pane,
    paste,
    saved,
    sheet,
    type_after,
    upload,
)
from tests.support.builders import OPERATOR
from tests.support.county_forms import build_form
from tests.support.editor_json import tree_of
from tests.support.token_lines import tokens_of

FROM_WORD = """<html xmlns:o="urn:schemas-microsoft-com:office:office"><head>
<style>p.MsoNormal {mso-style-parent:""}</style></head><body><!--StartFragment-->
<p class=MsoNormal style='text-indent:32pt'><span style='font-family:仿宋'>各村情况
如下<o:p></o:p></span></p>
<table class=MsoTableGrid><tr><td rowspan=2><p>村</p></td><td colspan=2><p>建议</p></td></tr>
<tr><td><p>收到</p></td><td><p>办结<o:p>&nbsp;</o:p></p></td></tr></table>
<!--EndFragment--></body></html>"""


def stored() -> list[tuple[str, str]]:
    return [(p.kind, tokens_of(p)) for p in draft_of_report(Report.objects.latest("pk")).paragraphs]


def is_as_stored(desk: Desk, report: Report) -> bool:
    """Return whether the editor holds the report's text and all its fields."""
    sent, document = from_page(desk.page.evaluate("daibiao.reportEditor.json")), document_of(report)
    return (sent.draft, {*sent.fields}) == (document.draft, {*document.fields})


def test_pinyin_is_composed_beside_a_fact(desk: Desk, tmp_path: Path) -> None:
    page = begun(desk, tmp_path).page
    type_after(desk, "组织代表开展培训", "")
    keyboard = page.context.new_cdp_session(page)
    for typed in ("g", "gong", "gong'ji"):
        keyboard.send(
            "Input.imeSetComposition",
            {"text": typed, "selectionStart": len(typed), "selectionEnd": len(typed)},
        )
    keyboard.send("Input.insertText", {"text": "共计"})
    expect(sheet(desk)).to_contain_text("培训共计14场次")
    saved(desk)
    assert any("培训共计【14#training.sessions】场次" in line for _, line in stored())


def test_a_table_from_word_keeps_its_merged_cells(desk: Desk, tmp_path: Path) -> None:
    type_after(begun(desk, tmp_path), "二是建好阵地。", "")
    desk.page.keyboard.press("Enter")
    paste(desk, "各村情况如下", FROM_WORD)
    saved(desk)
    assert stored()[-5:-2] == [
        ("body", "各村情况如下"),
        ("row", "村\t建议\t【并左#】"),
        ("row", "【并上#】\t收到\t办结"),
    ]
    type_after(desk, "各村情况如下", "")
    paste(desk, "，见注[1]。")
    saved(desk)
    assert ("body", "各村情况如下，见注[1]。") in stored()
    assert desk.complaints == []


def test_a_rewrite_pasted_over_facts_is_checked(desk: Desk, tmp_path: Path) -> None:
    page = begun(desk, tmp_path).page
    type_after(desk, "二、强化自身建设", "")
    page.evaluate("getSelection().selectAllChildren(document.getElementById('p5'))")
    expect(page.locator("#kind")).to_have_value("body")
    paste(desk, "一年来，我们认真组织代表开展培训15场次，大家都很有收获。")
    expect(dialog(desk)).to_contain_text("“14”被改成了“15”")
    decide(desk, "采用勾选的修改")
    expect(chip(desk, "training.sessions")).to_contain_class("is-error")
    expect(pane(desk)).to_contain_text("写的是“15场次”，台账里现在是“14场次”")


def test_last_years_paragraphs_are_replaced_in_place_with_undo(desk: Desk, tmp_path: Path) -> None:
    page = begun(desk, tmp_path, LAST_YEARS_SPEECH.replace("工作报告", "工作汇报")).page
    before = stored()
    page.evaluate("window.isSamePage = true")
    expect(pane(desk)).to_contain_text("去年的内容4处")
    expect(sheet(desk)).not_to_contain_text("【")
    go_to(desk, "去年的内容")
    choose(desk, "换成今年的")
    go_to(desk, "去年的内容")
    choose(desk, "全部换成今年的（3段）")
    expect(sheet(desk)).not_to_contain_text("南沟")
    from_menu(desk, "编辑", "撤销")
    decide(desk, "撤销")
    expect(pane(desk)).to_contain_text("去年的内容4处")
    assert stored() == before
    assert page.evaluate("window.isSamePage")
    assert desk.complaints == []


def test_stored_reports_pass_through_the_editor_unchanged(desk: Desk) -> None:
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    for report in Report.objects.filter(township__code="qingshan"):
        desk.open(f"/report/{report.pk}/")
        expect(desk.page.locator("#tools")).to_be_visible()
        report.refresh_from_db()  # a draft follows the records when it is opened
        assert is_as_stored(desk, report)


def test_steady_typing_is_saved_and_a_reload_loses_nothing(desk: Desk, tmp_path: Path) -> None:
    type_after(begun(desk, tmp_path), "二是建好阵地。", "")
    page = desk.page
    page.keyboard.type("abcdefghijkl", delay=500)  # never quiet for long enough
    assert any("二是建好阵地。abcd" in line for _, line in stored())
    page.on("dialog", lambda question: question.accept())
    page.keyboard.type("mn")
    page.reload()
    expect(sheet(desk)).to_contain_text("abcdefghijklmn")
    saved(desk)


def test_a_paper_that_another_tab_deleted_is_restored_with_what_was_typed(
    desk: Desk, tmp_path: Path
) -> None:
    begun(desk, tmp_path)
    set_report_deleted(report=Report.objects.latest("pk"), is_deleted=True, by=OPERATOR)
    desk.page.locator("#p1").click(position={"x": 1, "y": 10})
    desk.page.keyboard.type("abc")
    desk.page.get_by_role("button", name="恢复文稿").click()
    saved(desk)
    assert any("abc" in line for _, line in stored())
    desk.complaints.clear()  # the refused requests


def test_a_sheet_is_shown_with_its_spans_and_its_blanks_in_place(
    desk: Desk, tmp_path: Path
) -> None:
    sketch = "2025年统计表\n项目|代表建议|<|备注\n^|甲项|乙项|^\n全镇|||"
    (form := tmp_path / "表.xlsx").write_bytes(build_form(sketch, "xlsx"))
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    upload(desk, form)
    cells = sheet(desk).locator("td")
    expect(cells.get_by_text("代表建议")).to_have_attribute("colspan", "2")
    expect(cells.get_by_text("备注")).to_have_attribute("rowspan", "2")
    expect(sheet(desk).locator("col")).to_have_count(4)
    expect(cells.locator(".is-blank")).to_have_text(["__", "__"])
    report = Report.objects.latest("pk")
    assert is_as_stored(desk, report)


def test_totals_follow_a_typed_cell_and_the_caret_stays(desk: Desk, tmp_path: Path) -> None:
    form = tmp_path / "护林员统计表.docx"
    form.write_bytes(
        build_form("护林员统计表\n林区|小计|男|女\n东山||4|3\n西山||1|2\n合计|||", "docx")
    )
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    upload(desk, form)
    rows = sheet(desk).locator("tr")
    expect(rows.last.locator("td")).to_have_text(["合计", "10", "5", "5"])
    rows.nth(1).locator("td").nth(2).click()
    desk.page.keyboard.press("End")
    for digit in "01":
        desk.page.keyboard.type(digit)
        saved(desk)
    expect(rows.nth(1).locator("td")).to_have_text(["东山", "404", "401", "3"])
    expect(rows.last.locator("td")).to_have_text(["合计", "407", "402", "5"])
    desk.page.keyboard.press("Control+z")
    saved(desk)
    assert "401" not in sheet(desk).inner_text()
    assert is_as_stored(desk, Report.objects.latest("pk"))


def test_a_long_table_is_drawn_as_one_scrolls_and_saved_whole(desk: Desk) -> None:
    report = Report.objects.filter(township__code="qingshan", editions=None).latest("pk")
    rows = [Paragraph("row", ("甲\t乙",))] * 400
    report.document = tree_of(Draft((Paragraph("title", ("题目",)), *rows)))
    report.save()
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    desk.open(f"/report/{report.pk}/")
    type_after(desk, "题目", "改")
    saved(desk)
    draft = draft_of_report(Report.objects.get(pk=report.pk))
    assert (draft.title, len(draft.paragraphs)) == ("题目改", 401)
    cells = sheet(desk).locator("td")
    for drawn in (150, 300):
        expect(cells).to_have_count(2 * drawn)
        cells.last.scroll_into_view_if_needed()
    expect(cells).to_have_count(800)
    assert desk.complaints == []


def test_a_split_or_copied_paragraph_takes_no_origin(desk: Desk, tmp_path: Path) -> None:
    def origins(draft: Draft) -> list[int | None]:
        return [one.origin and one.origin.element for one in draft.paragraphs]

    sketch = "2025年情况汇报\n订了报刊XX份，以后再订。另有杂志。\n请予审议。"
    (form := tmp_path / "汇报.docx").write_bytes(build_form(sketch, "docx"))
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    upload(desk, form)
    type_after(desk, "以后再订。", "")
    for keys in ("Enter", "Control+a", "Control+c"):
        desk.page.keyboard.press(keys)
    type_after(desk, "请予审议。", "")
    for keys in ("Enter", "Control+v"):
        desk.page.keyboard.press(keys)
    saved(desk)
    in_editor = from_page(desk.page.evaluate("daibiao.reportEditor.json")).draft
    stored_draft = draft_of_report(Report.objects.latest("pk"))
    assert origins(in_editor) == origins(stored_draft) == [0, 1, None, 2, *[None] * 4]
