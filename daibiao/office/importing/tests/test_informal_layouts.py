"""Informal layouts: questions as headings, multi-row records, two registers in one table."""

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.tests.informal_sheets import CONTEXT, read_sheet
from daibiao.office.parsing.lines import LineStanding
from tests.support.single_sheets import sheet_pages


def test_questions_as_headings_and_stages_as_states() -> None:
    lines = read_sheet(
        ["哪天说的", "您怎么称呼？", "您是哪个村的？", "您想说点什么？", "当前环节"],
        ["3.5", "李桂英", "东沟村", "路灯不亮", "已转办，办好了"],
        ["3.6", "王大山", "西沟村", "垃圾没人拉", "处理中"],
        ["3.7", "王大山", "西沟村", "拨错号码", "无效"],
        ["3.8", "测试", "西沟村", "测试", ""],
    )["G13"]
    assert [line.values.get("result") for line in lines] == ["closed", "open", None, None]
    assert [line.standing for line in lines[2:]] == [LineStanding.VOID, LineStanding.VOID]
    assert str(lines[0].values["village"]) == "东沟村"


def test_one_report_with_an_opinion_in_each_line() -> None:
    lines = read_sheet(
        ["序号", "专项报告", "报告单位", "听取日期", "审议意见", "落实情况"],
        [1, "关于污水治理工作情况的报告", "镇环保所", "2025.3.12", "明确牵头部门", "已落实"],
        ["", "", "", "", "按季度公布进度", ""],
        ["", "", "", "", "加强宣传到户", "已落实"],
        [2, "关于粮食生产工作情况的报告", "镇农业办", "2025.4.2", "台账要真实", "已落实"],
        merged=[(1, 1, 3, 1), (1, 3, 3, 3)],
    )["G18"]
    assert [line.values["opinions"] for line in lines] == [3, 1]


def test_days_with_counted_visitors_are_no_visitor_log() -> None:
    hosts = ["秦风、朱来荣", "镇人大代表许红霞", "陈 宏伟", "王兰芳、邓新民"]
    by_register = read_sheet(
        ["值班日期", "接待地点", "排班人员", "到岗代表", "来访", "意见数", "上报否"],
        *(
            [f"2025-0{n}-15", "东沟村联络站", host, host, n + 4, 2, "是否"[n % 2]]
            for n, host in enumerate(hosts, 1)
        ),
    )
    assert list(by_register) == ["G14"]
    assert [line.values["visitors"] for line in by_register["G14"]] == [5, 6, 7, 8]


def test_a_visitor_log_feeds_two_registers() -> None:
    by_register = read_sheet(
        ["接待日期", "联络站", "进站代表", "来访选民", "同来人数", "反映事项", "结果"],
        ["2025-01-15", "东沟村联络站", "秦风、朱来荣", "胡有芳", "", "机耕路塌了", "在办"],
        ["", "", "", "郝桂贵", 2, "地租拖着不给", "办结"],
        ["2025-02-15", "西沟村联络站", "秦风", "谢永清", 1, "电线打火花", "办结"],
        merged=[(1, 0, 2, 0), (1, 1, 2, 1), (1, 2, 2, 2)],
    )
    days = [(line.values["visitors"], line.values["items"]) for line in by_register["G14"]]
    assert days == [(4, 2), (2, 1)]
    assert len(by_register["G13"]) == 3


def test_deputies_marked_among_the_mediators() -> None:
    line, *_ = read_sheet(
        ["排查时间", "村", "类型", "简要情况", "调解人员（人大代表加*）", "调处结果", "调成时间"],
        ["2025.1.8", "东沟村", "邻里纠纷", "争界", "夏新琴、孟明珍*", "写了协议", "2025.1.20"],
        ["2025.1.9", "东沟村", "邻里纠纷", "争水", "夏新琴", "写了协议", "2025.1.21"],
        ["2025.2.9", "西沟村", "债务纠纷", "欠款", "陆强*", "写了协议", "2025.2.21"],
    )["G22"]
    assert [name.text for name in line.values["deputies"]] == ["孟明珍"]


def test_stacked_transposed_tables_are_read() -> None:
    half = [
        ["站名", "东沟村联络站", "西沟村联络站", "镇联络站"],
        ["级别", "村级", "村级", "镇级"],
        ["挂牌时间", "2022年8月4日", "2021年5月2日", "2025年2月1日"],
        ["站长", "赵山", "石桂山", "方永民"],
        ["建设情况", "已验收", "已验收", "停用"],
    ]
    other = [
        [row[0], *(f"北{cell}" for cell in row[1:])] if row[0] == "站名" else row for row in half
    ]
    pages = sheet_pages(Sheet("Sheet1", [*half, ["", "", "", ""], *other]), CONTEXT)
    assert sum(len(list(page.lines)) for page in pages if page.register == "G04") == 6
