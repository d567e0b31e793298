"""Last year's Word file has a red head, merged cells and an attachment; writing on keeps them."""

from pathlib import Path

from playwright.sync_api import expect

from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.word_files import TITLE, add_table, document_of
from daibiao.text.documents.table_grid import grid_of
from tests.stories.conftest import Desk
from tests.stories.report_sheet import (
    WIDE,
    saved,
    sheet,
    type_after,
    upload,
)


def test_letterhead_merged_cells_and_attachment_survive_editing(desk: Desk, tmp_path: Path) -> None:
    head = ("青山镇人大主席团文件", "青人〔2024〕12号")
    signed = ("青山镇人大主席团", "2024年12月20日")
    document = document_of(*head, TITLE, "一是抓好学习。", *signed, "附件1", "办理情况表")
    merges = ((0, 0, 1, 0), (0, 1, 0, 2), (3, 0, 3, 1))
    add_table(document, "类别|办理结果|\n|甲类|乙类\n交通|修路|修桥\n合计||无", *merges)
    document.save(str(tmp_path / "去年.docx"))
    page = desk.page
    page.set_viewport_size(WIDE)
    desk.open("/report/")
    desk.log_in("maxiaoyun")
    upload(desk, tmp_path / "去年.docx")
    expect(sheet(desk).locator("h1")).to_have_text("青山镇2025年人大工作总结")
    expect(sheet(desk).locator("td", has_text="办理结果")).to_have_attribute("colspan", "2")
    type_after(desk, "修路", "两条")
    saved(desk)
    paper = paper_of(draft_of_report(Report.objects.latest("pk")))
    assert paper.header
    assert paper.header.mark == head[0]
    (table,) = paper.annexes[0].blocks
    assert "修路两条" in table.text
    merged = [(c.rows, c.columns) for c in grid_of(table).cells if c.rows * c.columns > 1]
    assert merged == [(2, 1), (1, 2), (1, 2)]
    assert desk.complaints == []
