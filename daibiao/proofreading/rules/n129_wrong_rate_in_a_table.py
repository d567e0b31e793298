"""N129 表里的比率不符：别的行都是一个算法，这一行不是。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.numbers.by_headings import wrong_in_tables
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule


def check(page: Page) -> Iterator[Hit]:
    for wrong in wrong_in_tables(page):
        if wrong.cell.is_rate:
            start, end = wrong.cell.start, wrong.cell.end
            yield Hit(
                start, end, {"quote": page.text[start:end], "right": plain(round(wrong.right, 1))}
            )


RULE = Rule(
    code="N129",
    kind="percent_mismatch",
    name="表里的比率不符",
    level=Level.WARNING,
    message="照别的行的算法，“{quote}”应为{right}%",
    why="表里改了票数、件数，后面的比率常常忘了重算。",
    authority="算术",
    check=check,
    bad=(
        (
            "项目　赞成票　得票率\n供水　60票　93.8%\n消防　56票　87.5%\n"
            "路灯　52票　84.3%\n彩超　48票　75.0%"
        ),
        (
            "年度　交办　解决　解决率\n2022年　50件　30件　60%\n"
            "2023年　60件　42件　70%\n2024年　75件　57件　81%"
        ),
        "单位 满意 一般 不满意 满意率\n甲 44 5 1 88%\n乙 38 8 4 86%\n丙 41 7 2 82%\n丁 45 5 0 90%",
    ),
    good=(
        (
            "单位　办结　办结率\n水利站　9件　90%\n村建办　12件　80%\n"
            "农办　7件　100%\n民政办　4件　80%"
        ),
        "单位 满意 一般 不满意 满意率\n甲 44 5 1 88%\n乙 38 8 4 76%\n丙 41 7 2 82%\n丁 45 5 0 90%",
    ),
)
