"""Habits of official forms: numbered columns, dots for ticks, levels in other words."""

from typing import Any

import pytest

from daibiao.lib.dates import PartialDate
from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.detect.contents_sheet import CONTENTS
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.samples import CONTEXT, lines, page, values
from daibiao.office.parsing import remarks
from daibiao.office.parsing.cells import elected_in
from daibiao.office.parsing.lines import POSSIBLY_UNREAD_FACT, LineStanding

ROSTER = [["代表底册"], ["姓名", "性别", "所在村"], ["王春生", "男", "松坪村"]]


def test_the_line_that_numbers_the_columns_is_no_record() -> None:
    sheet_rows = [*ROSTER[:2], ["栏次", 1, 2], *ROSTER[2:]]
    assert len(lines(sheet_rows)) == 1


def test_levels_are_ticked_with_dots() -> None:
    header = ["姓名", "性别", "所在村", "镇一级", "县一级"]
    rows = [["王春生", "男", "松坪村", "●", ""], ["李二梅", "女", "松坪村", "●", "●"]]
    assert values([["代表底册"], header, *rows], "level") == [("township",), ("township", "county")]


@pytest.mark.parametrize(("heading", "flagged"), [("归口县级否", ("level",)), ("爱好", None)])
def test_no_default_level_if_unread_text_names_another(heading: str, flagged: Any) -> None:
    (line,) = lines([ROSTER[0], [*ROSTER[1], heading], [*ROSTER[2], "甲"]])
    assert line.facts.get(POSSIBLY_UNREAD_FACT) == flagged


def test_a_roll_may_be_headed_by_a_day_and_its_event() -> None:
    sheet_rows = [["2023年8月3日　设施蔬菜育苗技术培训"], ["序号", "应参加代表", "考勤结果"]]
    sheet_rows += [[1, "王春生", "到场"], [2, "李二梅", "请假"], [3, "赵有田", "到场"]]
    events = [line.values["event__title"] for line in lines(sheet_rows, "第1次点名")]
    assert events == ["设施蔬菜育苗技术培训"] * 3


def test_attendee_list_creates_no_sessions() -> None:
    header = ["会议名称", "会议时间", "应出席数", "到场数", "请假者"]
    row = ["第七次会议", "2023.1.12", 50, 48, "王春生、李二梅"]
    assert page([["会议点到汇总表"], header, row]).register == "G10"


def test_the_day_of_an_end_may_stand_inside_its_sentence() -> None:
    assert remarks.parse_remark("代表资格于2024年7月8日终止，原因：辞职").facts[
        "ended"
    ] == PartialDate(2024, 7, 8)


@pytest.mark.parametrize("between", ["\u3000", "|", "、"])
def test_two_elected_people_are_read_separately(between: str) -> None:
    assert len(elected_in(f"丁葵巧（副镇长）{between}陶茅（副镇长）")) == len(("丁", "陶"))


def test_table_of_contents_is_skipped() -> None:
    contents = Sheet("索引", [["资料目录"], ["序号", "表名"], [1, "名录"], [2, "编组"]])
    sheet_rows = Workbook([contents, Sheet("名录", ROSTER), Sheet("编组", [])], "xlsx")
    assert next(pages(sheet_rows, CONTEXT)).why == CONTENTS


def test_kind_on_a_groups_first_row_applies_to_the_group() -> None:
    kinds = ["集中培训", "", "", "志愿服务", "", ""]
    rows = [[n, kind, f"第{n}次", f"2023.5.{n}"] for n, kind in enumerate(kinds, 1)]
    sheet_rows = [["代表活动登记簿"], ["序号", "活动类型", "活动主题", "活动时间"], *rows]
    assert values(sheet_rows, "kind") == ["training"] * 3 + ["service"] * 3
    notices = [
        p.message for line in lines(sheet_rows) for p in line.problems if "每组" in p.message
    ]
    assert len(notices) == 1


def test_omitted_topic_is_not_copied_from_the_row_above() -> None:
    entries = [("用电", "变压器老跳闸"), ("", "低保没批"), ("饮水", "水管冻裂"), ("", "校车太挤")]
    rows = [[f"2023.5.{n}", "松坪村", *one] for n, one in enumerate(entries, 1)]
    sheet_rows = [["群众意见登记簿"], ["反映时间", "所在村", "类别", "反映内容"], *rows]
    assert values(sheet_rows, "topic") == ["power", None, "water", None]


@pytest.mark.parametrize("remark", ["此行写错，不计", "此条废止，勿统计", "这条另有说法"])
def test_remark_about_its_own_row_voids_it_or_raises_a_question(remark: str) -> None:
    header = ["反映时间", "反映内容", "所在村", "备注"]
    (line,) = lines([["群众意见登记簿"], header, ["2023.5.6", "路灯不亮", "松坪村", remark]])
    assert line.standing is LineStanding.VOID or "remark_unclear" in {p.code for p in line.problems}


@pytest.mark.parametrize(
    ("header", "row"),
    [
        (["代表参学人数", "群众参学人数"], [22, 48]),
        (["参训对象及\n人数"], ["人大代表22人、村民48人"]),
    ],
)
def test_villagers_are_counted_beside_the_deputies(header: list[str], row: list[Any]) -> None:
    rows = [[f"2023.5.{n}", "果树修剪", "李二梅", *row] for n in range(1, 5)]
    sheet_rows = [["培训登记簿"], ["培训时间", "培训主题", "授课人", *header], *rows]
    assert (values(sheet_rows, "deputies"), values(sheet_rows, "residents")) == ([22] * 4, [48] * 4)


def test_the_person_responsible_for_a_list_is_no_group_leader() -> None:
    rows = [
        ["果品小组", "王春生", "组长"],
        ["果品小组", "李二梅", "组员"],
        ["畜牧小组", "赵有田", "组长"],
    ]
    sheet_rows = [["代表小组名册"], ["责任人：周大明"], ["小组名称", "组员姓名", "组内身份"], *rows]
    assert values(sheet_rows, "leader") == [None] * len(rows)


def test_headcount_heading_is_not_read_as_a_date() -> None:
    row = ["2023.5.6", "松坪村代表之家", "王春生", 8]
    days = [["接待日登记"], ["接待日期", "代表之家", "值班代表", "当天来访（人）"], row]
    groups = [["代表小组"], ["小组名称", "组长", "编组（人）"], ["第一组", "王春生", 13]]
    assert (values(days, "visitors"), values(groups, "founded_on")) == ([8], [None])
