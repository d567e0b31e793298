"""Tables with few rows, unknown headings and abbreviated values."""

import datetime as dt
from typing import Any

import pytest

from daibiao.core.registers.columns import fill_implied_values
from daibiao.lib.names import Name
from daibiao.office.importing.tests.samples import lines, page, values
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.records.money.models.funds import FundEntry
from daibiao.records.supervision.models.livelihood_projects import REGISTER as LIVELIHOOD_PROJECTS

NAMES = ("王春生", "李二梅", "赵有田", "孙桂兰", "周大明", "陈立新")


@pytest.mark.slow
def test_more_varied_of_two_unknown_columns_is_the_kind() -> None:
    entries = [
        ("镇党委会", "党委专题研究"),
        ("镇党委会", "向党委汇报"),
        ("镇党委会", "列席党委会"),
        ("党政联席会", "列席党政联席会"),
    ] * 2
    rows = [
        [f"2023.{n}.6", body, f"研究第{n}件事", kind] for n, (body, kind) in enumerate(entries, 1)
    ]
    sheet_rows = [["党委研究人大工作登记"], ["时间", "会", "内容", "算哪种"], *rows]
    assert values(sheet_rows, "kind") == ["special", "hearing", "committee", "joint"] * 2


@pytest.mark.slow
@pytest.mark.parametrize("other", ["计划", "应落实", "未落实"])
def test_done_count_excludes_the_not_done_column(other: str) -> None:
    header = [["户主", "联系代表", "帮扶措施", "措施数（项）", ""], ["", "", "", other, "已落实"]]
    rows = [[name, "何金水", "1.发放化肥；2.介绍务工；3.修剪果树", 2, 1] for name in NAMES]
    assert values([["帮扶计划表"], *header, *rows], "measures_done") == [1] * len(NAMES)


def test_attendance_codes_are_read_from_the_legend() -> None:
    header = ["序号", "姓名", "第五次会议（2023年1月9日）", "育苗技术培训（2023年3月20日）"]
    rows = [[n, name, 3, (1, 2, 3)[n % 3]] for n, name in enumerate(NAMES[:3], 1)]
    sheet_rows = [["代表出勤情况表"], ["出勤代码：1.缺席  2.请假  3.出席"], header, *rows]
    assert sorted(values(sheet_rows, "presence")) == ["absent", "leave", *["present"] * 4]


def test_a_dash_beside_yes_and_no_is_not_asked_about() -> None:
    header = ["项目名称", "征集时间", "是否候选", "是否票决通过"]
    rows = [["修渠", "2023.1.5", "是", "是"], ["修路", "2023.1.5", "是", "否"]]
    read = lines([["民生实事项目表"], header, *rows, ["建冷库", "2023.1.6", "否", "—"]])
    assert [(line.values["chosen"], line.problems) for line in read][-1] == (False, [])


def test_a_project_with_votes_stood_on_the_ballot() -> None:
    projects: list[dict[str, Any]] = [{"votes": 19}, {"votes": 0}, {"votes": 3, "candidate": False}]
    for line in projects:
        fill_implied_values(LIVELIHOOD_PROJECTS.columns, line)
    assert [line.get("candidate") for line in projects] == [True, None, False]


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


@pytest.mark.parametrize(
    ("heard", "expected"),
    [
        ("15名代表和26名群众", (15, 26)),
        ("15名人大代表、26位村民", (15, 26)),
        ("代表15名和群众26名", (15, 26)),
        ("41人（代表15人）", (15, 26)),
    ],
)
def test_count_may_precede_its_noun(heard: str, expected: tuple[int, int]) -> None:
    header = ["培训时间", "培训主题", "授课人", "听课的人"]
    (line,) = lines([["培训登记簿"], header, ["2023.5.6", "果树修剪", "王春生", heard]])
    assert (line.values["deputies"], line.values["residents"]) == expected


