"""A paragraph keeps its origin in the file through every edit, and is written back there."""

import json
from dataclasses import replace
from io import BytesIO

import docx
import pytest

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import NOTE, Draft, Paragraph
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.drafts.typed_text import from_page
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.own_file import fill_own_file
from daibiao.papers.reports.tests.test_filled_tables import draft_in, in_both_formats, sketch_of
from daibiao.papers.reports.tests.word_files import add_table, document_of
from daibiao.text.documents.parsed_document import Origin
from tests.support.county_forms import build_form
from tests.support.word_templates import canonical, package, run


def numbered(sketch: str) -> Draft:
    """Return the draft of lines between slashes; a number behind a colon is an origin."""
    lines = (line.partition(":") for line in sketch.split("/"))
    return Draft(
        tuple(
            Paragraph("body", (text,), origin=Origin("document", int(n)) if n else None)
            for text, _, n in lines
        )
    )


def origins(draft: Draft) -> list[int | None]:
    return [one.origin and one.origin.element for one in draft.paragraphs]


@pytest.mark.parametrize(
    ("edited", "expected"),
    [
        ("结尾/开头/全年开会四次", [2, 0, 1]),
        ("开头/全年开会四次/结尾", [0, 1, 2]),
        ("开头:0/结尾:2/全不一样了:1", [0, 2, 1]),
        ("别处贴来的:1/开头:0/全年开会四次:1/结尾:2", [None, 0, 1, 2]),
        ("开头:0/全年开会三次:1/结尾:2/全年开会三次:1", [0, 1, 2, None]),
        ("开头:2/全年开会三次:0/结尾:1", [0, 1, 2]),
        ("开头:0/撤销后回来的:7/又一个:7/全年开会三次:1/结尾:2", [0, 7, None, 1, 2]),
    ],
)
def test_each_origin_stays_on_one_paragraph(edited: str, expected: list[int | None]) -> None:
    stored = Document(numbered("开头:0/全年开会三次:1/结尾:2"))
    sent = from_page(json.dumps(dump_document(Document(numbered(edited)))))
    assert origins(stored.with_text(sent.draft).draft) == expected


def test_an_origin_counts_the_files_own_elements() -> None:
    document, file = document_of("题目", "", "甲\n乙"), BytesIO()
    add_table(document, "村|次数\n东岭村|")
    document.save(file)
    expected = [(0, 0), (2, 0), (2, 2), (3, 0), (5, 0)]
    assert [one.origin for one in draft_in(file.getvalue()).paragraphs] == [
        ("document", *one) for one in expected
    ]
    sheet = draft_in(build_form("题目\n村|次数\n东岭村|", "xlsx"))
    assert [one.origin for one in sheet.paragraphs] == [("sheet1", row, 0) for row in range(3)]


def test_a_paragraph_that_was_moved_and_rewritten_keeps_its_format() -> None:
    def file(*lines: tuple[str, str]) -> bytes:
        return package("".join(f"<w:p>{run(*line)}</w:p>" for line in lines))

    title, last = ("题目", ""), ("请予审议。", "")
    given = file(title, ("开会。", "<w:b/>"), ("视察。", ""), last)
    first, bold, *others = draft_in(given).paragraphs
    draft = Draft((first, *others, replace(bold, pieces=("另外的话",))))
    expected = file(title, ("视察。", ""), last, ("另外的话", "<w:b/>"))
    assert canonical(fill_own_file(given, draft)) == canonical(expected)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        (["全年开会_3_次。", "接待_5_人次。"], ["全年开会_3_次。", "接待_5_人次。"]),
        (
            ["全年开会_3_次。", "另写。", "接待_5_人次。"],
            ["全年开会_3_次。", "另写。", "接待_5_人次。"],
        ),
        (["全年开会_3_次。接待_5_人次。", "另写。"], ["全年开会_3_次。接待_5_人次。", "另写。"]),
    ],
)
def test_both_parts_of_a_split_paragraph_keep_their_underlines(
    typed: list[str], expected: list[str]
) -> None:
    document, file = document_of("题目", ""), BytesIO()
    for index, words in enumerate(["全年开会", "XX", "次。接待", "XX", "人次。"]):
        document.paragraphs[1].add_run(words).underline = bool(index % 2)
    document.save(file)
    title, body = draft_in(file.getvalue()).paragraphs
    first, *others = (text.replace("_", "") for text in typed)
    parts = (replace(body, pieces=(first,)), *(Paragraph("body", (text,)) for text in others))
    filled = docx.Document(BytesIO(fill_own_file(file.getvalue(), Draft((title, *parts)))))
    assert expected == [
        "".join(f"_{one.text}_" if one.underline and one.text else one.text for one in part.runs)
        for part in filled.paragraphs[1:]
    ]


