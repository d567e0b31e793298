"""Common variations of a table: parent headings, extra columns, local wording."""

import datetime as dt
from typing import Any

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.samples import CONTEXT, lines, page, values
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import ProblemSeverity

NAMES = ("王春生", "李二梅", "赵有田", "孙桂兰", "周大明", "陈立新")
VILLAGES = ("松坪", "槐崖", "上滩", "下滩", "松坪", "槐崖")
MARKS = [[n, name, "出席", "请假" if n == 2 else "出席"] for n, name in enumerate(NAMES, 1)]


@pytest.mark.parametrize(
    "header",
    [
        [
            ["序号", "代表姓名", "会议或活动的名称及日期", ""],
            ["", "", "镇人大七次会议（2023年1月9日）", "育苗技术培训（2023年3月20日）"],
        ],
        [
            ["序号", "代表姓名", "2023年1月9日", "2023年3月20日"],
            ["", "", "镇人大七次会议", "育苗技术培训"],
        ],
    ],
)
def test_second_header_row_of_events_marks_an_attendance_table(header: list[list[Any]]) -> None:
    read = lines([["代表出勤情况表"], *header, *MARKS])
    events = {(line.values["event__title"], line.values["event__held_on"]) for line in read}
    assert events == {
        ("镇人大七次会议", dt.date(2023, 1, 9)),
        ("育苗技术培训", dt.date(2023, 3, 20)),
    }
    assert len(read) == 12


def test_an_equipment_matrix_takes_any_heading_but_the_checker() -> None:
    homes = [[n, f"{name}村代表之家", 1, 8, 2, "小邓"] for n, name in enumerate(VILLAGES[:4], 1)]
    rows = [["设施情况表"], ["序号", "平台名称", "电脑", "桌椅", "书柜", "核查人"], *homes]
    assert set(values(rows, "item")) == {"电脑", "桌椅", "书柜"}


@pytest.mark.parametrize("heading", ["最后编辑人", "复核同志"])
def test_the_recorder_is_not_a_participant(heading: str) -> None:
    visits = [
        [f"2023.3.{n}", name, "松坪村", f"张{name[1:]}", "郭晓燕"]
        for n, name in enumerate(NAMES, 1)
    ]
    read = lines([["走访记录"], ["走访日期", "走访代表", "村", "户主", heading], *visits])
    assert all("companions" not in line.values for line in read)
    assert read[0].unmapped_cells == (f"{heading}：郭晓燕",)


def test_the_sender_does_not_decide_the_register() -> None:
    rows = [
        ["镇人民代表大会会议召开情况"],
        ["填报单位（盖章）：青山镇人大主席团"],
        ["会议名称", "召开时间", "应到", "实到"],
        ["第七次会议", "2023.1.9", 42, 40],
        ["第八次会议", "2023.8.11", 42, 37],
    ]
    assert page(rows).register == "G08"


def test_answers_identify_their_field() -> None:
    words = ("大会建议", "闭会建议", "会中提出", "平时提出", "大会建议", "闭会建议")
    papers = [
        [n, f"关于第{n}件事的建议", name, "2023.3.1", words[n - 1]]
        for n, name in enumerate(NAMES, 1)
    ]
    rows = [["建议号", "案由", "领衔代表", "提交日期", "建议来源"], *papers]
    assert values(rows, "in_session") == [True, False] * 3


def test_the_towns_villages_are_known_under_any_heading() -> None:
    roster = [[name, place, "男", "2021.1.8"] for name, place in zip(NAMES, VILLAGES, strict=True)]
    rows = [["镇人大代表名册"], ["姓名", "片片", "性别", "当选时间"], *roster]
    assert page(rows).headings["person__village"] == "片片"


def test_both_sides_of_a_dispute_are_its_parties() -> None:
    rows = [
        ["矛盾纠纷登记"],
        ["排查时间", "甲方", "乙方", "纠纷事由", "调处结果"],
        ["2023.3.1", "王春生", "李二梅", "地界不清", "正在调解"],
        ["2023.3.5", "赵有田", "孙桂兰", "排水不畅", "正在调解"],
    ]
    assert [name.text for name in values(rows, "parties")[0]] == ["王春生", "李二梅"]


def test_unknown_status_without_a_date_is_asked_about() -> None:
    done = [[f"第{n}项活动", f"{n}月", f"2023.{n}.9", "已完成"] for n in range(1, 5)]
    rows = [["年度工作计划"], ["工作内容", "计划时间", "完成时间", "完成情况"], *done]
    last = lines([*rows, ["外出考察", "5月", "", "已剥离"]])[-1]
    assert "state" not in last.values
    assert [problem.kind for problem in last.problems] == [ProblemSeverity.DOUBTFUL]


