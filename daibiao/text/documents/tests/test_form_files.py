"""A form's file changes only in its blanks and its added rows, in Word and in Excel."""

import io
import re
from datetime import datetime
from zipfile import ZipFile

import docx
import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st
from lxml import etree
from openpyxl.chart import BarChart, Reference
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Border, Side
from openpyxl.utils.datetime import CALENDAR_MAC_1904, CALENDAR_WINDOWS_1900
from openpyxl.worksheet.datavalidation import DataValidation
from openpyxl.worksheet.table import Table
from openpyxl.worksheet.worksheet import Worksheet

from daibiao.lib.sheets.references import copied_formula
from daibiao.text.documents import reader, reader_xlsx
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import ListRows, ReadsOtherwise, Replacement
from daibiao.text.documents.reader import parse_document
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.word_filling import replace_words
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.shared_samples import SAMPLES

WRITERS = {"docx": replace_words, "xlsx": fill_workbook}
_WORDS = st.sampled_from(
    ["王建国", "=1+1", "+86", "007", "<b>&", "12", "3.5", "1968.10", "@某", ""]
)


def text_of(content: bytes) -> str:
    return parse_document(content, with_blanks=True).text


def with_rows(content: bytes, ending: str, rows: list[list[str]]) -> bytes:
    return WRITERS[ending](content, [], [ListRows(text_of(content).index("__"), rows)])


def sheet_of(content: bytes, *, data_only: bool = False) -> Worksheet:
    return openpyxl.load_workbook(io.BytesIO(content), data_only=data_only).worksheets[0]


def saved(sheet: Worksheet) -> bytes:
    file = io.BytesIO()
    sheet.parent.save(file)
    return file.getvalue()


def without_rows(content: bytes, ending: str, first: int, count: int) -> dict[str, bytes]:
    """Return the parts of a file without these rows, and without what numbers rows."""
    with ZipFile(io.BytesIO(content)) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    main = "word/document.xml" if ending == "docx" else "xl/worksheets/sheet1.xml"
    root = etree.fromstring(parts[main])
    for row in [*root.iter("{*}tr", "{*}row")][first : first + count]:
        row.getparent().remove(row)
    parts[main] = re.sub(rb' (?:r|ref|spans)="[^"]*"', b"", etree.tostring(root, method="c14n"))
    if styles := parts.get("xl/styles.xml"):  # read for the fonts' sizes, and so written anew
        parts["xl/styles.xml"] = etree.tostring(etree.fromstring(styles), method="c14n")
    renewed = ("docProps/", "xl/workbook.xml", "xl/_rels/", "[Content_Types]")
    return {name: part for name, part in parts.items() if not name.startswith(renewed)}


@pytest.mark.slow
@pytest.mark.parametrize("ending", ENDINGS)
@given(
    spare=st.integers(1, 5),
    is_numbered=st.booleans(),
    rows=st.lists(st.lists(_WORDS, min_size=3, max_size=3), min_size=1, max_size=9),
)
def test_outside_its_list_a_file_is_unchanged(
    ending: str, spare: int, rows: list[list[str]], *, is_numbered: bool
) -> None:
    body = spare_rows(spare, 3, is_numbered=is_numbered)
    form = build_form(f"名册\n序号|姓名|人数\n{body}\n合计|<|9\n注：一式两份。", ending)
    filled, first = with_rows(form, ending, rows), 1 + (ending == "xlsx")
    assert rows_in(filled, ending)[1 : 1 + len(rows)] == rows
    assert (
        rows_in(filled, ending)[1 + len(rows) :]
        == rows_in(form, ending)[1 + min(spare, len(rows)) :]
    )
    after = without_rows(filled, ending, first, max(spare, len(rows)))
    assert after == without_rows(form, ending, first, spare)
    if ending == "xlsx":
        assert all(cell.data_type != "f" for row in sheet_of(filled).iter_rows() for cell in row)


@pytest.mark.slow
@pytest.mark.parametrize("ending", ENDINGS)
@given(words=st.lists(_WORDS.filter(bool), min_size=3, max_size=3))
def test_outside_its_blanks_a_file_is_unchanged(ending: str, words: list[str]) -> None:
    form = build_form("登记表\n姓名||性别|\n特长||籍贯|本地\n注：一式两份。", ending)
    blanks = re.finditer("__", text_of(form))
    changes = [Replacement(*one.span(), new) for one, new in zip(blanks, words, strict=True)]
    filled, first = WRITERS[ending](form, changes), int(ending == "xlsx")
    expected = [["姓名", words[0], "性别", words[1]], ["特长", words[2], "籍贯", "本地"]]
    assert rows_in(filled, ending) == expected
    assert without_rows(filled, ending, first, 2) == without_rows(form, ending, first, 2)


