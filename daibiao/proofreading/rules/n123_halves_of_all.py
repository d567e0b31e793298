"""N123 两部分合起来不是全部：男代表占72%，女代表占38%。"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_HALVES = (("男", "女"), ("党员", "非党员"), ("满意", "不满意"), ("赞成", "不赞成"))
_SHARE = r"[^，。；、率\d]{0,8}?(?:占|为|是)?(?:总数的|全部的)?(?P<%s>\d{1,2}(?:\.\d{1,2})?)[%%％]"
_BOTH = tuple(
    when_used(
        rf"(?:^|(?<=[，。；、：中])){one}{_SHARE % 'one'}[，、；]{other}(?P<at>{_SHARE % 'other'})"
    )
    for one, other in _HALVES
)
_ALL, _ROUNDED = 100, Decimal("0.2")


def check(page: Page) -> Iterator[Hit]:
    for pattern in _BOTH:
        for match in pattern.finditer(page.text):
            total = Decimal(match["one"]) + Decimal(match["other"])
            if abs(total - _ALL) > _ROUNDED:
                yield Hit(match.start("other"), match.end(), {"total": total})


RULE = Rule(
    code="N123",
    kind="percent_mismatch",
    name="两部分合起来不是全部",
    level=Level.WARNING,
    message="两部分合起来是{total}%，不是100%",
    why="一半改了，另一半忘了改。",
    authority="算术",
    check=by_line(check, *_BOTH),
    bad=("本届代表中，男代表占72%，女代表占38%。",),
    good=(
        "本届代表中，男代表占72%，女代表占28%。",
        "男代表出席率92%，女代表出席率95%。",
        "满意的占80%，基本满意的占15%，不满意的占5%。",
    ),
)
