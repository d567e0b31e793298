"""In a table from Word every value stays in its column, and merged cells stay merged."""

import json

import pytest
from docx.document import Document
from docx.shared import Mm, Twips

from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.drafts.signed_text import as_stored, from_stored
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.drafts.typed_text import from_page
from daibiao.papers.reports.export.masking import mask_draft
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.tests.table_text import paper_text
from daibiao.papers.reports.tests.word_files import (
    TITLE,
    add_table,
    document_of,
    drafted,
    in_word,
    read,
    renewed,
)
from daibiao.text.documents import html
from daibiao.text.documents.paper import Paper
from daibiao.text.documents.table_grid import grid_of
from daibiao.text.documents.word_xml import val
from tests.support.editor_json import sent_draft, sent_lines


def with_two_heads(rows: int = 1) -> Document:
    document = document_of(TITLE)
    text = "类别|名称|办理结果||备注\n||甲类|乙类|\n" + "交通|修路|5|2|无\n" * rows + "合计||5|2|无"
    total = rows + 2
    merges = ((0, 0, 1, 0), (0, 1, 1, 1), (0, 2, 0, 3), (0, 4, 1, 4), (total, 0, total, 1))
    add_table(document, text, *merges)
    return document


def cells_of(paper: Paper) -> list[str]:
    """As Word has them: a merged cell in each place that it covers."""
    (table,) = in_word(paper).tables
    return ["|".join(MARKS.sub("", cell.text) for cell in row.cells) for row in table.rows]


def test_merged_cells_come_out_merged() -> None:
    paper = renewed(with_two_heads())
    assert cells_of(paper) == [
        "类别|名称|办理结果|办理结果|备注",
        "类别|名称|甲类|乙类|备注",
        "交通|修路|5|2|无",
        "合计|合计|5|2|无",
    ]
    assert '<td colspan="2">合计</td>' in html.write(paper)


@pytest.mark.slow
def test_both_rows_of_a_heading_stand_on_every_page() -> None:
    paper = renewed(with_two_heads(40))
    assert len(in_word(paper).element.xpath("//w:tblHeader")) == 2
    pages = paper_text(paper).split("\f")[:-1]
    assert len(pages) > 1
    assert all("办理结果" in page and "乙类" in page for page in pages)


@pytest.mark.slow
def test_merges_are_kept_by_a_template_a_stored_draft_and_the_page() -> None:
    past, draft = read(with_two_heads()), drafted(with_two_heads())
    assert load_document(json.loads(json.dumps(dump_document(past.document)))) == past.document
    assert from_stored(json.loads(json.dumps(as_stored(draft)))) == draft
    assert from_page(sent_draft(draft)).draft == draft


def test_the_copy_for_publication_keeps_its_merges() -> None:
    assert cells_of(paper_of(mask_draft(drafted(with_two_heads()), ())))[-1].startswith(
        "合计|合计|"
    )


def test_words_typed_into_a_merged_place_are_not_lost() -> None:
    sent = [["row", "甲\t乙\t丙"], ["row", "合计\t【并左#】新\t【并左#】"]]
    assert cells_of(paper_of(from_page(sent_lines(sent)).draft)) == ["甲|乙|丙", "合计|新|新"]


def test_a_row_of_one_cell_and_a_block_of_four_stay_in_the_table() -> None:
    document = document_of(TITLE)
    text = "甲|乙|丙\n一、会议||\n子||丑\n||寅\n卯||\n||辰"
    add_table(document, text, (1, 0, 1, 2), (2, 0, 3, 1))
    assert cells_of(renewed(document))[1:] == [
        "一、会议|一、会议|一、会议", "子|子|丑", "子|子|寅", "卯||", "||辰",
    ]  # fmt: skip


def test_a_tab_in_a_cell_and_a_row_that_begins_late_move_nothing() -> None:
    document = document_of(TITLE)
    row = add_table(document, "甲|乙|丙\n子\t丑|寅|卯\n|辰|巳").rows[2]._tr
    row.remove(row.tc_lst[0])
    row.get_or_add_trPr().append(val("gridBefore", 1))
    assert cells_of(renewed(document)) == ["甲|乙|丙", "子 丑|寅|卯", "|辰|巳"]


def test_slightly_misaligned_borders_add_no_column() -> None:
    document = document_of(TITLE)
    table = add_table(document, "甲||乙\n子|丑|", (0, 0, 0, 1), (1, 1, 1, 2))
    table.columns[1].width = Twips(15)
    assert read(document).text.endswith("甲\t乙\n子\t丑\n")


@pytest.mark.slow
def test_a_table_without_a_heading_repeats_nothing() -> None:
    document = document_of(TITLE)
    add_table(document, "交通|修路|5\n|修桥|2\n水利|修渠|3", (0, 0, 1, 0))
    paper = renewed(document)
    assert grid_of(paper.blocks[0]).heads == 0
    assert "修桥" in paper_text(paper)


@pytest.mark.slow
def test_columns_are_as_wide_as_their_words_need() -> None:
    document = document_of(TITLE)
    add_table(
        document,
        "序号|编号|领衔代表|建议内容|承办单位|答复时间|办理结果|代表意见\n"
        "1|2024001|石芋生|关于硬化杏岭村道路的建议|交通站|10.5.10|列入明年的计划|基本满意",
    )
    paper = renewed(document)
    number, code, _, words, *_ = (c.width or 0 for c in in_word(paper).tables[0].columns)
    assert number < Mm(13) < Mm(17) < code < words
    assert "2024001" in paper_text(paper)
