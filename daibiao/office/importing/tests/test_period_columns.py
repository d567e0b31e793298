"""Tables with periods in their headings, and sheets that are parts of one table."""

from typing import Any

import pytest

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.office.importing.pipeline import pages
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding, WorkbookContext

CONTEXT = WorkbookContext(town="云台镇", year=2025, villages=("东沟村", "西沟村"))
VOTES = ["满意", "基本满意", "不满意"]


def read(*tables: list[list[Any]], names: tuple[str, ...] = ("Sheet1",)) -> list[ImportPage]:
    sheets = []
    for name, rows in zip(names, tables, strict=True):
        width = max(map(len, rows))
        sheets.append(Sheet(name, [[*row, *[""] * (width - len(row))] for row in rows]))
    return list(pages(Workbook(sheets, "xlsx"), CONTEXT))


def texts_of(lines: list[ImportLine], *names: str) -> list[tuple[str, ...]]:
    values = ([line.values.get(name) for name in names] for line in lines)
    return [tuple(str(getattr(value, "text", value)) for value in line) for line in values]


def test_two_rounds_beside_each_other_are_two_appraisals() -> None:
    (page,) = read(
        [
            ["单位", "5月20日（第一轮）", "", "", "11月18日（整改后再评）"],
            ["", *VOTES, *VOTES],
            ["供水站", 29, 12, 7, 44, 2, 1],
            ["卫生院", 42, 5, 3],
        ],
        names=("评议得票",),
    )
    assert (page.register, page.unread) == ("G19", [])
    assert texts_of([*page.lines], "unit", "held_on", "satisfied") == [
        ("供水站", "2025-05-20", "29"),
        ("卫生院", "2025-05-20", "42"),
        ("供水站", "2025-11-18", "44"),
    ]


@pytest.mark.parametrize(
    "headings", [["2024年", "2025年"], ["2024年述职时间", "2025年述职时间"], [2024, 2025]]
)
def test_a_column_for_each_year_holds_its_reports(headings: list[Any]) -> None:
    (page,) = read(
        [
            ["代表", *headings],
            ["王明", "9月12日", "10月8日"],
            ["李红", "", "4月17日、9月18日"],
            ["周文", "12月5日", "计划"],
        ],
        names=("代表述职进度",),
    )
    lines = sorted(page.lines, key=lambda line: line.row)
    days = {(line.row, str(line.values.get("event__held_on"))) for line in lines}
    assert page.register == "G20"
    assert {(2, "2024-09-12"), (2, "2025-10-08"), (4, "2024-12-05")} <= days
    assert [line.row for line in lines if line.standing is LineStanding.PLANNED] == [4]


def test_months_marked_as_planned_and_done() -> None:
    (page,) = read(
        [
            ["工作", "3月", "4月", "5月", "6月"],
            ["代表培训", "○", "●"],
            ["春耕视察", "", "●"],
            ["代表述职", "", "", "", "○"],
            ["○ 打算这个月做　● 这个月做完了"],
        ],
        names=("人大工作一张图",),
    )
    assert page.register == "G07"
    assert texts_of([*page.lines], "due", "state") == [
        ("2025-03", "done"),
        ("2025-04", "done"),
        ("2025-06", "open"),
    ]


def test_a_sheet_with_few_lines_is_understood_by_the_others() -> None:
    headings = ["号", "户主", "联系代表", "人口", "情况"]
    kinds = ["脱贫", "监测", "普通", "脱贫"]
    read_pages = read(
        [headings, [1, "赵培", "韦信", 3, "普通"]],
        [headings, *([i, f"庞{i}", "盘开", 3, kind] for i, kind in enumerate(kinds, 1))],
        names=("东沟村", "西沟村"),
    )
    lines = [line for page in read_pages for line in page.lines]
    assert [line.values["status"] for line in lines] == [
        *("general", "lifted", "monitored", "general", "lifted"),
    ]


def test_topics_in_columns_of_their_own_that_come_again() -> None:
    (page,) = read(
        [
            ["时间", "议题一", "议题二", "议题三"],
            ["2025.3.1", "研究召开人代会"],
            ["2025.4.1", "研究召开人代会", "听取建议办理汇报"],
            ["2025.5.1", "通过年度计划"],
            ["2025.6.1", "研究召开人代会", "听取建议办理汇报", "研究代表补选"],
        ],
        names=("主席团会议",),
    )
    assert [len(line.values["topics"]) for line in page.lines] == [1, 2, 1, 3]


def test_an_ending_in_the_post_column() -> None:
    half = ["姓名", "性别", "党派", "村、职务"]
    (page,) = read(
        [
            [*half, *half],
            ["王建国", "", "党", "东沟村书记", "李桂英", "女", "", "已去世"],
            ["赵大山", "", "", "2025年6月25日辞去代表", "钱小梅", "女", "", "西沟村调解员"],
        ],
        names=("代表名册",),
    )
    ended = [line.standing is LineStanding.ENDED for line in page.lines]
    assert ended == [False, True, True, False]
