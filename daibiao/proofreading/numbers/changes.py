"""What was, what is, and by how much it changed: 由8个增加到13个，新增5个."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import takewhile

from daibiao.proofreading.numbers.another import is_between, may_be_a_slip
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.searching.when_used import when_used

_UP = "增加|增长|新增|净增|提高|提升|上升|上涨|扩大|延长|增|多|涨|升|高"
_DOWN = "减少|下降|降低|缩短|压缩|压减|缩小|回落|减|少|降|跌|低"
_BY = when_used(
    rf"(?:(?P<up>{_UP})|(?P<down>{_DOWN}))(?:了|出)?(?:约)?$"
    rf"|[比较][^，。；]{{1,10}}(?:(?P<more>多|增加)|(?P<less>少|减少))了?[\u4e00-\u9fff]{{1,7}}$"
)
_TO = when_used(rf"(?:(?P<up>{_UP})|(?P<down>{_DOWN}))(?:到|至|为|成)了?[\u4e00-\u9fff]{{0,6}}$")
_THEN = when_used(
    r"(?:(?<!理)由|从(?!事)|去年|上年|前年|原来|原先|原有|以前|过去|年初|上届|同期|上次|上季度|[0-9]年前)[^，。；]{0,12}$"
)
A_CHANGE = when_used(f"{_UP}|{_DOWN}")
_PERCENT = when_used(r"(?<![\d.])\d{1,4}(?:\.\d{1,3})?(?=[ ]?[%％])")
_LEAD = 16
_MOST_NUMBERS = 40  # of a sentence; among more, nobody can tell which were then and now
_POINTS = "个百分点"
_TURNS = when_used("；|，(?:而|但|同期)")
_LOOSE = when_used(r"其中|分别|累计|平均|每")


_GONE = when_used(
    "迁出|死亡|调离|调出|去世|退出|辞职|注销|拆除|核减|取消|撤销"
)  # two changes: N126
_TO_WHAT = when_used(
    r"同比|环比|相比|[比较与][^，。；\d]{0,8}|年均|平均|[共又再约也均则还已]|实际|总体|整体|分别|合计|净|大幅|明显|略有|总[数量]|数量|增幅|降幅"
    rf"|{_UP}|{_DOWN}|增产|减产|节[约省]|压|减|[了出达为到近约超过整竟也就]"
)


@dataclass(frozen=True)
class Change:
    """`start` to `end` is told wrongly; None where not the size but the direction is wrong."""

    start: int
    end: int
    told: str
    right: Decimal | None
    unit: str
    is_also_wrong_way: bool = False


@dataclass(frozen=True)
class _By:
    quantity: Quantity
    is_up: bool


def ill_told(page: Page, sentence: Span) -> Iterator[Change]:
    """Changes that do not follow from the two numbers beside them."""
    if not A_CHANGE.search(sentence.text):
        return
    numbers = sorted(
        [*page.quantities_in(sentence.start, sentence.end), *_percentages(page.text, sentence)],
        key=lambda quantity: quantity.start,
    )
    if len(numbers) > _MOST_NUMBERS:
        return
    changes = [by for q in numbers if (by := _changed_by(page.text, sentence.start, q))]
    held = {by.quantity.start for by in changes}
    values = [q for q in numbers if q.start not in held and q.is_exact]
    wrong_way = [*_wrong_ways(page.text, sentence.start, values)]
    yield from wrong_way
    if not wrong_way and not _LOOSE.search(sentence.text):
        for by in changes:
            beside = _beside(page.text, by.quantity, numbers, values)
            yield from _compared(page.text, sentence.start, by, beside)


def _beside(
    text: str, by: Quantity, numbers: Sequence[Quantity], values: Sequence[Quantity]
) -> Sequence[Quantity]:
    """Those of which a change may be told: no other thing is counted between them and it."""
    unit = "%" if by.unit == _POINTS else by.unit
    at = numbers.index(by)

    def is_its(other: Quantity) -> bool:
        between = text[min(other.end, by.end) : max(other.start, by.start)]
        is_alike = one_kind(other.unit, unit) or other not in values
        return is_alike and not _TURNS.search(between)

    near = [*takewhile(is_its, reversed(numbers[:at])), *takewhile(is_its, numbers[at + 1 :])]
    others = [q for q in near if one_kind(q.unit, unit)]
    # of many, any two may be then and now
    if len(others) > len(("then", "now")) and is_between(by.value, others):
        return ()
    return [q for q in values if q in near]


def _percentages(text: str, sentence: Span) -> Iterator[Quantity]:
    for match in _PERCENT.finditer(text, sentence.start, sentence.end):
        noun = re.search(r"[\u4e00-\u9fff]*$", text[max(0, match.start() - _LEAD) : match.start()])
        yield Quantity(
            start=match.start(),
            end=match.end() + 1,
            value=Decimal(match[0]),
            unit="%",
            noun=noun[0] if noun else "",
            thing="",
            is_exact=True,
        )


def _before(text: str, begin: int, quantity: Quantity) -> str:
    """The words of its clause that lead up to the number."""
    return re.split(
        r"[，。；：、（]|\d", text[max(begin, quantity.start - _LEAD) : quantity.start]
    )[-1]


def _changed_by(text: str, begin: int, quantity: Quantity) -> _By | None:
    before = _before(text, begin, quantity)
    match = _BY.search(before)
    if (
        match is None
        or not quantity.is_exact
        or before.endswith(("最高", "最低", "最多", "最少", "至少", "至多"))
    ):
        return None
    return _By(quantity, is_up=bool(match["up"] or match["more"]))


def _is_then(text: str, begin: int, quantity: Quantity) -> bool:
    return bool(_THEN.search(_before(text, begin, quantity)))


def _wrong_ways(text: str, begin: int, values: Sequence[Quantity]) -> Iterator[Change]:
    """减少到500户，去年是420户."""
    for now in values:
        match = _TO.search(_before(text, begin, now))
        olds = [q for q in values if q != now and _fits(q, now) and _is_then(text, begin, q)]
        if match is None or len(olds) != 1 or olds[0].value == now.value:
            continue
        if (now.value > olds[0].value) != bool(match["up"]):
            start = now.start - len(match[0])
            yield Change(start, now.end, text[start : now.end], None, now.unit)


def _fits(one: Quantity, other: Quantity) -> bool:
    return one_kind(one.unit, other.unit)


def _compared(text: str, begin: int, by: _By, values: Sequence[Quantity]) -> Iterator[Change]:
    unit = "%" if by.quantity.unit == _POINTS else by.quantity.unit
    alike = [q for q in values if one_kind(q.unit, unit)]
    olds = [q for q in alike if _is_then(text, begin, q)]
    news = [q for q in alike if q not in olds]
    is_gone = _GONE.search(text, begin, max(q.start for q in (by.quantity, *values)))
    if len(olds) != 1 or not news or is_gone:
        return
    then, told = olds[0], by.quantity
    if "前年" in _before(text, begin, told) and "前年" not in _before(text, begin, then):
        return  # 去年有41名，比前年多了15名
    by_how_much = [q.value - then.value for q in news]
    if unit == "%" and told.unit == "%" and _is_growth(told.value, then.value, news):
        return
    is_right = told.unit == by.quantity.unit and told.value in map(abs, by_how_much)
    if is_right and not (unit == "%" and told.unit == "%"):
        right_way = [much for much in by_how_much if abs(much) == told.value]
        if any((much > 0) == by.is_up for much in right_way):
            return
        verb = _BY.search(text, max(begin, told.start - _LEAD), told.start)
        start = verb.start() if verb else told.start
        yield Change(start, told.end, text[start : told.end], None, told.unit)
        return
    nearest = min(news, key=lambda q: abs(q.start - told.start))
    right = abs(nearest.value - then.value)
    if told.start < then.start and not (is_right or may_be_a_slip(told.value, right)):
        return  # 新开线路4条，运营线路由56条增至58条
    right_unit = _POINTS if unit == "%" else unit
    is_wrong_way = (nearest.value > then.value) != by.is_up
    yield Change(told.start, told.end, text[told.start : told.end], right, right_unit, is_wrong_way)


def _is_growth(said: Decimal, then: Decimal, news: Sequence[Quantity]) -> bool:
    """From 80% to 90% is 12.5% more, too."""
    return bool(then) and any(
        round(abs(q.value - then) * 100 / then, 1) == round(said, 1) for q in news
    )


def is_of_another(text: str, begin: int, at: int) -> bool:
    """站所由14个减至9个，人员减少了15%: what changed has a name that was not told before."""
    told, _, lead = text[begin:at].rpartition("，")
    name = _TO_WHAT.sub("", lead)
    words = {name[n : n + 2] for n in range(len(name) - 1)}
    return bool(words) and name.isalpha() and not any(word in told for word in words)
