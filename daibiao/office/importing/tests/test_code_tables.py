"""Codes and letters that a workbook explains itself are read as what they mean."""

from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.layouts.legends.code_tables import EXPLAINED
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.informal_sheets import read_sheet
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.importing.tests.small_tables import field_values
from daibiao.office.parsing.codes import CodeTables
from daibiao.office.parsing.lines import ImportLine, ImportPage
from daibiao.office.parsing.values import as_text

CODES: list[list[Any]] = [
    ["代表码", "姓名", "村码", "村"],
    ["D01", "李椿", "01", "松坪村"],
    ["D02", "许蒿", "02", "槐崖村"],
    ["D03", "李椿", "03", "上滩村"],
    ["D04", "杜松", "04", "下滩村"],
]


def together(**sheets: list[list[Any]]) -> list[tuple[ImportPage, list[ImportLine]]]:
    """The pages of a workbook with these sheets, which knows no codes before."""
    workbook = Workbook([Sheet(name, rows) for name, rows in sheets.items()], "xlsx")
    return [
        (page, list(page.lines)) for page in pages(workbook, replace(CONTEXT, codes=CodeTables()))
    ]


def test_a_sheet_of_codes_explains_those_of_the_other_sheets() -> None:
    (explained, _), (_, lines) = together(
        编码=CODES,
        意见=[
            ["群众意见登记"],
            ["反映时间", "反映人", "村码", "反映内容", "接待代表"],
            ["3月5日", "王一", "01", "路灯不亮", "D02"],
            ["3月6日", "王二", "03", "水管破裂", "D04"],
        ],
    )
    assert (explained.register, explained.why) == (None, EXPLAINED)
    assert field_values(lines, "village") == ["松坪村", "上滩村"]
    assert [as_text(name) for name in field_values(lines, "deputy")] == ["许蒿", "杜松"]


def test_the_code_of_a_namesake_says_from_which_village() -> None:
    _, (_, lines) = together(
        编码=CODES,
        补贴=[
            ["误工补贴发放表"],
            ["发放时间", "事由", "领款代表", "金额（元）"],
            ["3月5日", "视察", "D03", 100],
            ["3月5日", "视察", "D04", 100],
        ],
    )
    assert [as_text(name) for name in field_values(lines, "deputy")] == ["李椿（上滩村）", "杜松"]


def test_a_line_below_a_table_explains_the_codes_of_a_column() -> None:
    ((_, lines),) = together(
        名册=[
            ["代表名册"],
            ["姓名", "性别码", "所在村"],
            ["李椿", "1", "松坪村"],
            ["许蒿", 2, "槐崖村"],
            ["性别码：1男，2女"],
        ]
    )
    assert field_values(lines, "person__sex") == ["male", "female"]


def test_a_heading_explains_the_letters_of_its_own_column() -> None:
    lines = read_sheet(
        ["矛盾纠纷排查登记"],
        ["排查时间", "当事人", "纠纷内容", "调处结果（①签订协议书②口头协议）"],
        ["3月5日", "王一、王二", "地界", "①"],
        ["3月6日", "王三、王四", "水渠", "②"],
        ["3月7日", "王五、王六", "果树", "②"],
    )["G22"]
    assert field_values(lines, "outcome") == ["written", "oral", "oral"]


def test_a_line_above_a_table_explains_its_letters() -> None:
    lines = read_sheet(
        ["代表联系选民登记"],
        ["联系形式：A上门走访；B电话联系；C座谈会"],
        ["走访时间", "代表姓名", "户主", "联系形式"],
        ["3月5日", "李椿", "王一", "A"],
        ["3月6日", "许蒿", "王二", "B"],
        ["3月7日", "马杏", "王三", "C"],
    )["G23"]
    assert field_values(lines, "form") == ["home", "phone", "forum"]