@pytest.mark.parametrize("spare", [1, 2, 4])
def test_sums_merged_cells_rules_and_the_print_area_follow(spare: int) -> None:
    last = 2 + spare
    body = "\n".join(f"|<||=C{row}/C${last + 1}" for row in range(3, last + 1))
    sheet = sheet_of(
        build_form(f"名册\n姓名|<|人数|占比\n{body}\n合计|<|=SUM(C3:C{last})|\n填表人：", "xlsx")
    )
    sheet.parent.create_sheet("汇总")["A1"] = f"=Sheet!C{last + 1}"
    sheet.conditional_formatting.add(f"C3:C{last}", CellIsRule("lessThan", ["0"]))
    sheet.add_data_validation(DataValidation(type="whole", sqref=f"C3:C{last}"))
    filled = with_rows(saved(sheet), "xlsx", [[f"第{n}人", "", str(n), ""] for n in range(1, 7)])
    sheet = sheet_of(filled)
    assert [sheet[f"D{row}"].value for row in range(3, 9)] == [f"=C{n}/C$9" for n in range(3, 9)]
    assert (sheet["C9"].value, sheet["A10"].value) == ("=SUM(C3:C8)", "填表人：")
    merged = {"A1:D1", "A10:D10", *(f"A{row}:B{row}" for row in range(2, 10))}
    assert {*map(str, sheet.merged_cells.ranges)} == merged
    assert sheet.print_area == "'Sheet'!$A$1:$D$10"
    assert [str(rule.sqref) for rule in sheet.conditional_formatting] == ["C3:C8"]
    assert str(sheet.data_validations.dataValidation[0].sqref) == "C3:C8"
    assert sheet.parent["汇总"]["A1"].value == "=Sheet!C9"
    assert sheet["C8"].border.left.style == "thin"
    assert sheet_of(filled, data_only=True)["C9"].value == 21


@pytest.mark.parametrize("ending", ENDINGS)
@pytest.mark.parametrize("spare", [1, 3])
def test_a_record_takes_a_band_of_merged_rows(ending: str, spare: int) -> None:
    form = build_form("名册\n姓名|人数\n" + "|\n^|^\n" * spare + "合计|", ending)
    rows = [[f"第{number}人", str(number)] for number in range(1, 6)]
    lines = text_of(with_rows(form, ending, rows)).split("\n")
    assert [line.split("\t") for line in lines if line.strip()][2:-1] == rows


@pytest.mark.parametrize(
    ("total", "covering"),
    [
        ("=B3+B4+B5", "=SUM(B3:B7)"),
        ("=SUM(B3)", "=SUM(B3:B7)"),
        ("=B5", "=SUM(B3:B7)"),
        ("=SUM($B$3:$B$5)", "=SUM($B$3:$B$7)"),
        ("=B3+B4+10", "=B3+B4+10"),
        ("=A3+A4", "=A3+A4"),
        ("=MAX(B3:B5)", "=MAX(B3:B7)"),
    ],
)
def test_a_plain_total_covers_the_whole_list(total: str, covering: str) -> None:
    form = build_form(f"名册\n姓名|人数\n{spare_rows(3, 2)}\n合计|{total}", "xlsx")
    assert sheet_of(with_rows(form, "xlsx", [["甲", "2"]] * 5))["B8"].value == covering


@pytest.mark.parametrize("epoch", [CALENDAR_WINDOWS_1900, CALENDAR_MAC_1904])
@pytest.mark.parametrize("code", ["yyyy-mm-dd", 'm"月"d"日"', "mm-dd-yy"])
def test_a_day_is_stored_as_a_date_in_a_cell_for_dates(epoch: datetime, code: str) -> None:
    sheet = sheet_of(build_form(f"登记表\n日期|内容\n{spare_rows(1, 2)}", "xlsx"))
    sheet.parent.epoch, sheet["A3"].number_format = epoch, code
    rows = [["2026年3月4日", "2026年3月4日"], ["2026年6月中旬", "甲"], ["12", "乙"]]
    filled = sheet_of(with_rows(saved(sheet), "xlsx", rows))
    day = datetime(2026, 3, 4)  # noqa: DTZ001 - a sheet has no time zone
    assert [cell.value for cell in filled["A"][2:]] == [day, "2026年6月中旬", "12"]
    assert filled["B3"].value == "2026年3月4日"


def test_a_chart_and_a_tables_headings_follow() -> None:
    sheet = sheet_of(build_form(f"名册\n姓名|2025年件数\n{spare_rows(2, 2)}", "xlsx"))
    sheet.add_table(Table(displayName="roster", ref="A2:B4"))
    chart = BarChart()
    chart.add_data(Reference(sheet, min_col=2, min_row=3, max_row=4))
    sheet.add_chart(chart, "E2")
    text = text_of(form := saved(sheet))
    year, rows = text.index("2025"), ListRows(text.index("__"), [["甲", "2"]] * 5)
    filled = fill_workbook(form, [Replacement(year, year + 4, "2026")], [rows])
    table = sheet_of(filled).tables["roster"]
    assert (table.ref, table.column_names) == ("A2:B7", ["姓名", "2026年件数"])
    assert b"$B$3:$B$7" in ZipFile(io.BytesIO(filled)).read("xl/charts/chart1.xml")


