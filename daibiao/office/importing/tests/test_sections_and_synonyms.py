"""Section titles that stand in for a column, and synonyms in headings and cells."""

from typing import Any

import pytest

from daibiao.lib.names import Name
from daibiao.office.importing.layouts.parsers.section_values import SECTION_TITLES_LABEL
from daibiao.office.importing.tests.samples import lines, page, values
from daibiao.office.parsing import remarks
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import LineStanding, ProblemSeverity
from daibiao.office.parsing.synonyms import find_known_variant

NAMES = ("王春生", "李二梅", "赵有田", "孙桂兰")
HOUSEHOLDS = ["序号", "户主", "所在村", "家庭人口"]


def sectioned_table(
    title: str, header: list[str], over: list[str], row: list[Any]
) -> list[list[Any]]:
    groups = ([[words], [n, *row]] for n, words in enumerate(over, 1))
    return [[title], header, *(line for group in groups for line in group)]


def test_section_name_gives_the_deputy_of_its_rows() -> None:
    sheet_rows = sectioned_table("联系户台账", HOUSEHOLDS, [*NAMES], ["张三", "松坪村", 3])
    assert values(sheet_rows, "deputy", "包联户") == [*map(Name, NAMES)]


def test_village_sections_are_not_read_as_people() -> None:
    sheet_rows = sectioned_table(
        "联系户台账", HOUSEHOLDS, ["张庄", "李家沟", "王坪"], ["张三", "", 3]
    )
    assert values(sheet_rows, "deputy") == [None] * 3


def test_a_strange_kind_among_known_ones_is_asked_about() -> None:
    header = ["序号", "培训时间", "培训主题", "授课人"]
    over = ["惠农政策", "实用技术", "法律法规", "丁字号"]
    read = lines(sectioned_table("培训登记簿", header, over, ["2023.5.6", "专题辅导", "王春生"]))
    assert [line.values.get("category") for line in read[:3]] == ["policy", "practical", "law"]
    assert [(p.field, p.written) for p in read[3].problems] == [("category", "丁字号")]


def test_section_titles_beat_a_guessed_column() -> None:
    header = ["序号", "举行日期", "党委会议名称", "讨论事项"]
    over = ["党委专题研究", "党委听取汇报", "列席党委会"] * 2
    sheet_rows = sectioned_table(
        "党委重视人大工作统计表", header, over, ["2023.5.6", "镇党委会", "研究工作"]
    )
    assert values(sheet_rows, "kind") == ["special", "hearing", "committee"] * 2


def test_unreadable_rows_are_reported() -> None:
    sheet_rows = sectioned_table(
        "联系户台账", HOUSEHOLDS, ["甲等", "乙等", "丙等"], ["张三", "松坪村", 3]
    )
    assert [(column.heading, column.cells) for column in page(sheet_rows).unread] == [
        (SECTION_TITLES_LABEL, 3)
    ]


def test_register_with_synonym_headings_is_recognised() -> None:
    header = ["探访代表", "探访对象", "探访日期", "探访形式"]
    read = page([["探访记录"], header, *([name, "张三", "2023.5.6", "上门"] for name in NAMES)])
    assert (read.register, read.unread) == ("G23", [])


def test_bare_synonym_does_not_match_a_heading() -> None:
    assert (find_known_variant("经办机关", {"办理单位"}), find_known_variant("机关", {"单位"})) == (
        "办理单位",
        "",
    )


@pytest.mark.parametrize(
    ("word", "code"), [("调处未成", "failed"), ("当事人要求撤回", "withdrawn")]
)
def test_dispute_outcome_synonyms_are_recognised(word: str, code: str) -> None:
    assert match_choice_codes("Outcome", word) == (code,)


@pytest.mark.parametrize("text", ["经审查不作立案", "未准立案", "不作立案处理", "未获准立案"])
def test_suggestion_refusal_synonyms_are_recognised(text: str) -> None:
    assert remarks.parse_remark(text).facts["fate"] == "not_accepted"


def test_a_remark_that_may_end_a_pairing_is_asked_about() -> None:
    rows = [[1, "张三", "松坪村", 3, "随子女进城定居"], [2, "李四", "松坪村", 3, "全户迁走"]]
    first, second = lines([["联系户台账"], [*HOUSEHOLDS, "备注"], *rows])
    assert [(p.kind, p.suggestion) for p in first.problems] == [
        (ProblemSeverity.DOUBTFUL, LineStanding.ENDED)
    ]
    assert second.standing is LineStanding.ENDED


