"""Totals that follow their parts: A3名、B12名，共24人; 合计：2110."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from daibiao.proofreading.numbers.another import is_made_of, may_be_a_slip, stand_alone
from daibiao.proofreading.numbers.totals import OUTCOME, added, parts_before
from daibiao.proofreading.parts.quantities import Quantity, plain
from daibiao.proofreading.rule import Hit
from daibiao.proofreading.searching.when_used import when_used

_TOTAL_BEHIND = when_used(
    r"(?:合计|共计|总计|一共|总共|加起来|合起来|加在一起|相加"
    r"|(?<=[，；。、])(?:(?:以上)?[二两三四五六七八九全][个项次级处条批年期镇村乡县站组类户人者][\u4e00-\u9fff]{0,4})?(?:总共|共有|共)"
    r"|(?<=，)[两三四五]年(?:累计|合计|共计?)|(?<=[，；。、])总(?:长度?|投资|投入|面积|数|额|人数|里程|重|产量|支出|收入|经费))[：:]?[\u4e00-\u9fff“”]{0,6}$"
)
_OF_A_TOTAL = frozenset("共计总加合")  # each of those words has one
_HALVES = when_used(r"上半年.*下半年|一季度.*四季度", re.DOTALL)
_OF_THE_YEAR = when_used(r"(?<=[，；。])全年[\u4e00-\u9fff]{0,6}$")
_BARE_TOTAL = when_used(r"(?:合计|共计|总计)[：:]?\s*(\d+(?:\.\d+)?)(?=[。；，\s]|$)")
_DONE = when_used("完工|竣工|剩|其中|还有|尚有")
# 前三类合计60名; 加上镇级的，总数为10个: the words say which parts, and not the row
_OF_SOME = when_used(
    r"[前后][两二三四五][类项个][^，]*$|，满意[和与及]基本满意[^，]*$|[两三]级[^，]*$|(?:加上|连同)[^，\d]*，[^，]*$|连同[^，]*，[^，]*$"
)
_NO_ROW = when_used("其中|[增减升降][至到]|人均|平均|应到|两[项期地者区]|。|中，")
_ANOTHER_SIDE = when_used("支出")
_FOR_EACH = when_used("[每各][\u4e00-\u9fff]{1,6}$")
_LONG_LEAD = 16
_IN_A_ROW = "、"
_OWN_NOUN = 4  # 共有代表 says no more than 共
_REACH, _LEAD = 160, 8


def totals_behind(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """A3名、B12名，共24人."""
    for index, total in enumerate(inside[1:], 1):
        begin = max(0, total.start - _LONG_LEAD)
        near = text[begin : total.start]
        may_lead = not _OF_A_TOTAL.isdisjoint(near)
        lead = _TOTAL_BEHIND.search(text, begin, total.start) if may_lead else None
        is_of_a_year = lead is None and "全年" in near
        if is_of_a_year and _HALVES.search(text, inside[0].start - _LEAD, total.start):
            lead = _OF_THE_YEAR.search(text, begin, total.start)
        if lead:
            clause = re.split("[，。；]", text[max(0, total.start - _REACH) : total.start])[-2:]
            if OUTCOME.search(lead[0]) or _OF_SOME.search("，".join(clause)):
                continue
            # 三个小组合起来38人: how many groups is no part
            pause = max(text.rfind(mark, 0, lead.start()) for mark in "，；。、")
            before = [q for q in inside[:index] if q.start < pause or pause < 0]
            parts = parts_before(text, before, lead.start(), total.unit)
            # 代表活动费69600元，按58名代表每人1200元计算: the parts reach further back
            has_a_price = any(_FOR_EACH.search(q.noun) for q in parts)
            # 2023年5项，完工4项，剩下的一项: what became of them is no part
            first = [q for q in parts if not (OUTCOME.search(q.noun) or _DONE.search(q.noun))]
            if added(first) == total.value or _is_added_to(parts, inside[:index], total):
                continue
            if _is_of_others(text, lead[0], parts, total):
                continue
            if not has_a_price and not _counts_another_thing(lead[0], parts, total):
                where = (lead.start(), total.end)
                yield from _compared(text, parts, total.value, where)


def _is_of_others(text: str, lead: str, parts: Sequence[Quantity], total: Quantity) -> bool:
    """Some of the numbers before it make it, and they are no plain row: 由246名减至228名."""
    if not parts or any(q.noun.endswith("共") for q in parts[1:]):
        return bool(parts)  # each is a total of its own
    if not parts[0].noun and text.endswith(_IN_A_ROW, 0, parts[0].start):
        return True  # 学校食堂、两家超市和三家卤菜店: one of the row has no number
    if _ANOTHER_SIDE.search(total.noun) and not any(_ANOTHER_SIDE.search(q.noun) for q in parts):
        return "收入" in text[parts[0].start - _LONG_LEAD : total.start]
    is_plain = not _NO_ROW.search(text, parts[0].start - len(parts[0].noun), total.start)
    sizes = (2,) if "两" in lead + total.noun else range(2, len(parts))
    return not is_plain and is_made_of(total.value, parts, sizes)


def _is_added_to(parts: Sequence[Quantity], before: Sequence[Quantity], total: Quantity) -> bool:
    """收入4620万元，…。加上补助1380万元，总计6000万元: to any number told before."""
    if not parts or "加上" not in parts[-1].noun:
        return False
    return total.value - parts[-1].value in {quantity.value for quantity in before}


def _counts_another_thing(lead: str, parts: Sequence[Quantity], total: Quantity) -> bool:
    """14个村、1个社区，共有村民小组97个: the total has a noun of its own, and is far off.

    So is 意见201条，解决168条。共收到代表建议24件, less than one of its parts.
    """
    is_far_off = total.value > 2 * added(parts) or any(q.value > total.value for q in parts)
    has_own_thing = total.thing and not any(q.thing[:2] == total.thing[:2] for q in parts)
    return bool(len(lead) > _OWN_NOUN or has_own_thing) and is_far_off


def bare_totals(text: str, inside: Sequence[Quantity], end: int) -> Iterator[Hit]:
    """合计：2110 has no unit of its own; its parts say which."""
    if not inside:
        return
    for match in _BARE_TOTAL.finditer(text, inside[0].end, end):
        before = [q for q in inside if q.end <= match.start()]
        parts = parts_before(text, before, match.start(), before[-1].unit)
        yield from _compared(text, parts, Decimal(match[1]), match.span())


def _compared(
    text: str, parts: Sequence[Quantity], said: Decimal, where: tuple[int, int]
) -> Iterator[Hit]:
    """The nearest two, three or all parts may be meant, but none of a row with 、 is left out."""
    begins = [n for n in range(len(parts) - 1) if n == 0 or text[parts[n - 1].end] not in _IN_A_ROW]
    # 收到36件。按内容分，…: what stands in an earlier sentence is seldom a part
    begins.sort(key=lambda n: "。" in text[parts[n].end : parts[-1].start])
    sums = [added(parts[n:]) for n in begins]
    if not sums or said in sums or not all(part.is_exact for part in parts):
        return
    is_plain = stand_alone(text, where[0], len(parts) + 1)
    is_plain = is_plain and not _NO_ROW.search(text, parts[0].start, where[1])
    if is_plain or any(may_be_a_slip(said, total) for total in sums):
        yield Hit(*where, {"total": plain(sums[0]), "said": plain(said)})
