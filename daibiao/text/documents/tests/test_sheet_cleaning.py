"""A cleaned workbook holds nothing that it does not show or need, and shows what it did."""

from collections.abc import Callable
from io import BytesIO

import openpyxl
import pytest

from daibiao.lib.id_numbers import has_id_number, mask_id_numbers
from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.package_parts import PackageParts
from daibiao.text.documents.package_words import mask_package, words_of_package
from daibiao.text.documents.reader_xlsx import read_workbook
from daibiao.text.documents.sheet_cleaning import clean_workbook
from tests.support.county_forms import build_form
from tests.support.file_texts import text_of
from tests.support.marked_files import NAME, UNSHOWN, a_marked_document, a_marked_workbook


def test_what_nothing_shows_or_needs_goes_and_the_rest_is_named() -> None:
    given = a_marked_workbook()
    cleaned = clean_workbook(given)
    assert [word for word in UNSHOWN if word in text_of(given)] == [*UNSHOWN]
    assert [word for word in UNSHOWN if word in text_of(cleaned.package)] == []
    assert set(cleaned.kept) == {"统计表", "选项"}
    assert len(cleaned.removed) == 5
    book = openpyxl.load_workbook(BytesIO(cleaned.package))
    assert (book.sheetnames, book.active.title) == (["统计表", "选项"], "统计表")
    assert [cell.value for cell in book["选项"]["A"]] == ["选项甲", "选项乙", None]
    assert [book.active[place].value for place in ("B6", "A7", "A8")] == [7, "=B6*2", 5]
    assert book.active.print_area == "'统计表'!$A$1:$B$8"
    assert clean_workbook(cleaned.package).package is cleaned.package


def test_a_plain_form_reads_as_before() -> None:
    given = build_form("统计表\n项目|数量\n意见|\n合计|=B3", "xlsx")
    assert read_workbook(clean_workbook(given).package).text == read_workbook(given).text


@pytest.mark.parametrize(
    ("formula", "kept"),
    [
        ("=1+1", ""),
        ("=SUM(B2:B9)", ""),
        ("='暗 表'!A2", "乙"),
        ("=COUNTA('暗 表'!A:A)", "甲乙"),
        ("=COUNTA('暗 表'!$2:$2)", "乙丁"),
        ("='暗 表'!B1", "甲"),  # through the hidden formula
        ('=INDIRECT("x")', "甲乙丁"),
    ],
)
def test_a_hidden_cell_stays_only_if_a_shown_one_depends_on_it(formula: str, kept: str) -> None:
    book, file = openpyxl.Workbook(), BytesIO()
    book.active["A1"] = formula
    hidden = book.create_sheet("暗 表")
    hidden.sheet_state = "veryHidden"
    for row in (["甲", "=A1"], ["乙", "丁"]):
        hidden.append(row)
    book.save(file)
    words = text_of(clean_workbook(file.getvalue()).package)
    assert "".join(word for word in "甲乙丁" if word in words) == kept


def test_a_merged_cell_that_begins_in_a_hidden_row_stays() -> None:
    book, file = openpyxl.Workbook(), BytesIO()
    book.active.append(["看得见", "看不见"])
    book.active.merge_cells("A1:A2")
    book.active.row_dimensions[1].hidden = True
    book.save(file)
    words = text_of(clean_workbook(file.getvalue()).package)
    assert ("看得见" in words, "看不见" in words) == (True, False)


@pytest.mark.parametrize("build", [a_marked_workbook, a_marked_document])
def test_a_mask_reaches_footers_and_text_boxes(build: Callable[[str], bytes]) -> None:
    given = build(f"联系人：{NAME}")
    assert NAME in (words_of_package(given) or "")
    masked = text_of(mask_package(given, lambda text: text.replace(NAME, "窦某某")))
    assert (NAME in masked, "窦某某" in masked) == (False, True)


@pytest.mark.parametrize(
    "footer",
    [
        "&KFF0000{0}{1}",
        "&K01+049{0}{1}",
        "&9{0}{1}",
        "&10{0}{1}",
        "&9 {0}{1}",
        '&"宋体,常规"&10&B{0}{1}&B第&P页',
        "{0}&B{1}",
        "{0}{1}&B{0}{1}",
    ],
)
def test_a_mask_reaches_a_number_beside_a_format_code(footer: str) -> None:
    book, file = openpyxl.Workbook(), BytesIO()
    book.active.oddFooter.right.text = footer.format("53010219", "7503081222")
    book.save(file)
    assert has_id_number(words_of_package(file.getvalue()) or "")
    sheet = PackageParts(mask_package(file.getvalue(), mask_id_numbers)).root(
        "xl/worksheets/sheet1.xml"
    )
    assert sheet.findtext(".//{*}oddFooter") == "&R" + footer.format("530*****", "******1222")


def test_a_damaged_file_is_refused() -> None:
    assert words_of_package(b"PK\x03\x04") is None
    with pytest.raises(NotFillable):
        clean_workbook(a_marked_document(""))