def test_a_copied_shape_gets_an_id_of_its_own() -> None:
    form = (SAMPLES / "county-forms/drawn-boxes.docx").read_bytes()
    filled = with_rows(form, "docx", [[str(number), "", "培训"] for number in range(1, 7)])
    shapes = docx.Document(io.BytesIO(filled)).element.iter("{*}docPr")
    assert len({shape.get("id") for shape in shapes}) == 6


@pytest.mark.parametrize("words", ["甲" * 40_000, "乙"], ids=["too long", "covered"])
def test_a_cell_that_the_sheet_would_not_show_is_refused_by_name(words: str) -> None:
    form = build_form("名册\n姓名|特长|籍贯\n|<|\n||", "xlsx")
    rows = [["丙", "", words] if len(words) > 1 else ["丙", words, ""]]
    with pytest.raises(ReadsOtherwise, match=r"“Sheet”的[BC]3格"):
        with_rows(form, "xlsx", rows)


def test_a_form_just_within_the_limit_of_cells_is_read(monkeypatch: pytest.MonkeyPatch) -> None:
    form = build_form(f"名册\n甲|乙|丙|丁\n{spare_rows(9, 4, is_numbered=True)}", "xlsx")
    monkeypatch.setattr(reader, "MAX_TEXT_CHARS", 100)
    assert text_of(form).count("__") == 27


def test_a_formula_shows_no_stale_result_and_the_file_has_the_new_one() -> None:
    rows = "甲|\n乙|\n合计|=SUM(B3:B4)\n占比|=B4/B5\n其他|=IF(B3>0,1,0)"
    form = build_form(f"统计表\n项目|数量\n{rows}", "xlsx")
    assert text_of(form).endswith("甲\t__\n乙\t__\n合计\t\n占比\t\n其他\t\n")
    blanks = zip(re.finditer("__", text_of(form)), ("18", "6"), strict=True)
    filled = fill_workbook(form, [Replacement(*one.span(), new) for one, new in blanks])
    assert [cell.value for cell in sheet_of(filled, data_only=True)["B"][4:]] == [24, 0.25, None]


@pytest.mark.parametrize(
    ("formula", "copied"),
    [
        ("A1+$B$2+C$3+$D4", "B3+$B$2+D$3+$D6"),
        ('LOG10(A1)&"A1"', 'LOG10(B3)&"A1"'),
        ("SUM('表 1'!A1:A2,表2!B1)", "SUM('表 1'!B3:B4,表2!C3)"),
    ],
)
def test_a_formula_is_copied_as_a_spreadsheet_does(formula: str, copied: str) -> None:
    assert copied_formula(formula, 2, 1) == copied


def test_a_table_inside_a_cell_keeps_its_rows() -> None:
    document, file = docx.Document(), io.BytesIO()
    outer = document.add_table(1, 2)
    outer.cell(0, 0).text = "主要数据"
    inner = outer.cell(0, 1).add_table(2, 2)
    for place, words in (((0, 0), "项目"), ((0, 1), "数量"), ((1, 0), "收到代表建议")):
        inner.cell(*place).text = words
    document.save(file)
    text = text_of(file.getvalue())
    assert "\n项目\t数量\n收到代表建议\t__\n" in text
    at = text.index("__")
    assert "收到代表建议\t24" in text_of(
        replace_words(file.getvalue(), [Replacement(at, at + 2, "24")])
    )


@pytest.mark.slow
def test_empty_cells_with_a_style_are_no_part_of_the_form() -> None:
    sheet = sheet_of(build_form("统计表\n项目|数量\n收到代表建议|", "xlsx"))
    for row in sheet["A4:AW313"]:
        for cell in row:
            cell.border = Border(left=Side(style="thin"))
    assert text_of(saved(sheet)).rstrip() == "统计表\n项目\t数量\n收到代表建议\t__"


@pytest.mark.parametrize("place", ["A2001", "CW1"])
def test_a_sheet_beyond_the_limits_is_refused_by_name(place: str) -> None:
    sheet = sheet_of(build_form("统计表\n项目|数量\n甲|", "xlsx"))
    sheet[place] = "远"
    with pytest.raises(UnreadableDocument, match="“Sheet”超过2000行或100列"):
        text_of(saved(sheet))


def test_a_form_with_too_many_cells_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reader_xlsx, "MAX_CELLS", 4)
    with pytest.raises(UnreadableDocument, match="超过4格"):
        text_of(build_form("统计表\n项目|数量\n甲|", "xlsx"))