@pytest.mark.slow
@pytest.mark.parametrize("form", ["2023.{}.1", "2023、{}、1", "2023－{}－1", "2023.{}.1."])
def test_first_of_month_date_heads_an_event_column(form: str) -> None:
    header = [
        ["序号", "姓名", form.format(3), form.format(8)],
        ["", "", "第五次会议", "第六次会议"],
    ]
    sheet_rows = [
        ["代表出席簿"],
        *header,
        *([n, name, "出", "出"] for n, name in enumerate(NAMES, 1)),
    ]
    assert {day.month for day in values(sheet_rows, "event__held_on")} == {3, 8}


def test_the_number_of_days_separates_rate_from_total() -> None:
    header = ["领款代表", "误工日期", "每天补贴额（元）", "天数", "计款（元）"]
    sheet_rows = [["误工补贴发放表"], header, *([name, "2023.5.6", 120, 2, 240] for name in NAMES)]
    assert values(sheet_rows, "amount") == [240] * len(NAMES)


def test_items_under_one_heading_form_a_matrix() -> None:
    header = [["序列", "点位名称", "配备数量"], ["", "", "桌椅", "书柜", "电脑", "文件柜"]]
    villages = enumerate(("松坪", "槐崖", "上滩", "下滩"), 1)
    homes = [[n, f"{name}村代表之家", 12, 3, 1, 2] for n, name in villages]
    assert values([["设施设备台帐"], *header, *homes], "quantity") == [12, 3, 1, 2] * 4


@pytest.mark.parametrize("word", ["总合", "共计数", "计", "全年合算"])
def test_total_label_in_the_serial_column_is_skipped(word: str) -> None:
    header = ["序号", "领款代表", "发放时间", "金额"]
    rows = [[n, name, "2023.5.6", 100] for n, name in enumerate(NAMES, 1)]
    assert values([["误工补贴发放表"], header, *rows, [word, "", "", 400]], "amount") == [100] * 4


def test_yes_no_column_per_level_gives_the_levels() -> None:
    header = ["姓名", "性别", "所在村", "是否镇代表", "是否县代表"]
    rows = [["王春生", "男", "松坪村", "是", "否"], ["李二梅", "女", "松坪村", "", "是"]]
    assert values([["代表信息清单"], header, *rows], "level") == [("township",), ("county",)]


def test_the_first_session_may_be_one_of_last_year() -> None:
    days = {"六": "2022年7月20日", "七": "一月九日", "八": "2023年7月30日"}
    rows = [[f"第{number}次会议", day, 97, 89] for number, day in days.items()]
    first = lines([["人代会情况表"], ["会议名称", "会议时间", "应到", "实到"], *rows])[0]
    assert [problem.code for problem in first.problems if problem.code == "year_typo"] == []


@pytest.mark.parametrize(
    ("word", "code"),
    [
        ("事假未出席", "private"),
        ("请假没来", "leave"),
        ("未请假缺席", "absent"),
        ("未出席", "absent"),
    ],
)
def test_leave_wordings_are_matched_as_leave(word: str, code: str) -> None:
    assert match_choice_codes("Presence", word) == (code,)


@pytest.mark.parametrize("word", ["放假未到", "虚假缺席"])
def test_leave_lookalikes_are_not_matched(word: str) -> None:
    assert match_choice_codes("Presence", word) == ()


@pytest.mark.parametrize(
    ("text", "standing"),
    [("取消，不再补办", LineStanding.CANCELLED), ("延期，还没补办", LineStanding.POSTPONED)],
)
def test_remark_about_no_make_up_date_sets_the_standing(text: str, standing: LineStanding) -> None:
    assert remarks.parse_remark(text).standing is standing


@pytest.mark.parametrize(
    ("title", "tab"), [("（县级人大）", "Sheet1"), ("", "本县"), ("", "县（上级）")]
)
def test_explicit_level_overrides_the_town_name_in_the_title(title: str, tab: str) -> None:
    sheet_rows = [
        [f"青山镇人大代表名册{title}"],
        ["姓名", "性别", "所在村"],
        ["王春生", "男", "松坪村"],
    ]
    assert values(sheet_rows, "level", tab) == [("county",)]