@in_both_formats
@pytest.mark.parametrize("order", [(0, 1, 4, 2, 3), (0, 1, 3, 4, 2), (0, 4, 1, 2, 3)])
def test_moved_rows_stand_where_the_page_shows_them(ending: str, order: tuple[int, ...]) -> None:
    lines = ["统计表", "项目|数量", "视察|2", "调研|3", "培训|4"]
    form = build_form("\n".join(lines), ending)
    draft = Draft(tuple(draft_in(form).paragraphs[index] for index in order))
    assert sketch_of(fill_own_file(form, draft), ending) == [lines[index] for index in order]


@in_both_formats
@pytest.mark.parametrize("has_origins", [True, False])
def test_new_rows_take_the_spare_rows_under_any_header(ending: str, *, has_origins: bool) -> None:
    form = build_form("名册\n序号|姓名|件数\n例|张三|2\n1||\n合计||", ending)
    title, header, _, _, total = draft_in(form).paragraphs
    if has_origins:
        header = replace(header, pieces=("号\t代表\t建议",))
    rows = [Paragraph("row", (f"{number}\t甲\t3",)) for number in (1, 2)]
    paragraphs = (title, header, *rows, replace(total, pieces=("合计\t\t6",)))
    draft = Draft(tuple(one if has_origins else replace(one, origin=None) for one in paragraphs))
    assert sketch_of(fill_own_file(form, draft), ending)[1:] == [
        *(header.text.replace("\t", "|"), "例|张三|2"),
        *("1|甲|3", "2|甲|3", "合计||6"),
    ]


@in_both_formats
def test_new_lines_in_place_of_deleted_ones_leave_no_gap(ending: str) -> None:
    form = build_form("统计表\n项目|数量\n视察|2\n调研|3", ending)
    draft = draft_in(form).spliced(0, 1, [Paragraph("title", ("新题目",))])
    draft = draft.spliced(2, 3, [Paragraph("row", ("培训\t4",))])
    assert sketch_of(fill_own_file(form, draft), ending) == draft.text.replace("\t", "|").split(
        "\n"
    )


def test_a_forged_origin_puts_no_words_into_a_header() -> None:
    document, file = document_of("题目", "全年开会三次。"), BytesIO()
    document.sections[0].header.paragraphs[0].text = "2025年材料"
    document.save(file)
    title, body, margin = draft_in(file.getvalue()).paragraphs
    forged = Paragraph("body", ("另写的一段话。",), origin=margin.origin)
    filled = draft_in(fill_own_file(file.getvalue(), Draft((title, body, forged))))
    assert [(one.kind, one.text) for one in filled.paragraphs[2:]] == [("body", forged.text)]


@pytest.mark.parametrize(
    ("sketch", "row"),
    [
        ("统计表\n项目|次数|人数\n视察||", "视察\t12\t34"),
        ("名册\n序号|姓名|件数\n||\n||", "1\t甲\t34"),
    ],
)
def test_only_the_highlighted_cell_is_yellow(sketch: str, row: str) -> None:
    form = build_form(sketch, "docx")
    read = draft_in(form)
    origin = read.paragraphs[2].origin if "视察" in row else None
    draft = Draft((*read.paragraphs[:2], Paragraph("row", (row,), origin=origin)))
    start = draft.text.index("34")
    (table,) = docx.Document(BytesIO(fill_own_file(form, draft, [(start, start + 2)]))).tables
    runs = (one for cell in table.rows[1].cells for one in cell.paragraphs[0].runs)
    assert [one.text for one in runs if one.font.highlight_color] == ["34"]


def test_a_new_footnote_is_refused() -> None:
    document, file = document_of("题目", "全年开会三次。"), BytesIO()
    document.save(file)
    draft = Draft((*draft_in(file.getvalue()).paragraphs, Paragraph(NOTE, ("另加的注。",))))
    with pytest.raises(CannotCarry, match="脚注"):
        fill_own_file(file.getvalue(), draft)
