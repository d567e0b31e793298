"""Lists of measures, income items, equipment and topics in various layouts."""

from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.parsing.lines import ImportLine, ImportPage
from tests.support.single_sheets import sheet_pages


def pages(name: str, *rows: list[Any]) -> list[ImportPage]:
    return [page for page in sheet_pages(Sheet(name, list(rows)), CONTEXT) if page.register]


def values_of(page: ImportPage, *names: str) -> list[tuple[Any, ...]]:
    lines: list[ImportLine] = [*page.lines]
    return [tuple(line.values.get(name) for name in names) for line in lines]


def test_each_measure_has_its_mark() -> None:
    (plans,) = pages(
        "帮扶计划",
        ["村", "户主", "帮扶代表", "措施一", "落实否", "措施二", "落实否"],
        ["松坪村", "毕翠英", "李椿", "修缮厨房", "是", "发放核桃苗", "否"],
        ["河边村", "鲁文忠", "王春生", "帮助销售茶叶", "是", "", ""],
    )
    assert values_of(plans, "measures", "measures_done") == [
        (("修缮厨房", "发放核桃苗"), 1),
        (("帮助销售茶叶",), 1),
    ]


def test_all_of_the_measures_were_taken_or_some() -> None:
    (plans,) = pages(
        "帮扶计划",
        ["村", "户主", "帮扶代表", "帮扶措施", "落实情况"],
        ["松坪村", "毕翠英", "李椿", "1.修缮厨房；2.送化肥", "全落实了"],
        ["河边村", "鲁文忠", "王春生", "1.帮助销售茶叶；2.送种子", "落实1项，差1项"],
    )
    assert values_of(plans, "measures_done") == [(2,), (1,)]


def test_measure_status_is_read_from_brackets() -> None:
    (plans,) = pages(
        "帮扶计划",
        ["村", "户主", "帮扶代表", "帮扶事项"],
        ["松坪村", "毕翠英", "李椿", "1、修缮厨房（已办）2、送化肥（未办）3、卖茶叶（办理中）"],
        ["河边村", "鲁文忠", "王春生", "送种子（落实了）"],
    )
    assert values_of(plans, "measures", "measures_done") == [
        (("修缮厨房", "送化肥", "卖茶叶"), 1),
        (("送种子",), 1),
    ]


def test_income_with_one_row_per_item() -> None:
    (households,) = pages(
        "联系户收入核算",
        ["村", "户主", "家庭人口", "联系代表", "收入项目", "金额（元）"],
        ["松坪村", "毕翠英", 2, "李椿", "工资性收入", 14000],
        ["", "", "", "", "经营性收入", 22700],
        ["河边村", "鲁文忠", 3, "王春生", "工资性收入", 0],
        ["", "", "", "", "经营性收入", 30400],
    )
    assert values_of(households, "income__wage", "income__business") == [(14000, 22700), (0, 30400)]


def test_numbers_stand_below_their_labels_in_a_form() -> None:
    (session,) = pages(
        "六次会议",
        ["人民代表大会会议情况登记表"],
        ["会议名称", "第六届人民代表大会第六次会议"],
        ["会议时间", "2025年1月16日"],
        ["会议地点", "镇政府四楼会议室"],
        ["代表出席情况", "应出席", "出席", "请假", "缺席"],
        ["", 76, 69, 5, 2],
        ["选举情况", "无选举事项"],
    )
    assert values_of(session, "due", "present", "leave", "absent") == [(76, 69, 5, 2)]
    (line,) = session.lines
    assert [line.cells[name] for name in ("due", "present", "absent")] == ["B6", "C6", "E6"]


def test_a_sign_in_list_gives_its_activities() -> None:
    rows = [
        [title, kind, f"2025-0{month}-11 15:37", person, state]
        for month, (title, kind) in enumerate(
            [
                ("走访困难群众", "走访慰问"),
                ("返乡农民工座谈会", "座谈交流"),
                ("政策宣讲", "政策宣讲"),
            ],
            1,
        )
        for person, state in [("李椿", "已签到"), ("王春生", "已签到"), ("陈立新", "请假")]
    ]
    roll, held = pages("签到明细", ["活动名称", "活动类型", "开始时间", "代表", "签到状态"], *rows)
    assert (roll.register, held.register) == ("G10", "G15")
    assert values_of(held, "event__title", "present")[:2] == [
        ("走访困难群众", 2),
        ("返乡农民工座谈会", 2),
    ]


def test_homes_list_gives_each_homes_equipment() -> None:
    homes, things = pages(
        "联络站",
        ["联络站", "所在村", "挂牌日期", "验收", "桌椅", "电脑", "书柜"],
        ["松坪村联络站", "松坪村", "2019-03-26", "已通过", "有", "有", "有"],
        ["河边村联络站", "河边村", "2020-06-30", "待验收", "有", "无", "有"],
    )
    assert (homes.register, things.register) == ("G04", "G05")
    assert values_of(homes, "state") == [("accepted",), ("built",)]


def test_a_time_limit_above_the_table_gives_each_line_a_deadline() -> None:
    (papers,) = pages(
        "代表建议",
        ["承办单位从交办那天起，三个月内书面答复代表。"],
        ["号", "提出日期", "领衔代表", "建议题目", "主办单位", "交办日期", "答复日期"],
        [
            1,
            "2023年3月5日",
            "李椿",
            "关于加固河堤的建议",
            "水利站",
            "2023年3月14日",
            "2023年5月12日",
        ],
        [2, "2023年4月18日", "王春生", "关于修路的建议", "规建办", "2023年4月25日", ""],
    )
    assert [str(due) for (due,) in values_of(papers, "due_on")] == ["2023-06-14", "2023-07-25"]


def test_equipment_listed_by_condition_is_read() -> None:
    (things,) = pages(
        "设施清点",
        ["联络站", "现有可用", "损坏未修复", "已采购未到位", "标配中缺少"],
        ["松坪村联络站", "桌椅11套，电脑2台", "打印机1台", "", "书柜"],
        ["河边村联络站", "桌椅8套，书柜3个", "", "电脑2台", ""],
    )
    assert values_of(things, "item", "quantity", "condition") == [
        ("桌椅", 11, None),
        ("电脑", 2, None),
        ("打印机", 1, "broken"),
        ("桌椅", 8, None),
        ("书柜", 3, None),
        ("电脑", 2, "ordered"),
    ]


def test_presidium_decisions_are_read_as_topics() -> None:
    (meetings,) = pages(
        "主席团会议",
        ["次数", "会议日期", "议定事项", "应到", "实到"],
        [1, "2023年1月8日", "1、审定日程；2、确定监督议题", 9, 9],
        [2, "2023年3月8日", "听取建议督办进度", 9, 8],
    )
    assert [len(topics) for (topics,) in values_of(meetings, "topics")] == [2, 1]
