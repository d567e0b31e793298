"""N124 平均数和各份不符：95分、92分、88分、81分，平均却是90分。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.numbers.totals import added
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind, plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_MEAN = when_used(r"^平均(?!每)[\u4e00-\u9fff]{0,6}$")
_NEXT = when_used(r"^[，、；和][^，、；。\d]{1,10}$")
_SPEAKS_OF_IT = when_used(r"平均|各\d")
_MANY, _FEW = 3, 2
# 共评选10名，其中第一、第二小组各3名，第三、第四小组各2名
_ONE = r"[\u4e00-\u9fff]{2,8}"
_EACH = when_used(
    rf"(?P<who>{_ONE}(?:[、和与]{_ONE})+)各(?P<each>\d{{1,4}})(?P<unit>[名人个件条次票份])"
)
_SHARED_OUT = when_used(
    r"(?:共|总共|一共|总计|合计|分配|名额)[\u4e00-\u9fff]{0,6}?(?P<all>\d{1,5})(?P<unit>[名人个件条次票份])"
    r"[\u4e00-\u9fff]{0,8}[，：；](?:其中[，：]?)?$"
)


def check(page: Page) -> Iterator[Hit]:
    for sentence in page.sentences:
        if "平均" in sentence.text:
            yield from _means(page.text, page.quantities_in(sentence.start, sentence.end))
        if "各" in sentence.text:
            yield from _shared_out(sentence.start, sentence.text)


def _means(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """Of at least three that stand in one row before it."""
    for at, mean in enumerate(inside):
        if not _MEAN.search(mean.noun) or not mean.is_exact:
            continue
        row = [mean]
        for before in reversed(inside[:at]):
            between = text[before.end : row[0].start]
            if not (one_kind(before.unit, mean.unit) and before.is_exact and _NEXT.match(between)):
                break
            row.insert(0, before)
        parts = row[:-1]
        if len(parts) >= _MANY:
            right = added(parts) / len(parts)
            exponent = mean.value.normalize().as_tuple().exponent
            places = Decimal(1).scaleb(min(0, exponent) if isinstance(exponent, int) else 0)
            if abs(right - mean.value) >= places:
                why = f"前面{len(parts)}个数平均是{plain(round(right, 1))}{mean.unit}"
                yield Hit(mean.start, mean.end, {"quote": text[mean.start : mean.end], "why": why})


def _shared_out(begin: int, sentence: str) -> Iterator[Hit]:
    """Where the whole is told before several groups of which each has as many."""
    groups = [*_EACH.finditer(sentence)]
    if len(groups) < _FEW:
        return
    whole = _SHARED_OUT.search(sentence, 0, groups[0].start())
    rest = sentence[groups[0].start() : groups[-1].end()]
    if whole and len(re.findall(r"\d+", rest)) == len(groups):
        total = sum(len(re.split("[、和与]", g["who"])) * int(g["each"]) for g in groups)
        if total != int(whole["all"]):
            start, end = begin + groups[0].start(), begin + groups[-1].end()
            why = f"各份加起来是{total}{whole['unit']}，前面说共{whole['all']}{whole['unit']}"
            yield Hit(start, end, {"quote": rest, "why": why})


RULE = Rule(
    code="N124",
    kind="sum_mismatch",
    name="平均数和各份不符",
    level=Level.WARNING,
    message="“{quote}”算得不对：{why}",
    why="打分和分名额时，各份就写在旁边，看的人一加就知道。",
    authority="算术",
    check=by_line(check, _SPEAKS_OF_IT),
    bad=(
        "验收结果是：柳树村96分，上桥村92分，下桥村88分，平均90分。",
        "共推荐12名，其中第一、第二小组各4名，第三、第四小组各3名。",
    ),
    good=(
        "验收结果是：柳树村96分，上桥村92分，下桥村88分，平均92分。",
        "柳树村、上桥村、下桥村平均得分分别为95.5分、92分、88分，平均91.8分。",
        "共推荐12名，其中第一、第二小组各4名，第三、第四小组各2名。",
        "共推荐12名，其中第一、第二小组各4名，第三小组4名。",
    ),
)
