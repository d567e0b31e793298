"""A number in a table is this year's, narrowed by its row, or visibly open; never last year's."""

from __future__ import annotations

from daibiao.prose.lexicon.vocabulary import Named
from daibiao.prose.quantities.slots import find_slots
from daibiao.reports.drafts.beginning import draft_of
from daibiao.reports.renewing.tables.numbers import cell_bindings
from daibiao.reports.tests.test_compose import written

TITLE = "青山镇2024年人大工作总结\n"
HOME = "上滩村人大代表之家"
OTHER_HOME, STEPS = "下滩村人大代表之家", ("assigned", "replied")
NAMES = {
    "下滩村": (Named("village", "下滩村"), Named("home", OTHER_HOME)),
    "下滩村代表之家": (Named("home", OTHER_HOME),),
    "镇水利站": (Named("unit", "镇水利站"),),
    "上滩村": (Named("village", "上滩村"), Named("home", HOME)),
    "上滩村代表之家": (Named("home", HOME),),
    "代表张三": (Named("person", "张三"),),
}


def figures(table: str, title: str = TITLE) -> list[str | None]:
    text = title + table
    return [binding.figure for binding in cell_bindings(text, find_slots(text), NAMES)]


def test_row_and_heading_are_read_together() -> None:
    for table, wanted in (
        (
            "项目\t数量\n接待选民（人次）\t45\n化解矛盾纠纷\t4",
            ["reception.visitors", "disputes.settled"],
        ),
        ("村名\t收集意见（条）\n上滩村\t4\n别的村\t5", ["opinions.received@village=上滩村", None]),
        ("代表之家\t接待选民人次\n上滩村\t4", [f"reception.visitors@event__home={HOME}"]),
        (
            "时间\t接待选民（人次）\n一季度\t4\n3月\t5",
            [f"reception.visitors@in={n}" for n in ("1-3", "3")],
        ),
        ("姓名\t提出建议（件）\n李四\t4", [None]),
        (
            "指标\t2024年\t2023年\n收到代表建议（件）\t51\t57",
            ["suggestions.received", "suggestions.received@against=last_year"],
        ),
        ("项目\t次数\n合计\t5\n其中：视察\t2", [None, None]),
    ):
        assert figures(table) == wanted, table


def test_what_stands_over_a_table_and_its_last_row_are_read_with_it() -> None:
    homes = [f"opinions.received@home={home}" for home in (HOME, OTHER_HOME)]
    table_text = "代表之家\t收集意见（条）\n上滩村\t4\n下滩村\t2\n"
    assert figures(f"{table_text}合计\t6") == [*homes, "+".join(homes)]
    assert figures(f"{table_text}其他\t3\n合计\t9")[-1] == "opinions.received"
    table = "2024年代表建议办理情况表\n承办单位\t交办件数\t已答复\n镇水利站\t4\t3"
    assert figures(table) == [f"suggestions.{step}@lead_unit=镇水利站" for step in STEPS]


def test_a_plan_or_one_home_above_the_table_keeps_it_open() -> None:
    table = "项目\t数量\n接待选民（人次）\t45"
    for above in ("二、下一步工作打算\n", "2024年上半年工作情况\n", "上滩村代表之家工作情况\n"):
        assert figures(table, TITLE + above) == [None], above
    assert figures(table, "青山镇2024年人大工作要点\n") == [None]
    assert figures("一、视察（次）\tXX", "") == ["inspections.tours"]


def test_no_number_of_last_year_stays_without_a_mark() -> None:
    numbers = ("1,234", "+5", "-6", "3/4", "约50", "410")
    for number in numbers:
        assert written(f"{TITLE}新增车位\t{number}").text.endswith(f"{number}【待核】")
    assert written(f"{TITLE}新增车位\t５８").text.endswith("58【待核】")
    kept = "序号\t日期\t年度\n1\t5.12\t2024"
    assert written(TITLE + kept).text.endswith(kept)


def test_bars_part_columns_as_tabs_do() -> None:
    table = "主要工作（上年｜本年）\n接待选民（人次）｜198｜221\n收集意见（条）｜164｜187"
    this_year = [figure for figure in figures(table) if figure and "@" not in figure]
    assert this_year == ["reception.visitors", "opinions.received"]


def test_the_year_before_moves_with_its_column() -> None:
    table = "项目\t2023年\t2024年\n收到代表建议（件）\t49\t57"
    assert written(TITLE + table).text.endswith("项目\t2024年\t2025年\n收到代表建议（件）\t57\t20")


def test_a_table_set_with_spaces_is_a_table() -> None:
    table = "项目  2023年  2024年\n收到代表建议（件）  49  57\n新增车位　3　4"
    assert written(TITLE + table).text.endswith(
        "项目  2024年  2025年\n收到代表建议（件）  57  20\n新增车位　3【待核】　4【待核】"
    )
    assert written(f"{TITLE}项目 去年 今年\n收到代表建议 30件 22件").text.endswith("建议 22件 20件")


def test_a_column_in_ten_thousands_is_filled_so() -> None:
    report = written(f"{TITLE}项目\t金额（万元）\n拨入活动经费\t3.2")
    assert draft_of(report).paragraphs[-1].tokens == "拨入活动经费\t【4.5#funds.appropriated/万】"
