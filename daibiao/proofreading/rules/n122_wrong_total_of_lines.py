"""N122 分行列出的各项与合计不符。"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import one_kind, plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_TOTAL = when_used("^(?:合计|共计|总计|小计|总数|总共|共)[：:，]?")
_LONGEST, _FEWEST = 30, 2


def check(page: Page) -> Iterator[Hit]:
    """一组：6起 / 二组：9起 / 合计：15起, each on a line of its own."""
    parts: list[Decimal] = []
    unit = ""
    for line in page.lines:
        inside = page.quantities_in(line.start, line.end) if len(line.text) <= _LONGEST else ()
        one = inside[0] if len(inside) == 1 else None
        if one is None or line.text[one.end - line.start :].strip("。；，、") or not one.is_exact:
            parts = []
            continue
        if unit and not one_kind(one.unit, unit):
            parts = []
        if _TOTAL.match(line.text):
            if len(parts) >= _FEWEST and sum(parts) != one.value:
                says = {"total": plain(sum(parts, Decimal(0))), "said": plain(one.value)}
                yield Hit(one.start, one.end, says)
            parts = []
        else:
            parts.append(one.value)
            unit = one.unit


RULE = Rule(
    code="N122",
    kind="sum_mismatch",
    name="分行列出的各项与合计不符",
    level=Level.WARNING,
    message="上面各行相加得{total}，这里是{said}",
    why="分行列出的数，谁都会顺手加一遍。",
    authority="公开报告中的实例：分项相加与合计差一",
    check=check,
    bad=("各组排查情况如下：\n一组：6起\n二组：9起\n三组：7起\n合计：23起",),
    good=(
        "各组排查情况如下：\n一组：6起\n二组：9起\n三组：7起\n合计：22起",
        "一组：6起\n二组：9名\n合计：23名",
    ),
)
