"""Words defined in notes, empty corner headings, and days under month columns."""

import datetime as dt

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.layouts.legends.glossaries import expand_glossaries, parse_glossary
from daibiao.office.importing.layouts.legends.short_forms import fill_corner_heading
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.informal_sheets import CONTEXT, read_sheet
from daibiao.office.parsing.lines import ImportLine

RESULTS = "“结果”：成，办成了；释，办不了，讲清楚了；空着的还在办。“满意”：好，满意；中，基本满意。"


def read_sheet_lines(name: str, *rows: list[object]) -> dict[str, list[ImportLine]]:
    width = max(map(len, rows))
    filled = [[*row, *[""] * (width - len(row))] for row in rows]
    found = pages(Workbook([Sheet(name, filled)], "xlsx"), CONTEXT)
    return {str(page.register): list(page.lines) for page in found if page.register}


def test_glossary_is_parsed_from_a_note() -> None:
    assert dict(parse_glossary(RESULTS)) == {
        "结果": {"成": "办成了", "释": "办不了，讲清楚了"},
        "满意": {"好": "满意", "中": "基本满意"},
    }
    note = "“交谁办”：当场答了的写“当场”；列入议题的写“列项”。"
    assert dict(parse_glossary(note)) == {"交谁办": {"当场": "当场答了", "列项": "列入议题"}}


def test_a_note_without_a_heading_applies_to_the_column_with_its_words() -> None:
    lines = read_sheet_lines(
        "代表建议",
        ["编号", "提出日期", "领衔代表", "建议内容", "结果分类"],
        [1, "2025.3.1", "迟立军", "修路", "干成"],
        [2, "2025.3.2", "栾春雷", "修桥", "列入打算"],
        ["干成为A类，列入打算为C类", "", "", "", ""],
    )["G12"]
    assert [line.values["result_class"] for line in lines] == ["A", "C"]


def test_words_are_given_their_meaning_in_their_own_column_only() -> None:
    sheet = Sheet("意见簿", [[RESULTS, ""], ["说的什么", "结果"], ["成", "成"], ["路灯", "释"]])
    (written,) = expand_glossaries([sheet])
    assert written.rows[2:] == [["成", "办成了"], ["路灯", "办不了，讲清楚了"]]


def test_an_equipment_matrix_with_an_empty_corner() -> None:
    lines = read_sheet_lines(
        "家什点验",
        ["√　有，能用　　坏　有，不能用　　缺　没有"],
        ["", "镇机关", "东沟村", "西沟村"],
        ["桌椅", "√", "√", "√"],
        ["书柜", "√", "坏", "√"],
        ["电脑", "√", "√", "缺"],
    )["G05"]
    conditions = {
        (line.values["item"], line.values["home"]): line.values["condition"] for line in lines
    }
    assert conditions["书柜", "东沟村"] == "broken"
    assert ("电脑", "西沟村") not in conditions


def test_days_under_months_are_visits() -> None:
    lines = read_sheet_lines(
        "走访月历",
        ["二〇二五年走访月历"],
        ["代表", "村别", "户主", "1月", "2月", "3月", "4月"],
        ["迟立军", "东沟村", "佟玉梅", 15, "", 26, ""],
        ["栾春雷", "东沟村", "徐春生", "3、8", "电21", "", 16],
        ["韩双喜", "西沟村", "栾冬梅", 29, "", "座25", ""],
    )["G23"]
    visits = [(line.values["visited_on"], line.values["form"]) for line in lines]
    assert visits == [
        (dt.date(2025, 1, 15), "home"),
        (dt.date(2025, 3, 26), "home"),
        (dt.date(2025, 1, 3), "home"),
        (dt.date(2025, 1, 8), "home"),
        (dt.date(2025, 2, 21), "phone"),
        (dt.date(2025, 4, 16), "home"),
        (dt.date(2025, 1, 29), "home"),
        (dt.date(2025, 3, 25), "forum"),
    ]


def test_count_in_a_section_line_applies_to_each_row() -> None:
    lines = read_sheet(
        ["站所", "收回", "废票", "有效", "满意", "基本满意", "不满意"],
        ["8月20日，每个站所各发票49张", "", "", "", "", "", ""],
        ["派出所", 49, 1, 48, 42, 3, 3],
        ["水利站", 47, 0, 47, 37, 9, 1],
    )["G19"]
    assert [line.values["issued"] for line in lines] == [49, 49]


def test_the_second_line_of_a_header_has_no_corner() -> None:
    rows = [
        ["设施名称", "镇机关", "", "东沟村", ""],
        ["", "实有", "完好", "实有", "完好"],
        ["桌椅", 6, 6, 5, 5],
        ["书柜", 2, 2, 2, 2],
        ["电脑", 1, 1, 1, 0],
    ]
    assert fill_corner_heading(Sheet("附表", rows)).rows == rows
