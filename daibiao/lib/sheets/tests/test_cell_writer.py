"""Filling cells of an existing workbook changes nothing else."""

from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import openpyxl
import pytest
from openpyxl.styles import Font, PatternFill
from openpyxl.worksheet.worksheet import Worksheet

from daibiao.lib.sheets import UnreadableFile
from daibiao.lib.sheets.cell_writer import fill_cells


@pytest.fixture
def county_workbook() -> bytes:
    """A table as a county sends it: merged title, colours, a total, a locked sheet."""
    workbook = openpyxl.Workbook()
    page = workbook.active
    assert page is not None
    page.title = "附表1"
    page.merge_cells("A1:C1")
    page["A1"] = "统计表"
    page["A1"].font = Font(name="黑体", size=20)
    page["A3"], page["B3"] = "培训", 999
    page["B3"].fill = PatternFill("solid", fgColor="FFEE00")
    page["B3"].number_format = '0"场次"'
    page["A5"], page["B5"] = "合计", "=SUM(B3:B4)"
    page.row_dimensions[3].height = 40
    page.print_title_rows = "1:2"
    page.protection.sheet = True
    workbook.create_sheet("说明")["A1"] = "照实填"
    buffer = BytesIO()
    workbook.save(buffer)
    return buffer.getvalue()


def page_of(data: bytes) -> Worksheet:
    page = openpyxl.load_workbook(BytesIO(data))["附表1"]
    assert isinstance(page, Worksheet)
    return page


def test_the_numbers_stand_in_their_cells_and_the_look_stays(county_workbook: bytes) -> None:
    page = page_of(
        fill_cells(
            county_workbook, {"附表1": {"B3": 14, "B4": Decimal("2.5"), "D9": 7, "A3": None}}
        )
    )
    assert [page[place].value for place in ("B3", "B4", "D9", "A3")] == [14, 2.5, 7, None]
    assert page["B3"].number_format == '0"场次"'
    assert page["B3"].fill.fgColor.rgb.endswith("FFEE00")
    assert page["A1"].font.size == 20
    assert page.row_dimensions[3].height == 40
    assert page.protection.sheet
    assert [str(span) for span in page.merged_cells.ranges] == ["A1:C1"]


def test_totals_are_recalculated_when_the_workbook_is_opened(county_workbook: bytes) -> None:
    made = fill_cells(county_workbook, {"附表1": {"B3": 14}})
    assert page_of(made)["B5"].value == "=SUM(B3:B4)"
    assert openpyxl.load_workbook(BytesIO(made), data_only=True)["附表1"]["B5"].value == 14
    assert b'fullCalcOnLoad="1"' in ZipFile(BytesIO(made)).read("xl/workbook.xml")


def test_parts_that_hold_no_cells_are_byte_for_byte_the_same(county_workbook: bytes) -> None:
    before, after = (
        ZipFile(BytesIO(data)) for data in (county_workbook, fill_cells(county_workbook, {}))
    )
    for name in before.namelist():
        if "theme" in name or "styles" in name or "sharedStrings" in name:
            assert after.read(name) == before.read(name)


@pytest.mark.parametrize("data", [b"", b"PK\x03\x04nothing", b"no workbook"])
def test_filling_a_non_workbook_is_refused(data: bytes) -> None:
    with pytest.raises(UnreadableFile, match="另存为"):
        fill_cells(data, {})
