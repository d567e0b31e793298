"""Records on two lines, states month by month, income beside expense: as plain tables."""

from __future__ import annotations

from typing import Any

from daibiao.exchange.pipeline import sheet_pages
from daibiao.exchange.tests.samples import CONTEXT
from daibiao.exchange.tests.small_tables import read_table
from daibiao.lib.sheets import Sheet
from daibiao.reading.lines import Line


def lines(name: str, *rows: list[Any], merged: list[tuple[int, int, int, int]]) -> list[Line]:
    sheet = Sheet(name, list(rows), merged=merged)
    return [line for page in sheet_pages(sheet, CONTEXT) for line in page.lines]


def test_suggestion_on_two_rows_is_one_record() -> None:
    heads = ["编号", "领衔代表", "建议事项", "提出日期"], ["", "承办单位", "答复内容", "答复日期"]
    papers = [
        cells
        for number, day in enumerate(("2月3日", "2月9日", "3月1日", "4月2日"), start=1)
        for cells in ([number, "李椿", f"修{number}号路", day], ["", "水利站", "已修好", "5月6日"])
    ]
    spans = [(at, 0, at + 1, 0) for at in range(0, 10, 2)]
    read_lines = lines("代表建议", *heads, *papers, merged=spans)
    assert [line.row for line in read_lines if "title" in line.values] == [3, 5, 7, 9]
    first = next(line for line in read_lines if "title" in line.values)
    assert {"lead", "received_on", "lead_unit", "replied_on"} <= first.values.keys()
    assert [first.cell(name) for name in ("received_on", "replied_on")] == ["D3", "D4"]


def test_latest_month_column_gives_the_status() -> None:
    _, plan_lines = read_table(
        ["序号", "存在问题", "责任人", "4月", "5月", "6月"],
        [1, "牌子褪色", "佟主席", "启动", "推进", "完成"],
        [2, "没有签到", "佟主席", "启动", "完成", ""],
        [3, "没有存档", "关干事", "摸底", "推进", "推进"],
        [4, "没有记账", "关干事", "完成", "", ""],
        name="查摆问题整改推进表",
    )
    assert [line.values["state"] for line in plan_lines] == ["done", "done", "open", "done"]
    ends = [line.values.get("closed_on") for line in plan_lines]
    assert [end and end.month for end in ends] == [6, 5, None, 4]


def test_monthly_rota_is_not_read_as_status() -> None:
    page, _ = read_table(
        ["序号", "代表之家", "负责人", "4月", "5月", "6月"],
        [1, "松坪村代表之家", "李椿", "王春生", "陈立新", "李椿"],
        [2, "槐崖村代表之家", "李椿", "陈立新", "李椿", "王春生"],
        [3, "河边村代表之家", "李椿", "李椿", "王春生", "陈立新"],
        name="代表之家值班表",
    )
    assert "进展情况" not in page.headings.values()


def test_income_stands_beside_expense() -> None:
    sheet = Sheet(
        "收支",
        [
            ["收入", "", "", "", "支出", "", "", ""],
            ["日期", "来源", "金额", "", "日期", "用途", "金额", "凭证"],
            ["2月3日", "财政拨款", 15000, "", "3月1日", "视察用车", 900, "记1号"],
            ["7月8日", "财政拨款", 15000, "", "4月2日", "打印复印", 300, "记2号"],
            ["", "", "", "", "5月6日", "横幅", 120, "记3号"],
        ],
    )
    rows = [line.values for page in sheet_pages(sheet, CONTEXT) for line in page.lines]
    assert sum(values.get("income") or 0 for values in rows) == 30000
    assert sum(values.get("expense") or 0 for values in rows) == 1320


def test_section_title_applies_to_rows_below_its_repeated_header() -> None:
    sheet = Sheet(
        "民生实事项目",
        [
            ["一、票决通过（2项）"],
            ["序号", "项目名称", "得票数", "投资（元）", "完工日期"],
            [1, "养老驿站", 55, 180000, "10月3日"],
            [2, "口袋公园", 51, 90000, ""],
            ["二、列入候选、未通过（2项）"],
            ["序号", "项目名称", "得票数", "投资（元）", "完工日期"],
            [1, "交易棚", 12, "", ""],
            [2, "充电桩", 18, "", ""],
        ],
    )
    rows = [line.values for page in sheet_pages(sheet, CONTEXT) for line in page.lines]
    assert [v.get("chosen") for v in rows if "name" in v] == [True, True, False, False]
