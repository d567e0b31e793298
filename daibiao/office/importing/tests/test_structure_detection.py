"""Unfamiliar tables are recognised by their structure."""

import datetime as dt
from typing import Any

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.parsing.lines import ImportLine, LineStanding, WorkbookContext

CONTEXT = WorkbookContext(town="云台镇", year=2025, villages=("东沟村", "西沟村"))


def read(*rows: list[Any], called: str = "Sheet1") -> dict[str, list[ImportLine]]:
    width = max(map(len, rows))
    sheet = Sheet(called, [[*row, *[""] * (width - len(row))] for row in rows])
    found = pages(Workbook([sheet], "xlsx"), CONTEXT)
    return {str(page.register): list(page.lines) for page in found}


def test_stacked_forms_are_recognised_by_repeated_labels() -> None:
    names = ("东沟村", "西沟村", "果品合作社")
    forms: list[list[Any]] = [["云台镇代表之家（一家一档）"]]
    for at, name in enumerate(names, 1):
        forms += [
            [f"档案{at}"],
            ["阵地全称", f"{name}代表之家", "级别", "村级" if at < 3 else "产业"],
            ["坐落村屯", names[at % 2], "授牌日期", f"2023-5-{at}"],
            ["建设阶段", "已开放", "主事代表", ""],
            ["现有物品", f"桌椅{at}套、电脑1台、书柜2个"],
            ["说明事项", ""],
            [],
        ]
    by_register = read(*forms)
    assert [line.values["name"] for line in by_register["G04"]] == [
        f"{name}代表之家" for name in names
    ]
    assert [line.row for line in by_register["G04"]] == [3, 10, 17]
    assert len(by_register["G05"]) == 9


def test_direction_column_splits_income_and_expense() -> None:
    lines = read(
        ["发生日", "收或支", "经济内容", "金额（元）"],
        ["2025-1-1", "上年留存", "", 900],
        ["2025-2-1", "收", "镇财政下达代表经费", 5000],
        ["2025-3-1", "支", "视察用车", 300],
        ["2025-3-2", "支", "培训教材", 200],
        called="经费流水",
    )["G32"]
    assert [line.values.get("income") for line in lines] == [900, 5000, None, None]
    assert [line.values.get("expense") for line in lines] == [None, None, 300, 200]


def test_counts_are_read_before_or_after_their_nouns() -> None:
    lines = read(
        ["值守日", "值守阵地", "接待实绩"],
        ["2025-1-5", "东沟村代表之家", "来访4人；意见2条"],
        ["2025-2-5", "西沟村代表之家", "来访3人，意见1条"],
        ["2025-3-5", "东沟村代表之家", "6人来访，提3条"],
        ["2025-4-5", "东沟村代表之家", "来访2人，意见2条"],
        called="接待日值守",
    )["G14"]
    assert [line.values["visitors"] for line in lines] == [4, 3, 6, 2]
    assert [line.values["items"] for line in lines] == [2, 1, 3, 2]


def test_an_example_row_is_skipped_and_an_arrow_is_a_ditto_mark() -> None:
    lines = read(
        ["登记号", "递交日", "第一署名", "建议名称", "说明事项"],
        ["填法", "年-月-日", "王某", "关于××村××的建议", ""],
        ["001", "2025-1-15", "王大山", "关于修路的建议", ""],
        ["002", "↑", "李红", "关于架桥的建议", ""],
        ["002", "↑", "周文", "关于通水的建议", "号码重登，内容不同，按两件计"],
        ["004", "2025-3-2", "赵小兰", "关于种树的建议", "署名人申请撤件"],
    )["G12"]
    assert [line.row for line in lines] == [3, 4, 5, 6]
    assert [line.values["received_on"] for line in lines[:3]] == [dt.date(2025, 1, 15)] * 3
    assert {line.standing.name for line in lines} == {"CONFIRMED"}
    assert lines[3].facts["fate"] == "withdrawn"