@pytest.mark.parametrize("day", ["22年11月8日", "22.11.8", "22-11-08"])
def test_a_short_year_between_the_rows_is_their_year(day: str) -> None:
    header = ["被评议部门", "发出票", "收回票", "满意票", "基本满意票", "不满意票"]
    rows = [[unit, 54, 54, 39, 11, 4] for unit in ("镇供电所", "镇林业站")]
    sheet_rows = [["工作评议登记簿"], header, [day], *rows, ["23年5月6日"], *rows]
    assert values(sheet_rows, "held_on") == [dt.date(2022, 11, 8)] * 2 + [dt.date(2023, 5, 6)] * 2


def test_a_short_year_over_an_event_is_not_its_name() -> None:
    header = [["姓名", "23年1月18日", "23年3月20日"], ["", "第五次会议", "育苗技术培训"]]
    sheet_rows = [["代表出勤登记簿"], *header, *([name, "√", "√"] for name in NAMES)]
    assert {*values(sheet_rows, "event__title")} == {"第五次会议", "育苗技术培训"}


def test_unknown_words_above_numbered_rows_are_a_header() -> None:
    header = ["次别", "举行时间", "坐首席的", "审议内容", "当日所定", "成员到场情形"]
    rows = [[n, f"2023.{n}.2", "李二梅", "研究接待日安排", "同意", 7] for n in range(1, 5)]
    assert len(values([["主席团例会登记"], header, *rows], "topics")) == len(rows)


@pytest.mark.parametrize(
    ("word", "kind"),
    [("专题性调研", ("study",)), ("专题性视察", ("special",)), ("专题类调研", ("study",))],
)
def test_last_word_decides_the_inspection_kind(word: str, kind: tuple[str, ...]) -> None:
    assert match_choice_codes("InspectionKind", word) == kind


def test_text_after_a_dash_can_change_the_kind() -> None:
    assert match_choice_codes("SupportKind", "列席-党政联席会") == ("joint",)


def test_heading_word_and_its_negation_are_read_as_yes_and_no() -> None:
    header = ["项目名称", "征集时间", "纳入候选", "得票数"]
    rows = [[f"修路{n}", "2023.1.5", word, ""] for n, word in enumerate(["纳入", "未纳入"] * 2)]
    assert values([["民生实事项目表"], header, *rows], "candidate") == [True, False] * 2


def test_seats_in_a_post_column_are_read_as_levels() -> None:
    seats = ["镇人大代表"] * 4 + ["县人大代表", "镇、县人大代表"]
    rows = [[name, seat, "男", "村民"] for name, seat in zip(NAMES, seats, strict=True)]
    sheet_rows = [["各级人大代表一览"], ["代表姓名", "代表职务", "性别", "现工作单位和职务"], *rows]
    assert values(sheet_rows, "level")[-2:] == [("county",), ("township", "county")]
    assert {*values(sheet_rows, "person__post")} == {"村民"}


@pytest.mark.parametrize(
    ("written", "kept"),
    [((85000, 0), (85000, None)), ((0, 630), (None, 630)), ((0, 0), (None, 0)), ((5, 6), (5, 6))],
)
def test_zero_on_the_unused_side_of_a_ledger_is_ignored(
    written: tuple[int, int], kept: tuple[int | None, int | None]
) -> None:
    entry = FundEntry(text="打印复印", income=written[0], expense=written[1])
    entry.settle()
    assert (entry.income, entry.expense) == kept


def test_a_seat_in_the_province_is_read_from_a_cell_and_from_a_tick() -> None:
    title = ["各级人大代表名册"]
    written = [title, ["姓名", "性别", "代表级别"], *([name, "男", "镇、省"] for name in NAMES)]
    ticked = [
        title,
        ["姓名", "性别", "镇代表", "县代表", "省代表"],
        *([name, "男", "√", "√", ""] for name in NAMES[1:]),
        [NAMES[0], "男", "√", "", "√"],
    ]
    for sheet_rows in (written, ticked):
        assert values(sheet_rows, "level")[-1] == ("township", "province")
