"""Rows whose meaning depends on a blank, a number or a neighbouring cell."""

import pytest

from daibiao.office.importing.tests.samples import lines, page
from daibiao.office.parsing.lines import LineStanding


def test_empty_month_in_a_reception_list_is_cancelled() -> None:
    head = ["月份", "接待代表", "来访选民（人）", "收到意见（条）", "备注"]
    rows = [[f"{month}月", "张培英", 6, 3, ""] for month in (1, 3, 4)]
    receptions = lines([["代表之家2023年接待登记"], head, *rows, ["5月", "", "", "", "农忙"]])
    assert [line.standing for line in receptions][-2:] == [
        LineStanding.CONFIRMED,
        LineStanding.CANCELLED,
    ]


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


@pytest.mark.parametrize(
    ("register", "head", "row"),
    [
        ("G16", "计划培训时间,培训主题,培训地点", "2023-12-05,代表法培训,镇政府"),
        ("G16", "培训时间,培训主题", "2023-03-05,代表法培训"),
        ("G01", "姓名,性别,所在村", "王春生,男,松坪村"),
        ("G12", "提出时间,建议标题,领衔代表", "2023-03-05,关于修路的建议,王春生"),
        ("G13", "反映时间,反映人,反映内容", "2023-03-10,王一,路灯坏了"),
        ("G14", "接待日期,接待代表", "2023-03-10,王春生"),
        ("G17", "视察时间,视察内容", "2023-03-10,视察春耕"),
        ("G21", "项目名称,计划投资", "村道硬化,30000"),
    ],
)
def test_a_table_of_one_row_gives_one_record(register: str, head: str, row: str) -> None:
    assert [line.register for line in lines([head.split(","), row.split(",")])] == [register]


@pytest.mark.parametrize("at", [2, 3], ids=["between", "below"])
@pytest.mark.parametrize("lone", ["2023-04-05,,", ",,村委会"])
def test_a_lone_cell_outside_the_title_column_gets_a_warning(lone: str, at: int) -> None:
    rows = ["培训时间,培训主题,培训地点", "2023-03-05,代表法,镇政府", "2023-05-05,预算法,镇政府"]
    rows.insert(at, lone)
    first, _ = lines([row.split(",") for row in rows])
    [warning] = [problem.message for problem in first.problems if problem.code == "lone_title"]
    assert warning.startswith(f"第{at + 1}行只写了“{lone.strip(',')}”")


def test_an_unmarked_project_with_a_day_of_the_vote_is_assumed_to_have_stood() -> None:
    marks = [("", "2023-03-06"), ("否", "2023-03-06"), ("", "")]
    rows = [[f"村道{n}硬化", "2023-01-05", *mark] for n, mark in enumerate(marks)]
    found = lines([["项目名称", "征集时间", "是否候选", "票决日期"], *rows])
    assert [line.values["candidate"] for line in found] == [True, False, False]
    assert found[0].values.origin("candidate").is_guess


def test_a_table_of_key_suggestions_marks_them_and_keeps_their_progress() -> None:
    head = ["编号", "案由", "提出代表", "目前进展"]
    [line] = lines([["2023年重点建议督办情况表"], head, [1, "管网改造", "王春生", "8月已通水"]])
    assert (line.values["is_key"], line.remark_cells) == (True, ("目前进展：8月已通水",))
