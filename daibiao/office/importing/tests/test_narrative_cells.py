"""Attendance, votes and payments written as colloquial sentences."""

import datetime as dt

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.detect.unknown_sheets import LETTER
from daibiao.office.importing.tests.informal_sheets import CONTEXT, read_sheet
from daibiao.office.parsing.lines import LineStanding
from tests.support.single_sheets import sheet_pages


def test_all_came_resolves_to_the_deputies_on_duty() -> None:
    lines = read_sheet(
        ["日期", "在哪儿", "排的谁", "来的谁", "来了几个群众", "记了几条意见"],
        ["1月20日", "东沟村代表之家", "田丰年、罗雪莲", "都来了", 2, 1],
        ["2月20日", "东沟村代表之家", "田丰年、杨全德（西沟）", "都来了", 2, 1],
        ["3月20日", "西沟村代表之家", "李世忠、海秀花", "只有李世忠来了", 4, 2],
        ["4月20日", "西沟村代表之家", "李世忠、海秀花", "海秀花没来", 4, 2],
    )["G14"]
    came = [[name.text for name in line.values["received_by"]] for line in lines]
    assert came == [["田丰年", "罗雪莲"], ["田丰年", "杨全德"], ["李世忠"], ["李世忠"]]
    assert lines[1].values["received_by"][1].note == "西沟"


def test_seat_held_since_the_general_election_has_no_start_date() -> None:
    lines = read_sheet(
        ["姓名", "男女", "村", "哪级代表", "啥时候当选"],
        ["田兰香", "女", "东沟村", "乡", "2021年换届"],
        ["罗万宝", "男", "西沟村", "乡", "2024年6月26日补选"],
    )["G01"]
    assert "started_on" not in lines[0].values
    assert not any(problem.kind == "doubtful" for problem in lines[0].problems)
    assert lines[1].values["started_on"] == dt.date(2024, 6, 26)


def test_one_row_pays_each_person_named() -> None:
    lines = read_sheet(
        ["日期", "啥事", "领钱的代表", "每人几天", "一天多少钱", "一共发了", "说明"],
        ["3月5日", "七次会议", "马守信、李得林", "2天", "100元", "400元", ""],
        [
            "4月5日",
            "集中学习",
            "马守信、李得林、苏进福",
            "1天",
            "100元",
            "200元",
            "苏进福没领，退回了",
        ],
        ["5月5日", "视察", "马守信、苏进福", "1天", "100元", "200元", ""],
    )["G33"]
    assert [(line.values["deputy"].text, line.values["amount"]) for line in lines] == [
        ("马守信", 200),
        ("李得林", 200),
        ("马守信", 100),
        ("李得林", 100),
        ("马守信", 100),
        ("苏进福", 100),
    ]
    assert all(line.standing is LineStanding.CONFIRMED and not line.problems for line in lines)


def test_votes_in_a_sentence() -> None:
    sentence = "发票46张，收回45张，其中有效票{}张、废票{}张。满意34票，基本满意8票，不满意2票。"
    lines = read_sheet(
        ["日期", "评谁", "投票结果"],
        ["11月12日", "乡卫生院", sentence.format(44, 1)],
        ["11月12日", "乡水利站", sentence.format(44, 1)],
        ["11月12日", "乡派出所", sentence.format(45, 0)],
    )["G19"]
    votes = ("issued", "returned", "valid", "void_ballots", "satisfied")
    assert [lines[0].values[name] for name in votes] == [46, 45, 44, 1, 34]


def test_absentees_and_reasons_are_read_around_a_colon() -> None:
    lines = read_sheet(
        ["代表到会请假登记", "", "", "", "", ""],
        ["日期", "啥会、啥活动", "应到", "实到", "请假的（为啥）", "没请假没来的"],
        ["1月14日", "乡人大第八次会议", 47, 44, "白淑珍：住院、张克俭：出差", "苏成虎"],
        ["4月16日", "学习代表法", 47, 45, "虎德山：外地打工", "白永清"],
    )["G10"]
    numbers = [line.values for line in lines if "due" in line.values]
    assert [(counts["present"], counts["leave"], counts["absent"]) for counts in numbers] == [
        (44, 2, 1),
        (45, 1, 1),
    ]
    away = [line.values["person"].text for line in lines if "person" in line.values]
    assert away == ["白淑珍", "张克俭", "苏成虎", "虎德山", "白永清"]


def test_all_boards_of_a_home_in_one_cell() -> None:
    lines = read_sheet(
        ["代表之家", "挂上去的日子", "挂的啥", "几块", "后来换过没有"],
        ["东沟村代表之家", "2019年6月20日", "代表职责、学习制度、接待制度", 3, "没换"],
        [
            "西沟村代表之家",
            "2018年9月5日",
            "代表职责、学习制度",
            2,
            "2025年7月24日取下旧的《学习制度》，换了一块新的",
        ],
    )["G30"]
    hung = [(line.values["board"], line.values.get("taken_down_on")) for line in lines]
    renewed = dt.date(2025, 7, 24)
    assert hung == [
        ("代表职责", None),
        ("学习制度", None),
        ("接待制度", None),
        ("代表职责", None),
        ("学习制度", renewed),
        ("学习制度", None),
    ]
    assert lines[-1].values["put_up_on"] == renewed


def test_chosen_projects_and_one_of_last_year() -> None:
    lines = read_sheet(
        ["2025年人代会票决的民生实事项目", "", "", "", ""],
        ["项目", "得了几票", "花多少钱", "干完了没有", "说明"],
        ["东沟村装路灯", 41, "16.5万元", "11月20日完工", ""],
        ["西沟村幸福院改造", 40, "38万元", "还没干完", ""],
        ["东沟村卫生室搬迁", 39, "13万元", "4月10日完工", "去年票决的，没干完转到今年的"],
    )["G21"]
    assert [line.values["chosen"] for line in lines] == [True, True, True]
    assert [line.values["collected_on"].year for line in lines] == [2025, 2025, 2024]
    assert lines[2].values["completed_on"] == dt.date(2025, 4, 10)


def test_a_meeting_whose_numbers_stand_in_one_sentence() -> None:
    line, *_ = read_sheet(
        ["会议名称", "青山乡第十九届人民代表大会第八次会议"],
        ["开会时间", "2025年1月14日至15日"],
        ["到会情况", "应到代表47人，实到42人，请假3人，没请假也没来的2人。"],
        ["通过的决议", "（一）关于乡人民政府工作报告的决议；（二）关于2025年财政预算的决议"],
    )["G08"]
    numbers = {name: line.values[name] for name in ("due", "present", "leave", "absent")}
    assert numbers == {"due": 47, "present": 42, "leave": 3, "absent": 2}


def test_handover_note_is_not_read_as_a_register() -> None:
    rows = [["周老师："], ["这些表都是县人大统一的格式，列不要删。"], ["在建的先空着。"]]
    page, *_ = sheet_pages(Sheet("交接说明", rows), CONTEXT)
    assert (page.register, page.why, page.top) == (None, LETTER, [])


def test_an_export_repeats_the_meeting_beside_each_topic() -> None:
    lines = read_sheet(
        ["主席团会议议题"],
        ["会议编号", "会议日期", "议题序号", "议题", "主持人"],
        ["ZXT-01", "2025-01-03", 1, "审议人代会筹备方案", "庄文娟"],
        ["ZXT-01", "2025-01-03", 2, "听取代表资格审查情况", "庄文娟"],
        ["ZXT-02", "2025-02-13", 1, "确定建议交办单位", "庄文娟"],
    )["G09"]
    assert [len(line.values["topics"]) for line in lines] == [2, 1]