def test_year_before_a_meeting_number_is_ignored() -> None:
    held = [[f"2023年第{n}次主席团会议", f"2023.{n}.9", "研究工作"] for n in range(1, 4)]
    assert values([["会议次序", "召开时间", "议题"], *held], "number", "主席团") == [1, 2, 3]


def test_small_tables_of_villages_are_no_forms() -> None:
    def sheet(village: str, many: int) -> Sheet:
        header = [["序号", "户主姓名", "家庭人口", "家庭年收入", "", "结对代表"]]
        header += [["", "", "", "工资性收入", "转移性收入", ""]]
        homes = [
            [n, f"{village[0]}{NAMES[n - 1][1:]}", n, 900 * n, 70 * n, "田竹生"]
            for n in range(1, many + 1)
        ]
        return Sheet(village, [[f"联系户摸底表（{village}）"], *header, *homes])

    sheets = [
        sheet(village, 4 + n % 3)
        for n, village in enumerate(("柳村", "麻村", "葛村", "沙村", "杜村"))
    ]
    read = list(pages(Workbook(sheets, "xlsx"), CONTEXT))
    assert [(one.register, one.layout) for one in read] == [("G24", "table")] * 5


VISITS = [["走访记录"], ["走访日期", "走访代表", "村", "户主", "备注"]]


@pytest.mark.parametrize(
    "remark",
    ["经核实予以注销", "与上次重复，已合并", "手误", "因故未果", "错报，剔除"],
)
def test_remark_that_may_void_its_row_is_asked_about(remark: str) -> None:
    (line,) = lines([*VISITS, ["2023.3.1", "王春生", "松坪村", "张三", remark]])
    assert [(p.code, p.evidence) for p in line.problems if p.kind is ProblemSeverity.DOUBTFUL] == [
        ("remark_unclear", None)
    ]


@pytest.mark.parametrize("remark", ["苹果滞销", "询问医保报销", "反映误工费", "不是重复走访"])
def test_other_remarks_with_the_same_characters_are_not_asked_about(remark: str) -> None:
    (line,) = lines([*VISITS, ["2023.3.1", "王春生", "松坪村", "张三", remark]])
    assert line.standing == "confirmed"
    assert all(problem.kind is not ProblemSeverity.DOUBTFUL for problem in line.problems)


def test_not_held_on_schedule_is_read_as_postponed() -> None:
    rows = [
        ["会议次序", "召开时间", "议题", "备注"],
        [1, "2023.7.1", "研究工作", "未如期举行，顺延至7月7日"],
    ]
    assert [line.standing for line in lines(rows, "主席团会议")] == ["postponed"]


def test_project_progress_is_read_from_one_column() -> None:
    stages = ("票决入选", "列入候选未入选", "初审未列入候选") * 2
    listed = [[f"第{n}项工程", "2023.1.6", stage, 30] for n, stage in enumerate(stages)]
    rows = [["民生实事项目票决情况"], ["项目名称", "征集时间", "结果", "投资（万元）"], *listed]
    flags = [
        (bool(line.values.get("candidate")), bool(line.values.get("chosen")))
        for line in lines(rows)
    ]
    assert flags[:3] == [(True, True), (True, False), (False, False)]


def test_a_repetitive_column_is_not_the_subject() -> None:
    kinds = ("上户慰问", "视察调研", "学习培训") * 3
    held = [[f"2023.{n}.7", kind, f"到{n}组看望困难群众", 9] for n, kind in enumerate(kinds, 1)]
    rows = [["代表活动流水"], ["日期", "名目", "摘要", "实到人数"], *held]
    assert (page(rows).headings["event__title"], page(rows).headings["kind"]) == ("摘要", "名目")


def test_the_end_of_a_mandate_is_not_its_beginning() -> None:
    header = [["姓名", "性别", "任职情况", "", "电话"], ["", "", "履新日子", "资格终止日期", ""]]
    roster = [[name, "男", "2020-01-08", "2023-03-07" * (name == NAMES[0]), ""] for name in NAMES]
    assert page([["镇人大代表名册"], *header, *roster]).headings["started_on"] == "履新日子"


def test_items_may_be_separated_by_spaces_and_commas() -> None:
    entries = ("桌椅 书柜 电脑", "桌椅，书柜，电脑坏了，还没修", "桌椅、书柜、电脑")
    homes = [
        [len(name), f"{name}村代表之家", things]
        for name, things in zip(VILLAGES, entries, strict=False)
    ]
    assert (
        values([["设施摸底表"], ["序号", "代表之家", "现有设施"], *homes], "item")
        == ["桌椅", "书柜", "电脑"] * 3
    )


