"""N128 表里的数算不出：别的行都是几项相加，这一行不是。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.numbers.by_headings import wrong_in_tables
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule


def check(page: Page) -> Iterator[Hit]:
    for wrong in wrong_in_tables(page):
        if not wrong.cell.is_rate:
            start, end = wrong.cell.start, wrong.cell.end
            yield Hit(start, end, {"quote": page.text[start:end], "right": plain(wrong.right)})


RULE = Rule(
    code="N128",
    kind="sum_mismatch",
    name="表里的合计不符",
    level=Level.WARNING,
    message="按表里别的数相加，“{quote}”应为{right}",
    why="表里改了一个数，同一行、同一列的合计常常忘了改。",
    authority="算术",
    check=check,
    bad=(
        "一季度：受理18件，办结17件。\n二季度：受理25件，办结22件。\n合计：受理43件，办结41件。",
        (
            "甲　1200万元　960万元　80%\n乙　800万元　520万元　65%\n"
            "丙　400万元　160万元　40%\n合计　2400万元　1740万元　—"
        ),
        "姓名 基础分 加分 总分\n甲 90 6.5 96.5\n乙 88 5 95\n丙 87 4 91\n丁 85 2 87",
        "小组|活动|走访\n一组|6|40\n二组|5|38\n三组|7|52\n合计|18|120",
    ),
    good=(
        "姓名 基础分 加分 总分\n甲 90 6.5 96.5\n乙 88 5 93\n丙 87 4 91\n丁 85 2 87",
        "小组|活动|走访\n一组|6|40\n二组|5|38\n三组|7|52\n合计|18|130",
        "序号 村 户数 人口\n1 甲村 310 1200\n2 乙村 280 1010\n3 丙村 190 760\n4 丁村 220 905",
    ),
)
