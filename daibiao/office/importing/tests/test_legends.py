"""Legend sheets and repeated forms."""

from typing import Any

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.lines import ImportLine, ImportPage

LEGEND = [
    ["群众说的事怎么看", "", ""],
    ["从哪里听来", "", ""],
    ["", "日", "接待日上说的"],
    ["", "门", "代表上门走访听的"],
    ["怎么处置", "", ""],
    ["", "甲", "当场就答复清楚了"],
    ["", "乙", "交镇上站所办"],
    ["办到哪一步", "", ""],
    ["", "成", "办好了"],
    ["", "释", "办不到，把道理讲明白，了结"],
]
HEADS = ["序", "日期", "谁说的", "说的什么", "从哪里听来", "怎么处置", "办到哪一步", "办完的日子"]
ROWS = [
    [1, "1月6日", "周光军", "路太窄", "门", "乙", "成", "2月20日"],
    [2, "1月11日", "唐冬兰", "没水吃", "日", "乙", "释", "2月22日"],
    [3, "1月12日", "周玉", "没有路灯", "日", "甲", "", ""],
]


def read(*sheets: Sheet) -> list[tuple[ImportPage, list[ImportLine]]]:
    return [(page, list(page.lines)) for page in pages(Workbook([*sheets], "xlsx"), CONTEXT)]


def values(lines: list[ImportLine], name: str) -> list[Any]:
    return [line.values.get(name) for line in lines]


def test_symbols_are_read_by_their_legend() -> None:
    (first, _), (page, lines) = read(Sheet("先看这里", LEGEND), Sheet("群众意见", [HEADS, *ROWS]))
    assert (first.register, page.register) == (None, "G13")
    assert values(lines, "channel") == ["visit", "reception", "reception"]
    assert values(lines, "route") == ["township", "township", "on_spot"]
    assert values(lines, "result")[:2] == ["closed", "cannot"]


def test_colours_are_read_by_a_legend_sheet() -> None:
    key = [["群众意见：看序号格的颜色"], ["", "办好了"], ["", "办不了，已经讲清楚"], ["", "还在办"]]
    shown = {(1, 0): "绿", (2, 0): "蓝", (3, 0): "黄"}
    heads = ["序", "日期", "谁说的", "说什么", "去向"]
    rows = [[n, f"1月{n}日", "周光军", f"{n}组路太窄", "镇上"] for n in range(1, 5)]
    colours = {(2, 0): "绿", (3, 0): "蓝", (4, 0): "黄", (5, 0): "绿"}
    _, (page, lines) = read(
        Sheet("先看这里", key, colours=shown),
        Sheet("溪口村", [["群众意见"], heads, *rows], colours=colours),
    )
    assert page.register == "G13"
    assert values(lines, "result") == ["closed", "cannot", "open", "closed"]


def paper(number: int, seen_on: str = "", answer: str = "") -> Sheet:
    rows = [
        ["代表建议办理单", "", "", ""],
        ["编号", number, "提出日期", f"1月{number}日"],
        ["领衔代表", f"王{'甲乙丙丁'[number - 1]}", "所在村", "溪口村"],
        ["题目", f"关于修{number}号路的建议", "", ""],
        ["承办单位", "镇水利站", "交办日期", f"2月{number}日"],
        ["应答复日期", f"4月{number}日", "同代表见面日期", seen_on],
        ["书面答复日期", answer, "经办人", "周文生"],
    ]
    return Sheet(f"{number:02}", rows)


@pytest.mark.slow
def test_text_shared_by_all_copies_of_a_form_is_a_label() -> None:
    copies = [paper(1, "3月1日", "3月5日"), paper(2), paper(3, "3月3日"), paper(4, "", "3月9日")]
    pages_read = read(*copies)
    assert {page.register for page, _ in pages_read} == {"G12"}
    lines = [line for _, lines in pages_read for line in lines]
    assert [day and day.day for day in values(lines, "replied_on")] == [5, None, None, 9]
    assert [day and day.day for day in values(lines, "consulted_on")] == [1, None, 3, None]


def test_measures_with_a_tick_behind_each() -> None:
    ((page, lines),) = read(
        Sheet(
            "帮扶计划",
            [
                ["帮扶计划（措施后面√是做了，×是没做）", "", ""],
                ["户主", "措施", "哪天同意"],
                ["李宏业", "当护林员√ 养鸡50只√ 送桑苗×", "2月4日"],
                ["莫庭芳", "送桑苗× 卖沃柑×", "2月18日"],
            ],
        )
    )
    assert page.register == "G25"
    assert [len(measures) for measures in values(lines, "measures")] == [3, 2]
    assert values(lines, "measures_done") == [2, 0]
