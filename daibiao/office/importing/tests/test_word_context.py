"""Unknown words are interpreted by their context."""

import datetime as dt
from typing import Any

import pytest

from daibiao.core.places.models import Home, HomeState
from daibiao.lib import amounts
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.importing.tests.informal_sheets import read_sheet
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.lookups.homes import HomeLookup


def values(lines: list[ImportLine], name: str) -> list[Any]:
    return [line.values.get(name) for line in lines]


def test_earliest_date_column_is_the_received_date() -> None:
    lines = read_sheet(
        ["矛盾纠纷登记", *[""] * 6],
        ["号", "摸排日", "事由类别", "双方姓名", "村社", "调解结果", "复查日"],
        [1, "2025-1-05", "邻里纠纷", "张大山与李桂英", "东沟村", "口头协议", "2025-2-21"],
        [2, "2025-1-09", "邻里纠纷", "陈永明与何金水", "西沟村", "口头协议", "2025-2-25"],
        [3, "2025-2-12", "邻里纠纷", "周大力与郑小红", "东沟村", "口头协议", ""],
        [4, "2025-3-12", "邻里纠纷", "孙大力与郑小云", "东沟村", "口头协议", "2025-4-25"],
    )["G22"]
    assert values(lines, "found_on")[:2] == [dt.date(2025, 1, 5), dt.date(2025, 1, 9)]


def test_attendance_and_cancellation_are_read_from_a_sentence() -> None:
    lines = read_sheet(
        ["代表小组活动登记表", "", "", ""],
        ["日期", "活动类别", "小组", "活动内容"],
        *(
            [f"2025.{month}.6", "走访慰问", "东片小组", f"到东沟村看望老人，到场代表{month + 5}人"]
            for month in range(1, 8)
        ),
        ["2025.8.19", "政策宣传", "东片小组", "原定宣传医保，下雨取消"],
    )["G15"]
    assert values(lines, "present") == [6, 7, 8, 9, 10, 11, 12, None]
    assert lines[-1].standing is LineStanding.CANCELLED


def test_two_numbers_in_a_cell_under_strange_words() -> None:
    lines = read_sheet(
        ["站所评议计票", *[""] * 4],
        ["号", "被评单位", "评议时间", "派出/收上来", "有效票/无效票"],
        [1, "供电所", "2025.6.1", "65/65", "64/1"],
        [2, "水管站", "2025.6.1", "65/63", "63/0"],
        [3, "卫生院", "2025.6.1", "67/66", "66/0"],
    )["G19"]
    assert values(lines, "returned") == [65, 63, 66]
    assert values(lines, "void_ballots") == [1, 0, 0]


def test_ballots_that_do_not_add_up_are_a_question() -> None:
    (line,) = read_sheet(
        ["站所评议结果", *[""] * 8],
        ["被评单位", "评议时间", "发出", "收回", "有效", "无效", "满意", "基本满意", "不满意"],
        ["供电所", "2025.6.1", 52, 52, 52, 1, 42, 8, 2],
    )["G19"]
    (problem,) = line.problems
    assert (problem.field, problem.suggestion) == ("void_ballots", None)


def test_a_header_of_two_lines_on_each_new_page() -> None:
    head = [
        ["序号", "排查时间", "当事人", "所在村", "调解结果", "", "", "化解时间"],
        ["", "", "", "", "书面协议", "口头协议", "正在调解", ""],
    ]
    lines = read_sheet(
        *head,
        [1, "2025.1.5", "张大山与李桂英", "东沟村", "√", "", "", "2025.1.20"],
        [2, "2025.1.9", "陈永明与何金水", "西沟村", "", "√", "", "2025.1.25"],
        *head,
        [3, "2025.2.5", "周大力与郑小红", "东沟村", "", "", "√", ""],
        [4, "2025.2.9", "吴小军与黄春来", "西沟村", "√", "", "", "2025.3.1"],
    )["G22"]
    assert values(lines, "outcome") == ["written", "oral", "open", "written"]


def test_group_leader_is_read_from_a_note_after_the_name() -> None:
    line, _ = read_sheet(
        ["代表小组划分", "", ""],
        ["小组名称", "活动范围", "全体人员"],
        ["东片组", "东沟村", "计大山，李桂英（组长），陈永明（副组长）"],
        ["西片组", "西沟村", "周大力，郑小红（组长），黄春来（副组长）"],
    )["G06"]
    assert (line.values["leader"].text, len(line.values["members"])) == ("李桂英", 3)


def test_a_year_in_the_column_of_months() -> None:
    lines = read_sheet(
        ["月", "日", "反映人", "所在村", "反映内容", "办理结果"],
        ["24年12", 7, "张大山", "东沟村", "路灯不亮", "已办结"],
        ["〃", 9, "李桂英", "东沟村", "水管漏水", "已办结"],
        [1, 3, "陈永明", "西沟村", "垃圾没人拉", "已办结"],
    )["G13"]
    assert values(lines, "received_on") == [
        dt.date(2024, 12, 7),
        dt.date(2024, 12, 9),
        dt.date(2025, 1, 3),
    ]


@pytest.mark.parametrize(
    ("choices", "text", "meant"),
    [
        ("Route", "村级承办", "village"),
        ("Outcome", "未能调成", "failed"),
        ("PovertyStatus", "未列贫困户", "general"),
    ],
)
def test_negations_and_level_words_are_matched(choices: str, text: str, meant: str) -> None:
    chosen = match_choice_codes(choices, text)
    assert (chosen[0] if chosen else outcomes.infer_outcome(choices, text)) == meant


def test_mixed_ten_thousand_and_thousand_amount_is_parsed() -> None:
    assert amounts.read_text("2万4千元").value == 24_000


def test_home_is_found_by_an_abbreviated_name() -> None:
    farm = Home(name="恒泉果品合作社人大代表之家", state=HomeState.BUILT)
    others = Home(name="东沟村人大代表之家", state=HomeState.BUILT)
    assert HomeLookup([farm, others]).find("恒泉合作社人大之家") is farm
