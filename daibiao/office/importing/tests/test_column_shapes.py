"""One thing spread over several columns, and several in one: every shape is the same table."""

import datetime as dt
from typing import Any

import pytest

from daibiao.office.importing.detect.totals import is_summary_table
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.importing.tests.samples import CONTEXT, lines, page
from daibiao.office.parsing.lines import LineStanding


def read(*rows: list[Any], tab: str = "Sheet1") -> list[dict[str, Any]]:
    return [line.values for line in lines(rows, tab)]


def test_ticked_columns_are_the_answers_to_one_question() -> None:
    head = ["受理日期", "纠纷情况", "书面协议", "口头协议", "未达成", "协议日期"]
    disputes = read(
        ["矛盾纠纷登记"],
        head,
        ["2023.5.6", "争地界", "√", "", "", "2023.5.8"],
        ["2023.5.7", "欠工钱", "", "", "√", ""],
        ["2023.5.9", "堵水沟", "", "", "", ""],
    )
    assert [line.get("outcome") for line in disputes] == ["written", "failed", None]


def test_numbered_columns_hold_one_list() -> None:
    head = ["次数", "开会日期", "议题一", "议题二"]
    first, second = read(
        ["主席团会议"],
        head,
        ["第3次", "2023-01-03", "筹备会议", "定名单"],
        ["第4次", "2023-02-21", "听取汇报", ""],
    )
    assert (first["topics"], second["topics"]) == (("筹备会议", "定名单"), ("听取汇报",))


def test_two_headings_over_one_column_are_two_columns() -> None:
    (line,) = lines(
        [["视察登记"], ["时间、地点", "视察内容", "参加人数"], ["2月26日，松坪村水库", "防汛", 9]]
    )
    assert line.values["event__held_on"] == dt.date(CONTEXT.year, 2, 26)
    assert line.values["event__place"] == "松坪村水库"
    assert line.cell("event__place") == "A3"


def test_units_in_a_line_of_their_own_belong_to_their_headings() -> None:
    (line,) = read(["项目名称", "概算投资", "得票数"], ["", "万元", "张"], ["修桥", 50, 45])
    assert line["budget"] == 500_000


def test_sheet_name_gives_the_kind_of_every_row() -> None:
    head = ["日期", "内容", "参加代表数", "意见条数"]
    assert [
        read(head, ["2023.5.6", "养老服务", 9, 2], tab=tab)[0]["kind"] for tab in ("视察", "调研")
    ] == ["tour", "study"]


def test_a_last_line_that_adds_up_the_others_is_a_total() -> None:
    rows = [[f"{month}月6日", "种菜技术", 10 + month, 20] for month in (2, 3, 4)]
    trainings = read(["日期", "培训题目", "代表人数", "群众人数"], *rows, ["全年", "3场", 39, 60])
    assert len(trainings) == 3


def test_plan_without_date_or_attendees_is_read_as_not_held() -> None:
    rows = [[f"{month}月6日", "种菜技术", "村部", 10 + month, 20] for month in (2, 3, 4, 5)]
    head = ["日期", "培训题目", "地点", "代表人数", "群众人数"]
    trainings = lines([head, *rows, ["", "普法", "村部", "", ""]])
    assert [line.standing for line in trainings][-2:] == [
        LineStanding.CONFIRMED,
        LineStanding.PLANNED,
    ]


def test_monthly_counts_are_read_as_visits_not_attendance() -> None:
    head = ["序号", "代表", "所在村", *(f"{month}月" for month in range(1, 7))]
    rows = [[n, name, "松坪村", 3, 1, 4, 2, 5, 1] for n, name in enumerate(["张培英", "曹玉珍"], 1)]
    visits = page([["代表走访户数统计"], head, *rows])
    assert (visits.register, len(list(visits.lines))) == ("G23", 12)


@pytest.mark.parametrize(
    ("text", "means"),
    [
        ("加了一台变压器，好了", "closed"),
        ("还在等配件", "open"),
        ("不符合，跟他讲清楚了", "cannot"),
        ("群里当场回了", "answered"),
        ("张三", None),
    ],
)
def test_an_outcome_is_inferred_from_a_description(text: str, means: str | None) -> None:
    assert outcomes.infer_outcome("Result", text) == means


def test_per_village_counts_are_a_summary_table() -> None:
    head, body = (
        ["序号", "村（社区）", "件数"],
        [[1, "东坡村", 7], [2, "上河村", 6], [3, "下河村", 9]],
    )
    assert is_summary_table([["各村意见件数"], head, *body])
    assert not is_summary_table(
        [["各村意见"], ["序号", "村", "内容", "件数"], [1, "东坡村", "路灯不亮", 1]]
    )
