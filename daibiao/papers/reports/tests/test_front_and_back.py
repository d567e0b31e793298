"""What stands above and below the text of a past report keeps its place on the new paper."""

import pytest

from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.tests.table_text import paper_text
from daibiao.papers.reports.tests.word_files import (
    TITLE,
    add_table,
    document_of,
    drafted,
    in_word,
    renewed,
)
from daibiao.text.documents import html, txt
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.documents.paper import Header, Kind, line, text_of
from daibiao.text.documents.text_to_paper import paper_from_text

TEXT = "全年召开主席团会议4次。"
SIGNED = ("青山镇人大主席团", "2024年12月20日")
HEAD = ("青山镇人大主席团文件", "青人〔2024〕12号")


@pytest.mark.slow
@pytest.mark.parametrize("as_text", [False, True])
@pytest.mark.parametrize(
    ("lines", "kinds"),
    [
        ((*HEAD, "青山镇人大主席团", "2024年工作总结"), "mark number title title"),
        (("青人〔2024〕12号　签发人：张三", TITLE), "number title"),
        (("青山镇人民政府", HEAD[1], "签发人：张三", TITLE), "mark number number title"),
        (("镇十九届人大三次\n会议材料之六", TITLE, "（书面）"), "corner corner title subtitle"),
        (("内部资料　注意保存", HEAD[0], TITLE), "corner mark title"),
        (("附件2", TITLE), "corner title"),
        (("青山镇人民政府\n关于代表建议\n办理情况的报告",), "title title title"),
        (("青山镇人大主席团", "关于开展代表工作", "情况的报告"), "title title title"),
        ((TITLE, HEAD[1]), "title subtitle"),
        ((TITLE, "才让东智", "2025年2月26日", "各位代表："), "title subtitle subtitle addressee"),
        (("镇十九届人大三次会议材料",), "title"),
        (("青山镇人大工作情况", "2024年工作总结"), "title heading1"),
        (("青山镇人大掠影", "郭竹", "2024年工作回顾"), "title body heading1"),
        ((TITLE, "建议办理情况的说明"), "title body"),
    ],
)
def test_title_is_found_below_the_letterhead(
    lines: tuple[str, ...], kinds: str, *, as_text: bool
) -> None:
    source = "\n".join((*lines, TEXT)) if as_text else document_of(*lines, TEXT)
    assert [p.kind for p in drafted(source).paragraphs] == [*kinds.split(), "body"]


def test_red_letterhead_is_set_and_its_number_is_asked_for() -> None:
    draft = drafted(document_of(*HEAD, TITLE, TEXT))
    paper = paper_of(draft)
    assert paper.title_text == draft.title == "青山镇2025年人大工作总结"
    assert paper.open_blanks() == ["【待核】"]
    mark = in_word(paper).paragraphs[0].runs[0]
    assert (mark.text, str(mark.font.color.rgb)) == (HEAD[0], "E60012")
    assert paper_of(draft, dress=ReportLetterhead()).header == paper.header
    assert paper_of(draft, dress=ReportLetterhead(mark="镇人大文件")).header == Header("镇人大文件")


def test_last_years_numbers_in_the_corner_are_asked_for() -> None:
    paper = renewed(document_of("镇十九届人大三次\n会议材料之六", TITLE, TEXT))
    assert [*map(text_of, paper.corner)] == ["镇十九届人大三次【待核】", "会议材料之六【待核】"]


@pytest.mark.slow
def test_an_attachment_begins_a_page_behind_the_signature() -> None:
    document = document_of(TITLE, TEXT, "附件：1.统计表\n2.名单", *SIGNED, "附件1", "统计表")
    add_table(document, "村|组\n上滩|一组")
    for words in ("附件2：填表说明", "按村填写。"):
        document.add_paragraph(words)
    paper = renewed(document)
    assert (text_of(paper.issuer), len(paper.attachments)) == (SIGNED[0], 2)
    assert text_of(paper.issued_on) == "2025年12月20日【待核】"
    assert [annex.title_text for annex in paper.annexes] == ["统计表", "填表说明"]
    assert paper.annexes[0].blocks[0].kind is Kind.TABLE
    made = in_word(paper).paragraphs
    assert [p.text for p in made if p.paragraph_format.page_break_before] == ["附件1", "附件2"]
    assert [p.text for p in made if p.style and p.style.name == "Title"][1] == "统计表"
    pages = ["".join(page.split()) for page in paper_text(paper).split("\f")]
    assert (pages[1][:6], pages[2][:7]) == ("附件1统计表", "附件2填表说明")
    assert html.write(paper).count('<section class="annex">') == 2


def test_distribution_table_becomes_the_imprint() -> None:
    document = document_of(TITLE, TEXT, *SIGNED)
    add_table(document, "抄送：县人大常委会。|\n青山镇人大办公室|2024年12月21日印发", (0, 0, 0, 1))
    paper = renewed(document)
    assert (text_of(paper.issuer), len(paper.blocks)) == (SIGNED[0], 1)
    assert paper.imprint
    assert paper.imprint.rows == (line("抄送：县人大常委会。"),)
    assert paper.imprint.printed_by == "青山镇人大办公室"
    assert txt.write(paper).endswith("青山镇人大办公室　2025年12月21日【待核】印发\n")


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("{0}\n（联系人：郭竹）", "issuer issued_on postscript"),
        ("{0}\n附件：1.甲表\n2.乙表", "issuer issued_on attachment attachment"),
        ("附件：\n甲表\n{0}", "attachment attachment issuer issued_on"),
        ("附件1：甲表\n附件2：乙表\n{0}", "body body issuer issued_on"),
        ("{0}\n附件\n甲表\n甲\t乙", "issuer issued_on annex annex_title row"),
        ("{0}\n办理情况表\n甲\t乙", "issuer issued_on annex_title row"),
        ("附件\n名单\n张三。\n{0}", "annex annex_title body issuer issued_on"),
        (
            "{0}\n抄送：镇党委。\n镇人大办公室\n2024年1月9日印发",
            "issuer issued_on" + " imprint" * 3,
        ),
        ("这份通知已于2024年1月9日印发", "body"),
        ("文件\t时间\n通知\t2024年1月9日印发", "row row"),
        ("附件另发。\n特此报告。", "body body"),
    ],
)
def test_lines_after_the_body_are_classified(text: str, kinds: str) -> None:
    lines = [TITLE, TEXT, *text.format("\n".join(SIGNED)).split("\n")]
    assert classify_lines(lines)[2:] == kinds.split()


def test_a_plain_text_with_every_part_is_written_as_it_was() -> None:
    lines = ("会议材料之六", *HEAD, TITLE, TEXT, "附件：甲表", *SIGNED, "（此件公开）", "附件")
    foot = ("甲表", "村\t组\t", "\t一组\t二组", "抄送：镇党委。", "镇人大办公室　2024年1月9日印发")
    text = "".join(f"{words}\n" for words in (*lines, *foot))
    assert txt.write(paper_from_text(text)) == text.replace("\t\n", "\n")