def test_group_headcounts_are_summed_by_event() -> None:
    lines = read(
        ["代表分团考勤"],
        ["代表团", "应到", "实到", "准假", "未准假缺席", "未准假缺席人", "说明事项"],
        ["2025年1月15日 星期三　镇第十九届人大第六次会议"],
        ["第一代表团", 18, "14人", 3, 1, "于景梅"],
        ["第二代表团", 12, 9, 1, 2, "1.张志军\n2.宋宝芬"],
        ["小计", 30, 23, 4, 3],
        ["2025年3月20日 星期四　水稻育苗技术课"],
        ["第一代表团", 17, 15, 2, 0],
        ["第二代表团", 12, "十人", 2, "无"],
        called="分团考勤",
    )["G10"]
    counts = [line for line in lines if "due" in line.values]
    assert [line.values["event__title"] for line in counts] == [
        "镇第十九届人大第六次会议",
        "水稻育苗技术课",
    ]
    names = ("due", "present", "leave", "absent")
    numbers = [[line.values[name] for name in names] for line in counts]
    assert numbers == [[30, 23, 4, 3], [29, 25, 4, 0]]
    away = [line.values["person"].text for line in lines if "person" in line.values]
    assert away == ["于景梅", "张志军", "宋宝芬"]


def test_groups_with_their_day_in_each_line_are_added_up_too() -> None:
    lines = read(
        ["2025年代表参会考勤汇总"],
        ["日期", "会议或活动", "代表小组", "应到", "实到", "请假", "缺席"],
        ["2025-1-15", "第六次人代会", "第一组", 10, 9, 1, 0],
        ["2025-1-15", "第六次人代会", "第二组", 12, 10, 1, 1],
        ["2025-3-2", "春耕视察", "第一组", 10, 8, 2, 0],
        ["2025-3-2", "春耕视察", "第二组", 12, 12, 0, 0],
    )["G10"]
    assert [(line.values["due"], line.values["present"]) for line in lines] == [(22, 19), (22, 20)]


def test_a_single_date_in_a_sideways_table_applies_to_all_units() -> None:
    lines = read(
        ["评议日", "2025-5-28"],
        ["部门", "镇水利中心", "镇卫生院", "镇派出所"],
        ["发票", 71, 71, 71],
        ["收票", 71, 70, 71],
        ["满意", 60, 58, 64],
        ["基本满意", 9, 10, 5],
        ["不满意", 2, 2, 2],
        called="满意票",
    )["G19"]
    assert [line.values["held_on"] for line in lines] == [dt.date(2025, 5, 28)] * 3


def test_dissolved_group_note_and_suspect_amount_unit_are_detected() -> None:
    groups = read(
        ["组号", "片区村屯", "全体组员（标注职务）", "在册"],
        ["第一组", "东沟村", "王大山（组长）、李红", "2位"],
        ["第二组", "西沟村", "周文（组长）、赵小兰", "2位"],
        ["机关组", "2024年底取消，人员分到各组"],
        called="小组花名",
    )["G06"]
    assert [line.standing.name for line in groups] == ["CONFIRMED", "CONFIRMED", "CANCELLED"]
    projects = read(
        ["民生实事进度"],
        ["投资一栏单位：万元"],
        ["实事名称", "提出日", "投资", "承办方"],
        ["通屯路大修", "2025-1-9", 20, "镇交通办"],
        ["排水渠清挖", "2025-1-3", 8.5, "镇水利站"],
        ["厕所改造", "2025-1-5", 120000, "镇水利站"],
    )["G21"]
    assert [problem.code for problem in projects[2].problems] == ["unit_suspect"]


def test_a_missed_visit_does_not_count_and_keeps_its_text() -> None:
    visits = read(
        ["代表走访联系户记录"],
        ["走访日期", "走访代表", "户主", "谈话内容", "备注"],
        ["2025-03-05", "秦风", "李桂英", "问收入", ""],
        ["2025-03-06", "秦风", "王大山", "问收入", "农户外出，未见到"],
    )["G23"]
    assert [line.standing for line in visits] == [LineStanding.CONFIRMED, LineStanding.CANCELLED]
    opinions = read(
        ["群众意见登记"],
        ["反映日期", "反映人", "所在村", "反映内容", "办理结果", "备注"],
        ["2025-03-05", "李桂英", "东沟村", "路灯不亮", "已办结", ""],
        ["2025-03-06", "王大山", "西沟村", "垃圾没人拉", "已办结", "上门三次，未见到人"],
        ["2025-03-07", "赵有田", "西沟村", "水压太低", "已办结", "催过，工作人员未入户"],
    )["G13"]
    assert [line.standing for line in opinions] == [LineStanding.CONFIRMED] * 3
