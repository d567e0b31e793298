"""So many, each with so much, makes so much: 12个村每村4次，全年共48次."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from daibiao.proofreading.numbers.another import may_be_a_slip, stand_alone
from daibiao.proofreading.parts.quantities import Quantity, one_kind
from daibiao.proofreading.searching.when_used import compiled, when_used

_EACH = when_used(
    r"(?P<mean>平均)?每(?:个|一)?(?P<of>季度|月|[名位个户村人家次期场组周站所天件处条亩镇乡校社支队台份本套间辆张册盏座])"
    r"[\u4e00-\u9fff]{0,12}$"
)
_IN_ALL = when_used(r"(?:共计|合计|总计|一共|总共|共|全年|累计)[\u4e00-\u9fff]{0,8}$|^小?计$")
_DIVIDED = when_used(r"[\u4e00-\u9fff]{0,8}，?(?:平均)?[分编][成为作]")
# 每人100元，32人共发放3200元
_TOGETHER = ("共", "合计", "总共", "一共")
_FROM_TO = when_used(
    r"(?P<month>\d{1,2})月(?P<day>\d{1,2})日[至到—–-](?:(?P=month)月)?(?P<end>\d{1,2})日[^。；\n\d]*$"
)
_REACH = 40
_OF_MANY = when_used("(?:代表们?|委员|小组|各[村站组]|支部)每")  # 代表每月报送1条
_EXPLAINED = when_used("只|仅|除外|另有|缺额")  # 有两个村只推荐了1人
_OF_A_YEAR = {"月": Decimal(12), "季度": Decimal(4)}
_PERSONS = frozenset("名位人")
_CAME = when_used("(?<!应)到会|参加|参训|接待")
_ROUGH = when_used(r"不少于|不低于|至少|以上|不超过|最多|左右|以内|约")


@dataclass(frozen=True)
class Product:
    """`told` should have been `right`."""

    told: Quantity
    each: Quantity
    times: Decimal
    right: Decimal


def ill_multiplied(text: str, inside: Sequence[Quantity]) -> Iterator[Product]:
    """Totals and averages that do not follow from what falls to each."""
    for each in inside:
        match = _EACH.search(each.noun)
        if match is None or not each.is_exact or _ROUGH.search(each.noun):
            continue
        if match["of"] in _OF_A_YEAR and _OF_MANY.search(each.noun, 0, match.start() + 1):
            continue
        others = [q for q in inside if q != each and q.is_exact]
        own = _of_what(each.noun, match)
        mine = [q for q in others if not own or _is_called_so(q, own)]
        times = _how_many(mine, match["of"], text, each.start) or _days(
            match["of"], text[max(0, each.start - _REACH) : each.start]
        )
        totals = [
            q
            for q in others
            if (one_kind(q.unit, each.unit) or _are_the_same_people(q, each))
            and q.value != times
            and (
                (_IN_ALL.search(q.noun) and (q.start > each.start or match["mean"]))
                or _is_shared(text, q, each, is_mean=bool(match["mean"]))
            )
            and not _of_another_place(each.noun, text[each.end : q.start])
            and (not q.thing or not each.thing or q.thing[0] == each.thing[0])
        ]
        is_uneven = times and totals and abs(totals[0].value - each.value * times) < times
        if is_uneven and _DIVIDED.match(text, totals[0].end):
            continue  # 112名代表编成11个小组，每组10名
        if times and totals and _is_of_another(text, each, totals[0], others, times):
            continue
        if (
            times
            and len(totals) == 1
            and not _EXPLAINED.search(text, totals[0].end, inside[-1].end)
        ):
            yield from _compared(text, totals[0], each, times, is_mean=bool(match["mean"]))


def _is_of_another(
    text: str, each: Quantity, total: Quantity, others: Sequence[Quantity], times: Decimal
) -> bool:
    """Behind a ； other things are told; or another number of the sentence comes out."""
    comes_out = (q.value * times == total.value or q.value == each.value * times for q in others)
    is_apart = "；" in text[each.end : total.start] and not total.noun.startswith(_TOGETHER)
    return is_apart or any(comes_out)


def _of_what(noun: str, match: re.Match[str]) -> str:
    """项目 of 每个项目查看: what has no measure of its own."""
    return noun[match.end("of") :][:2] if match["of"] == "个" else ""


def _is_called_so(quantity: Quantity, own: str) -> bool:
    """发现问题18个 has nothing to do with 每个项目; 12个村每个 has."""
    told = quantity.noun + quantity.thing
    return quantity.unit != "个" or own in told or "每" in quantity.thing


def _are_the_same_people(total: Quantity, each: Quantity) -> bool:
    """每天安排6名代表, 共出动代表126人次."""
    is_so = total.unit == "人次" and each.unit in _PERSONS and len(each.thing) > 1
    return is_so and each.thing[:2] in total.noun + total.thing


def _days(of: str, before: str) -> Decimal | None:
    """10月8日至28日，每天."""
    told = _FROM_TO.search(before) if of == "天" else None
    days = int(told["end"]) - int(told["day"]) + 1 if told else 0
    return Decimal(days) if days > 1 else None


def _is_shared(text: str, total: Quantity, each: Quantity, *, is_mean: bool) -> bool:
    """接待群众180人次，平均每次15人次; 24名代表分成4个小组，每组6人."""
    if total.start > each.start or total.value <= each.value:
        return False
    begin = max(text.rfind(mark, 0, total.start) for mark in "。\n") + 1
    is_first = text.count("每", begin, each.start) == 1  # 平均每村2次 tells another mean
    # 应到60人，平均每次到会55人 are the same people again
    are_others = each.unit not in _PERSONS or (
        bool(_CAME.search(total.noun)) and total.value >= 2 * each.value
    )
    is_alone = is_first and total.unit == each.unit and are_others
    return (is_mean and is_alone) or bool(_DIVIDED.match(text, total.end))


def _of_another_place(noun: str, between: str) -> bool:
    """全县平均每月8人次，我镇全年35人次."""
    return bool(re.search("全[县市省]", noun) and re.search("[我本][镇乡]|村", between))


def _how_many(others: Sequence[Quantity], of: str, text: str, before: int) -> Decimal | None:
    """每村 goes with 12个村, 每户 with 8户, 每月 with the twelve of a year."""
    told = {
        q.value
        for q in others
        if (q.start < before or _is_of_all(text, q.end, of))
        and (q.unit == of or {q.unit, of} <= _PERSONS or _is_called(text, q.end, of))
    }
    if len(told) == 1:
        return told.pop()
    return None if told else _OF_A_YEAR.get(of)


def _is_called(text: str, end: int, of: str) -> bool:
    """12个村, 4个代表小组."""
    behind = text[end : end + 8]
    called = rf"[\u4e00-\u9fff]{{0,4}}?{of}(?![\u4e00-\u9fff]?[级民长])"
    return of in behind and bool(compiled(called).match(behind))


def _is_of_all(text: str, end: int, of: str) -> bool:
    """32人共发放, 6个村共安装."""
    return text.startswith((*_TOGETHER, *(of + told for told in _TOGETHER)), end)


def _compared(
    text: str, total: Quantity, each: Quantity, times: Decimal, *, is_mean: bool
) -> Iterator[Product]:
    if not is_mean:
        is_plain = stand_alone(text, total.start, len(("each", "times", "total")))
        right = each.value * times
        if total.value != right and (is_plain or may_be_a_slip(total.value, right)):
            yield Product(total, each, times, each.value * times)
        return
    exponent = each.value.as_tuple().exponent
    places = Decimal(1).scaleb(exponent if isinstance(exponent, int) else 0)
    right = total.value / times
    if abs(right - each.value) >= places:
        yield Product(each, total, times, round(right, 1))
