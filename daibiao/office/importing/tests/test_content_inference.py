"""Meaning inferred from cells, sums and order where no heading is known."""

import datetime as dt
from typing import Any

import pytest

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import ImportPage
from tests.support.single_sheets import sheet_pages


def pages(name: str, *rows: list[Any]) -> list[ImportPage]:
    return [page for page in sheet_pages(Sheet(name, list(rows)), CONTEXT) if page.register]


def values_of(page: ImportPage, *names: str) -> list[tuple[Any, ...]]:
    return [tuple(line.values.get(name) for name in names) for line in page.lines]


def test_the_owner_in_a_title_does_not_decide_the_register() -> None:
    (sessions,) = pages(
        "人民代表大会",
        ["历次人民代表大会"],
        ["填报：青山镇人大主席团"],
        ["大会全称", "会议起止日期", "出席情况", "大会日程", "人事选举"],
        ["十九届五次会议", "2023年1月20日", "应到62、实到57、请假4、缺席1", "1）听取报告；", "无"],
        ["十九届六次会议", "2023年7月18日", "应到63、实到50、请假12、缺席1", "1）补选；", "无"],
    )
    assert sessions.register == "G08"
    assert values_of(sessions, "due", "present", "leave", "absent") == [
        (62, 57, 4, 1),
        (63, 50, 12, 1),
    ]


def test_groups_of_people_are_counted_under_any_heading() -> None:
    (courses,) = pages(
        "专题课堂",
        ["上课日期", "课程名称", "授课老师", "到课人员"],
        ["2023年3月1日", "柑橘修枝", "农技员", "代表17+群众72"],
        ["2023年4月1日", "医保新规定", "专干", "代表15+群众48"],
        ["2023年5月1日", "测土配方", "农技员", "代表23人，群众26人"],
    )
    assert values_of(courses, "deputies", "residents") == [(17, 72), (15, 48), (23, 26)]


def test_things_listed_in_a_cell_are_a_line_each() -> None:
    (things,) = pages(
        "物资清单",
        ["家站", "已配物资", "购置金额（元）"],
        ["松坪村代表之家", "桌椅7套；书柜1个；电脑2台；公示栏1块（已订购，未到货）", 16018],
        ["槐崖村代表之家", "桌椅8套；书柜1个；电脑1台", 11450],
    )
    equipment = values_of(things, "item", "quantity", "condition")
    assert equipment[:4] == [
        ("桌椅", 7, "good"),
        ("书柜", 1, "good"),
        ("电脑", 2, "good"),
        ("公示栏", 1, "ordered"),
    ]
    assert len(equipment) == 7


def test_ticked_columns_give_the_absence_type() -> None:
    (away,) = pages(
        "请假登记",
        ["代表", "请假原因", "准假", "无故缺席", "批假人"],
        ["赵有田", "外出务工", "√", "", "人大主席"],
        ["李椿", "", "", "√", ""],
        ["毕翠英", "生病", "√", "", "人大主席"],
    )
    assert values_of(away, "presence") == [("leave",), ("absent",), ("leave",)]


def test_yearless_dates_starting_in_december_begin_last_year() -> None:
    days = ["12月4日", "12月28日", "1月3日", "2月4日", "5月9日", "9月2日"]
    (opinions,) = pages(
        "群众意见",
        ["日期", "反映人", "反映问题", "办理结果"],
        *([day, "李椿", f"第{at}户门前路灯不亮", "已办结"] for at, day in enumerate(days, 1)),
    )
    read = [first.year for (first,) in values_of(opinions, "received_on")]
    assert read == [2022, 2022, 2023, 2023, 2023, 2023]


def test_due_date_heading_is_not_read_as_completion_date() -> None:
    heads = ["日期", "反映人", "反映内容", "要求办结时间", "办理结果", "办结时间"]
    done = [["3月8日", "李椿", "路灯不亮", "", "办结", "4月9日"]] * 3
    (opinions,) = pages(
        "群众意见登记簿", heads, *done, ["5月2日", "鲁文忠", "缺水", "6月2日", "办结", "5月9日"]
    )
    assert values_of(opinions, "resulted_on", "due_on")[0] == (dt.date(2023, 4, 9), None)


@pytest.mark.parametrize(
    ("choices", "text", "meant"),
    [
        ("Result", "准备办结", "open"),
        ("Result", "预计下月办结", "open"),
        ("Result", "经催促已解决", "closed"),
        ("Result", "已协调交通所解决", "closed"),
        ("Result", "尽快解决了", "closed"),
        ("FindingState", "改正中", "open"),
        ("FindingState", "月底前已整改", "done"),
        ("FindingState", "已督促整改到位", "done"),
        ("FindingState", "按要求完成整改", "done"),
        ("Outcome", "争取达成协议", "open"),
        ("HomeState", "县人大验收过关", "accepted"),
        ("Route", "形成书面建议", "suggestion"),
        ("Route", "转农业农村办", "township"),
    ],
)
def test_intended_outcome_is_not_matched_as_completed(choices: str, text: str, meant: str) -> None:
    assert match_choice_codes(choices, text) == (meant,)