def test_a_meeting_without_numbers_is_asked_about_where_its_remark_is_strange() -> None:
    held = [[n, f"2023.{n}.9", 9, 8, "研究工作", ""] for n in range(1, 10)]
    rows = [["会议次序", "召开时间", "应到", "实到", "议题", "备注"], *held]
    last = lines([*rows, [10, "2023.10.9", "", "", "研究工作", "搁一搁"]], "主席团会议")[-1]
    assert [p.code for p in last.problems if p.kind is ProblemSeverity.DOUBTFUL] == [
        "remark_unclear"
    ]


@pytest.mark.parametrize(
    ("heading", "is_paid"),
    [("是否属无固定工资收入代表", False), ("有无固定工资", True), ("有没有固定工资", True)],
)
def test_negatively_worded_heading_inverts_yes_and_no(heading: str, *, is_paid: bool) -> None:
    rows = [["镇人大代表名册"], ["姓名", "性别", "民族", heading], ["王春生", "男", "汉", "是"]]
    assert values(rows, "person__has_fixed_wage") == [is_paid]


@pytest.mark.slow
@pytest.mark.parametrize("total", ["总收入", "全年收入"])
def test_total_column_is_not_added_to_an_income_kind(total: str) -> None:
    header = [["户主", "对接代表", "全年收入/元", "", ""], ["", "", "工资性", "经营性", total]]
    homes = [[name, "田竹生", 900, 70, 970] for name in NAMES]
    assert set(values([["联系户收入摸底"], *header, *homes], "income__wage")) == {900}


def test_home_status_is_read_from_brackets() -> None:
    homes = [
        ["松坪村代表之家", "运行中（已验收）", "2020.6.1"],
        ["槐崖村代表之家", "运行中（未验收）", "2020.6.1"],
    ]
    assert values([["代表之家名称", "当前状态", "挂牌日期"], *homes], "state") == [
        "accepted",
        "built",
    ]


@pytest.mark.parametrize("line", ["导出时间：2023-09-21", "# Exported: 2023-09-21"])
def test_the_day_of_an_export_is_not_that_of_its_rows(line: str) -> None:
    rows = [
        ["第五次会议代表请假登记"],
        [line],
        ["代表姓名", "请假事由", "批准人"],
        ["王春生", "住院", "王主席"],
    ]
    assert values(rows, "event__held_on") == [None]


def test_a_number_may_have_an_exponent() -> None:
    rows = [["培训时间", "培训内容", "参加人数"], ["2023.5.8", "代表法", "4.5E+01"]]
    assert values(rows, "attended") == [45]


def test_few_remarks_do_not_make_a_reception_register() -> None:
    header = ["时间", "哪个家", "排的代表", "实际来的代表", "来了几个群众", "收了几条", "情况"]
    held = [
        [f"2023.{n}.15", "松坪村之家", name, name, n + 2, n, ""] for n, name in enumerate(NAMES, 1)
    ]
    off = [[f"2023.{n}.15", "松坪村之家", "王春生", "", "", "", "没有搞成"] for n in (7, 8)]
    assert values([["代表接待日"], header, *held, *off], "visitors")[:3] == [3, 4, 5]


def test_last_column_that_voids_rows_is_the_remark() -> None:
    header = ["时间", "反映人", "反映内容", "办理结果", "情况"]
    entries = [
        [f"2023.{n}.9", name, f"{n}组的路灯坏了", "已办结", "记错了，不算" * (n == 2)]
        for n, name in enumerate(NAMES, 1)
    ]
    read = lines([["群众意见登记簿"], header, *entries])
    assert [line.standing for line in read[:3]] == ["confirmed", "void", "confirmed"]


@pytest.mark.parametrize("word", ["办理未毕", "处理未果", "落实尚未完"])
def test_unfinished_work_is_not_matched_as_closed(word: str) -> None:
    assert "closed" not in match_choice_codes("Result", word)


def test_sign_in_status_column_gives_each_presence() -> None:
    header = ["参会代表", "会议名称", "召开日期", "签到情况", "未到原因"]
    entries = ("已到", "已请假", "无故未到")
    roll = [
        [name, "镇人大七次会议", "2023.1.11", how, ""]
        for name, how in zip(NAMES, entries, strict=False)
    ]
    assert values([["代表考勤表"], header, *roll], "presence") == ["present", "leave", "absent"]
