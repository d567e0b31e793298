"""Fields read from several columns, or from several parts of a cell."""

import datetime as dt
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.informal_sheets import CONTEXT, read_sheet
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.lines import ImportLine
from tests.support.single_sheets import sheet_pages


def column_of(lines: list[ImportLine], name: str) -> list[Any]:
    return [line.values.get(name) for line in lines]


def test_mutually_exclusive_columns_become_one_field() -> None:
    lines = read_sheet(
        ["哪天", "村", "谁说的", "说了什么", "还没办", "在办", "办好了", "办不了"],
        ["1.5", "东沟村", "李桂英", "路灯不亮", "", "", "1.9换好", ""],
        ["2.6", "西沟村", "王大山", "垃圾没人拉", "", "√", "", ""],
        ["3.7", "西沟村", "赵有田", "要修桥", "", "", "", "县里没有立项"],
        ["4.8", "东沟村", "孙小梅", "水压低", "√", "", "", ""],
    )["G13"]
    assert column_of(lines, "result") == ["closed", "open", "cannot", "open"]
    assert lines[0].values["resulted_on"] == dt.date(2025, 1, 9)
    assert lines[2].values["remark"] == "县里没有立项"


def test_a_number_in_parts_and_its_own_total() -> None:
    lines = read_sheet(
        ["接待日期", "接待地点", "接待代表", "来访选民", "", "收到意见"],
        ["", "", "", "上午", "下午", ""],
        ["2025-01-15", "东沟村联络站", "秦风", 3, 2, 4],
        ["2025-02-15", "西沟村联络站", "秦风", 4, 0, 1],
        ["2025-03-15", "西沟村联络站", "秦风", 1, 1, 2],
        ["合计", "", "", 8, 3, 9],
    )["G14"]
    assert column_of(lines, "visitors") == [5, 4, 2]
    cells = [p.cell for line in lines for p in line.problems if p.code == TOTAL_DIFFERS]
    assert cells == ["F6"]


def test_a_payment_column_per_event() -> None:
    lines = read_sheet(
        ["2025年代表误工补贴汇总表", "", "", "", ""],
        ["序号", "姓名", "1月7日 人代会", "3月6日 视察", "合计"],
        [1, "秦风", 200, 100, 300],
        [2, "赵有田", "", 100, 100],
        [3, "孙小梅", 200, "", 200],
    )["G33"]
    assert column_of(lines, "amount") == [200, 100, 100, 200]
    assert lines[1].values["paid_on"] == dt.date(2025, 3, 6)


def test_letters_and_colours_mean_what_the_table_says() -> None:
    rows = [
        ["包联代表", "户主", "村", "类型", "人口"],
        ["秦风", "李桂英", "东沟村", "A", 3],
        ["秦风", "王大山", "西沟村", "C", 2],
        ["秦风", "孙小梅", "西沟村", "B", 4],
        ["类型：A一般户；B脱贫户；C监测户。", "", "", "", ""],
    ]
    assert column_of(read_sheet(*rows)["G24"], "status") == ["general", "monitored", "lifted"]
    coloured_rows = [
        ["日期", "村", "反映人", "反映的问题"],
        ["2025-01-15", "东沟村", "李桂英", "路灯不亮"],
        ["2025-01-16", "西沟村", "王大山", "垃圾没人拉"],
        ["绿色：已经办好", "", "", ""],
        ["黄色：正在办", "", "", ""],
    ]
    coloured = Sheet("Sheet1", coloured_rows, colours={(1, 3): "绿", (2, 3): "黄", (3, 0): "绿"})
    (page,) = sheet_pages(coloured, CONTEXT)
    assert column_of(list(page.lines), "result") == ["closed", "open"]


def test_two_column_diary_is_identified_by_its_title() -> None:
    lines = read_sheet(
        ["2025年党委重视人大工作情况", ""],
        ["时间", "什么事"],
        ["1月10日", "人大主席列席镇党委会，研究防火"],
        ["2月18日", "镇党委听取人大主席团工作汇报"],
        ["3月5日、3月19日", "人大主席列席党政联席会"],
        ["4月2日", "人大主席请假，没有列席党政联席会"],
    )["G34"]
    assert column_of(lines, "kind") == ["committee", "hearing", "joint", None]
