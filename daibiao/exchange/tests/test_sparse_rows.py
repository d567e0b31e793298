"""Rows whose meaning depends on a blank, a number or a neighbouring cell."""

from __future__ import annotations

from daibiao.exchange.tests.samples import lines, page
from daibiao.reading.lines import Standing


def test_empty_month_in_a_reception_list_is_cancelled() -> None:
    head = ["月份", "接待代表", "来访选民（人）", "收到意见（条）", "备注"]
    rows = [[f"{month}月", "张培英", 6, 3, ""] for month in (1, 3, 4)]
    receptions = lines([["代表之家2023年接待登记"], head, *rows, ["5月", "", "", "", "农忙"]])
    assert [line.standing for line in receptions][-2:] == [Standing.CONFIRMED, Standing.CANCELLED]


def test_many_numbered_meetings_are_those_of_the_presidium() -> None:
    rows = [[f"第{n}次", f"2023年{n - 28}月6日", "听取防火情况", ""] for n in range(29, 34)]
    assert page([["次数", "开会日期", "议题", "备注"], *rows]).register == "G09"


def test_an_entry_missing_from_the_balance_is_asked_about() -> None:
    head = ["日期", "摘要", "收入", "支出", "余额"]
    entries = [["2023-1-20", "拨入", 9000, "", 9000], ["2023-2-6", "买书", "", 1000, 8000]]
    entries += [["2023-3-6", "制度牌", "", 500, ""], ["2023-4-6", "租车", "", 800, 7200]]
    entries += [[f"2023-{n}-6", "印资料", "", 100, 7700 - 100 * n] for n in (6, 7, 8)]
    asked = [line.row for line in lines([head, *entries]) if line.problems]
    assert asked == [4]


def test_the_method_column_decides_a_disputes_outcome() -> None:
    head = ["上报时间", "事件类型", "事件描述", "涉事人员", "处置状态", "办结方式", "办结时间"]
    rows = [
        ["2023-1-15", "邻里纠纷", "院墙", "张三、李四", "已办结", way, "2023-1-16"]
        for way in ("口头协议", "书面调解协议", "当事人撤回")
    ]
    disputes = lines([["纠纷台账"], head, *rows])
    assert [line.values["outcome"] for line in disputes] == ["oral", "written", "withdrawn"]
