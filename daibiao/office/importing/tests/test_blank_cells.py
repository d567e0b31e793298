"""A blank cell takes no other record's value, and a row with blanks is neither lost nor silent."""

from typing import Any

import pytest

from daibiao.office.importing.tests.clerk import Clerk, counts
from daibiao.office.importing.tests.samples import lines
from daibiao.office.parsing.lines import FILLED_DOWN, ImportLine

GROUPS = "代表小组 小组名称,组长,活动场所 第一小组,张德明,镇代表之家"
PROJECTS = "民生实事项目 项目名称,实施地点,计划投资(万元),责任单位"
OPINIONS = "群众意见登记簿 日期,反映人,所在村,反映内容"


def read(text: str) -> list[ImportLine]:
    """Return the lines of a sheet, given as its name and its rows with spaces between them."""
    name, *rows = text.split()
    return lines([row.split(",") for row in rows], name)


def texts(text: str, name: str) -> list[Any]:
    values = (line.values.get(name) for line in read(text))
    return [getattr(value, "text", value) for value in values]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        (f"{GROUPS} 第二小组,周文斌,松坪村联络站 第三小组,,上滩村联络站", "leader"),
        (f"{GROUPS} 第二小组,周文斌,松坪村联络站 第三小组,马长青,", "home"),
        (f"{GROUPS} 第二小组,,甲站 第三小组,周文斌,乙站 第四小组,,丙站", "leader"),
        (f"{PROJECTS} 道路硬化,松坪村,60,交通站 堰塘整治,上滩村,9,水利站 路灯改造,,5,", "village"),
        (f"{PROJECTS} 道路硬化,松坪村,60,交通站 堰塘整治,,9, 路灯改造,,5, 冷库,,8,", "village"),
        (f"{PROJECTS} 道路硬化,松坪村,60,交通站 堰塘整治,上滩村,, 路灯改造,下滩村,,", "budget"),
        (f"{PROJECTS} 道路硬化,松坪村,60,交通站 堰塘整治,上滩村,, 路灯改造,下滩村,,", "unit"),
        (
            f"{OPINIONS} 3.1,高田,松坪村,水窖漏水 3.2,何苗,上滩村,路灯不亮 3.3,林谷,,渠道淤堵",
            "village",
        ),
        (
            f"{OPINIONS} 3.1,高田,松坪村,水窖漏水 3.2,何苗,同上,路灯不亮 3.3,林谷,,渠道淤堵",
            "village",
        ),
        (
            "代表名册 姓名,性别,所在村 张德明,男,松坪村 周文斌,男,上滩村 李秀英,女,",
            "person__village",
        ),
        (
            (
                "代表建议台账 收到时间,建议标题,领衔代表 1.20,关于修路的建议,李秀英"
                " 1.20,关于修塘的建议,陈志强 1.20,关于校车的建议,"
            ),
            "lead",
        ),
        (
            "接待日登记 日期,代表之家,接待人次 2.15,镇代表之家,6 4.15,松坪村联络站,3 5.15,,4",
            "event__home",
        ),
    ],
)
def test_a_record_of_its_own_keeps_its_blank(text: str, name: str) -> None:
    first, *_, last = texts(text, name)
    assert first is not None
    assert last is None


def test_a_leader_holds_for_the_rows_of_that_group_only() -> None:
    text = (
        "代表小组 小组名称,组长,代表姓名 第一小组,张德明,李秀英 第一小组,,王建国"
        " 第二小组,,马长青 第二小组,,朱红霞"
    )
    assert texts(text, "leader") == ["张德明", "张德明", None, None]


def test_a_log_has_each_day_once_also_after_the_title() -> None:
    rows = [
        f"张德明,高{name},{f'3.{at + 1}' if at % 2 == 0 else ''}"
        for at, name in enumerate("天田山川林谷石泉")
    ]
    days = texts(f"联系选民登记簿 走访代表,户主,走访时间 {' '.join(rows)}", "visited_on")
    assert [day.day for day in days] == [1, 1, 3, 3, 5, 5, 7, 7]


@pytest.mark.slow
def test_a_village_that_heads_its_rows_is_filled_down_with_a_notice(clerk: Clerk) -> None:
    rows = ["东坡村,3.1,高田,水窖漏水", ",3.2,何苗,路灯不亮", ",3.3,林谷,渠道淤堵"]
    text = f"群众意见登记簿 所在村,日期,反映人,反映内容 {' '.join(rows)}"
    assert texts(text, "village") == ["东坡村"] * 3
    (sheet,) = clerk.load(clerk.file(*text.split())).files[0].sheets
    assert [asked.problem.code for asked in sheet.filled_down] == [FILLED_DOWN]
    assert "“所在村”只写在每组的第一行，下面空着的按同一组登记。" in sheet.notices


@pytest.mark.parametrize(
    ("text", "name", "count"),
    [
        (f"{GROUPS} 第二小组,周文斌, 第三小组,,", "name", 3),
        (f"{GROUPS} 第二小组,, 第三小组,周文斌,", "name", 3),
        (f"{GROUPS} 第二小组,周文斌, 以下空白,,", "name", 2),
        (f"{GROUPS} 第二小组,周文斌, 共2个小组,,", "name", 2),
        (f"{PROJECTS} 松坪村道路硬化,松坪村,60,交通站 上滩村文化广场,,,", "name", 2),
        (f"{PROJECTS} 道路工程,,, 通组路工程,松坪村,6, 水利工程,,, 堰塘工程,上滩村,9,", "name", 2),
        ("代表名册 姓名,性别,所在村 张德明,男,松坪村 周文斌,男,上滩村 李秀英,,", "person__name", 3),
    ],
)
def test_a_row_with_only_a_name_like_the_others_is_a_record(
    text: str, name: str, count: int
) -> None:
    assert len({*texts(text, name)}) == count


@pytest.mark.slow
def test_a_group_with_only_its_name_is_written(clerk: Clerk) -> None:
    rows = [
        "小组名称,组长,副组长,活动场所",
        "第一小组,王春生,,",
        "第二小组,李二梅,,",
        "第三小组,,,",
    ]
    assert counts(clerk.load(clerk.file("代表小组", *rows))) == {"new": 3}


def test_a_last_name_unlike_the_others_is_warned_of(clerk: Clerk) -> None:
    file = clerk.file(*f"{PROJECTS} 道路硬化,东坡村,60,交通站 路灯改造,,, 以下空白,,,".split())
    (sheet,) = clerk.load(file, accept=True).files[0].sheets
    assert [text.partition("。")[0] for text in sheet.warnings] == [
        "第3行只写了“路灯改造”，没有读作记录"
    ]


def test_a_project_that_lost_the_vote_was_a_candidate(clerk: Clerk) -> None:
    rows = ["道路硬化,2025-01-20,是", "文化广场,2025-01-20,否", "冷库,,否"]
    clerk.load(clerk.file("民生实事项目", "项目名称,票决日期,是否票决确定", *rows), accept=True)
    figures = clerk.figures("livelihood")
    assert (figures["candidates"], figures["chosen"]) == (2, 1)


def test_a_ledger_row_without_an_amount_is_warned_of(clerk: Clerk) -> None:
    rows = ["2025-01-10,财政拨入,50000,", "2025-01-22,会务费,,", "2025-03-12,资料费,,1200"]
    verdict = clerk.load(clerk.file("经费台账", "日期,摘要,收入,支出", *rows))
    assert counts(verdict) == {"new": 3}
    (sheet,) = verdict.files[0].sheets
    assert sheet.warnings == ["第3行没有写金额，收支合计不含这一笔，请核对后补填。"]
