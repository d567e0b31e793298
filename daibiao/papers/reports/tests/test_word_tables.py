"""A number in a table is this year's, narrowed by its row, or visibly open; never last year's."""

import pytest

from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.tests.renewal_helpers import renew
from daibiao.papers.reports.tests.word_table_samples import HOME, NAMES, OTHER_HOME, STEPS, TITLE
from tests.support.token_lines import tokens_of


def figures(table: str, title: str = TITLE) -> list[str | None]:
    text = title + table
    return [one.figure for one in name_figures(text, TownSetting(names=NAMES)) if one.is_cell]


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


def test_table_caption_and_total_row_determine_figures() -> None:
    homes = [f"opinions.received@home={home}" for home in (HOME, OTHER_HOME)]
    table_text = "代表之家\t收集意见（条）\n上滩村\t4\n下滩村\t2\n"
    assert figures(f"{table_text}合计\t6") == [*homes, "+".join(homes)]
    assert figures(f"{table_text}其他\t3\n合计\t9")[-1] == "opinions.received"
    table = "2024年代表建议办理情况表\n承办单位\t交办件数\t已答复\n镇水利站\t4\t3"
    assert figures(table) == [f"suggestions.{step}@lead_unit=镇水利站" for step in STEPS]


def test_a_plan_or_one_home_above_the_table_keeps_it_open() -> None:
    table = "项目\t数量\n接待选民（人次）\t45"
    for above in ("二、下一步工作打算\n", "上滩村代表之家工作情况\n"):
        assert figures(table, TITLE + above) == [None], above
    assert figures(table, "青山镇2024年人大工作要点\n") == [None]
    assert figures("一、视察（次）\tXX", "") == ["inspections.tours"]


@pytest.mark.slow
def test_no_number_of_last_year_stays_without_a_mark() -> None:
    numbers = ("1,234", "+5", "-6", "3/4", "约50", "410")
    for number in numbers:
        assert renew(f"{TITLE}新增车位\t{number}").text.endswith(f"{number}【待核】")
    assert renew(f"{TITLE}新增车位\t５８").text.endswith("58【待核】")
    kept = "序号\t日期\t年度\n1\t5.12\t2024"
    assert renew(TITLE + kept).text.endswith(kept)


def test_bars_separate_columns_like_tabs() -> None:
    table = "主要工作（上年｜本年）\n接待选民（人次）｜198｜221\n收集意见（条）｜164｜187"
    this_year = [figure for figure in figures(table) if figure and "@" not in figure]
    assert this_year == ["reception.visitors", "opinions.received"]


def test_the_year_before_moves_with_its_column() -> None:
    table = "项目\t2023年\t2024年\n收到代表建议（件）\t49\t57"
    assert renew(TITLE + table).text.endswith("项目\t2024年\t2025年\n收到代表建议（件）\t57\t20")


def test_a_table_set_with_spaces_is_a_table() -> None:
    table = "项目  2023年  2024年\n收到代表建议（件）  49  57\n新增车位　3　4"
    assert renew(TITLE + table).text.endswith(
        "项目  2024年  2025年\n收到代表建议（件）  57  20\n新增车位　3【待核】　4【待核】"
    )
    assert renew(f"{TITLE}项目 去年 今年\n收到代表建议 30件 22件").text.endswith("建议 22件 20件")


def test_a_column_in_ten_thousands_is_filled_so() -> None:
    report = renew(f"{TITLE}项目\t金额（万元）\n拨入活动经费\t3.2")
    assert tokens_of(report.draft.paragraphs[-1]) == "拨入活动经费\t【4.5#funds.appropriated/万】"


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("单位：万元\n项目\t金额\n拨入活动经费\t3.3", "拨入活动经费\t4.5"),
        ("项目\t金额\n拨入活动经费\t3.3", "拨入活动经费\t3.3【待核】"),
        ("项目\n上半年\n下半年\n收到代表建议\n13件\n20件", "13件【待核】\n20件【待核】"),
        ("村　名　接待选民　收集意见\n柳湾村　33　22", "柳湾村　33【待核】　22【待核】"),
        ("村 项目 数量\n柳湾村 走访 3次\n收到代表建议 4件", "收到代表建议 4件【待核】"),
        ("1.收到代表建议：44", "1.收到代表建议：20"),
        ("接待选民：333；\n走访……44", "接待选民：333【待核】；\n走访……44【待核】"),
        ("主席团会议：5次/88人次", "主席团会议：6次/88人次【待核】"),
        ("- **收到代表建议**：33件", "- 收到代表建议：20件"),
        ("2023年主要数据\n收到代表建议：22件", "收到代表建议：22件【待核】"),
        ("县人大代表\n提出建议：12件", "提出建议：12件【待核】"),
        ("年度\t收到代表建议\n2023年\t30件\n2024年\t33件", "2024年\t30件【待核】\n2025年\t20件"),
    ],
)
def test_a_table_or_a_list_in_another_shape_is_filled_or_marked(was: str, now: str) -> None:
    assert renew(TITLE + was).text.endswith(now)


@pytest.mark.parametrize(
    "lines",
    [
        "会议日程\n12月20日 上午9:00 第一次全体会议\n12月20日 14:30 分组讨论",
        "主持人 张三 记录 李四\n电话 8123456 传真 8123457",
        "目录\n一、工作回顾……1\n二、打算……5\n附件 1",
    ],
)
def test_numbers_that_count_nothing_stay_as_they_are(lines: str) -> None:
    assert renew(TITLE + lines).text.endswith(lines)
