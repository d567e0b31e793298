"""Books of a few lines under strange headings, and what stands in them in passing."""

from __future__ import annotations

from typing import Any

import pytest

from daibiao.exchange.tests.samples import lines, page
from daibiao.lib.names import Name
from daibiao.registers.columns import imply
from daibiao.supervision.kinds.livelihood_projects import REGISTER as LIVELIHOOD_PROJECTS

NAMES = ("王春生", "李二梅", "赵有田", "孙桂兰", "周大明", "陈立新")


def values(rows: list[list[Any]], name: str) -> list[Any]:
    return [line.values.get(name) for line in lines(rows)]


def test_of_two_strange_columns_the_one_that_tells_more_kinds_is_the_kind() -> None:
    said = [
        ("镇党委会", "党委专题研究"),
        ("镇党委会", "向党委汇报"),
        ("镇党委会", "列席党委会"),
        ("党政联席会", "列席党政联席会"),
    ] * 2
    rows = [[f"2023.{n}.6", body, f"研究第{n}件事", kind] for n, (body, kind) in enumerate(said, 1)]
    book = [["党委研究人大工作登记"], ["时间", "会", "内容", "算哪种"], *rows]
    assert values(book, "kind") == ["special", "hearing", "committee", "joint"] * 2


@pytest.mark.parametrize("other", ["计划", "应落实", "未落实"])
def test_what_is_done_is_not_added_to_what_is_not(other: str) -> None:
    header = [["户主", "联系代表", "帮扶措施", "措施数（项）", ""], ["", "", "", other, "已落实"]]
    rows = [[name, "何金水", "1.发放化肥；2.介绍务工；3.修剪果树", 2, 1] for name in NAMES]
    assert values([["帮扶计划表"], *header, *rows], "measures_done") == [1] * len(NAMES)


def test_a_roll_may_explain_its_numbers() -> None:
    header = ["序号", "姓名", "第五次会议（2023年1月9日）", "育苗技术培训（2023年3月20日）"]
    rows = [[n, name, 3, (1, 2, 3)[n % 3]] for n, name in enumerate(NAMES[:3], 1)]
    book = [["代表出勤情况表"], ["出勤代码：1.缺席  2.请假  3.出席"], header, *rows]
    assert sorted(values(book, "presence")) == ["absent", "leave", *["present"] * 4]


def test_a_dash_beside_yes_and_no_is_not_asked_about() -> None:
    header = ["项目名称", "征集时间", "是否候选", "是否票决通过"]
    rows = [["修渠", "2023.1.5", "是", "是"], ["修路", "2023.1.5", "是", "否"]]
    read = lines([["民生实事项目表"], header, *rows, ["建冷库", "2023.1.6", "否", "—"]])
    assert [(line.values["chosen"], line.problems) for line in read][-1] == (False, [])


def test_a_project_with_votes_stood_on_the_ballot() -> None:
    told: list[dict[str, Any]] = [{"votes": 19}, {"votes": 0}, {"votes": 3, "candidate": False}]
    for line in told:
        imply(LIVELIHOOD_PROJECTS.columns, line)
    assert [line.get("candidate") for line in told] == [True, None, False]


@pytest.mark.parametrize(
    ("mediators", "deputies"),
    [
        ("赵有田（人大代表）、李二梅", ["赵有田"]),
        ("李二梅 赵有田(村主任、镇代表)", ["赵有田"]),
        ("镇人大代表赵有田、县代表孙桂兰、李二梅", ["赵有田", "孙桂兰"]),
        ("赵有田代表，李二梅", ["赵有田"]),
        ("赵有田（村民代表）、村民代表李二梅", []),
        ("人大代表、司法所", []),
    ],
)
def test_a_deputy_among_the_mediators_took_part(mediators: str, deputies: list[str]) -> None:
    header = ["排查时间", "当事人", "纠纷事由", "调解员", "调解结果"]
    row = ["2023.5.6", "张三、李四", "因地界不清发生争执", mediators, "调解中"]
    (named,) = values([["矛盾纠纷台账"], header, row], "deputies")
    assert [*(named or ())] == [*map(Name, deputies)]


def test_columns_that_end_a_mandate_are_not_called_unread() -> None:
    header = ["姓名", "性别", "所在村", "产生方式", "终止日期", "减少原因", "爱好"]
    rows = [[name, "男", "松坪村", "换届", "", "", "下棋"] for name in NAMES]
    rows[0][4:6] = "2023.3.1", "去世"
    assert [column.heading for column in page([["代表名册"], header, *rows]).unread] == ["爱好"]
