"""Percentages of a text with the numbers they may have been worked out from."""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import ROUND_HALF_UP, Decimal
from itertools import chain

from daibiao.proofreading.numbers.changes import is_of_another
from daibiao.proofreading.numbers.growth_bases import growth_pairs
from daibiao.proofreading.numbers.side_by_side import sum_of_its_row, votes_for, whole_of_its_row
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import UNCHECKED, Quantity, is_none, one_kind, plain
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import rows

_LOOSE = r"(?<![近约超过于到])"
_SHARE = when_used(
    r"(?:占比?|比例|比重)[\u4e00-\u9fff]{0,8}?[为达]?(?P<said>\d+(?:\.\d+)?)[ ]?[%％](?!以上"
    r"|以下|左右|[、和]\d|[提上下升降增减][\u4e00-\u9fff]?[到至])"
)
# A类81件（56.3%）
_IN_BRACKETS = when_used(r"(?<=[件条名人个户票项起])[（(](?P<said>\d{1,2}(?:\.\d{1,2})?)[%％][）)]")
_TOLD = when_used(
    r"\d{1,9}(?:\.\d{1,3})?[\u4e00-\u9fff]{1,10}[，、（]?(?:占|覆盖|[为是](?=[^，。\d]{0,4}(?:预算|计划|任务|目标)))"
    r"[\u4e00-\u9fff]{0,8}?"
    r"\d{1,9}(?:\.\d{1,3})?[\u4e00-\u9fff]{1,12}的(?P<said>\d{1,3}(?:\.\d{1,3})?)[%％](?!以上|以下|左右)"
)
_RATE = when_used(
    r"(?P<stem>[\u4e00-\u9fff]{2})(?:(?:成功|完成)?率|(?<=满意)度)(?P<verb>达到?|为"
    r"|是)?(?P<said>\d+(?:\.\d+)?)[ ]?[%％](?!以上|以下|左右)"
)
_GROWTH = when_used(
    r"(?<!年均)(?<!平均)(?<!每年)(?P<verb>增长|上升|增加|提高|下降|减少|降低"
    r"|递增|[增降]幅为?)(?:了)?(?P<said>\d+(?:\.\d+)?)[ ]?[%％](?!以上|左右)"
)
_TOTAL = when_used(
    r"共|总|收到|受理|交办|立案|现有|选出|全[市县区镇乡]|合计|发[放出]|登记|应到|收回|承办|问了|询问|抽[查取样]|随机|调查了|走访了"
)
_TO_ITS_SHARE = when_used(r"[\u4e00-\u9fff]{0,6}(?:[，、（(,](?P<named>[\u4e00-\u9fff]{0,5}))?")
_NO_SUBJECT = when_used("大?约|所|[仅只就已即其各均]|比[例重]|占比?|[人件数]?[数量]")
_OF_NO_MEASURE = when_used(r"\d(?![\d.]*[%％年])")
_AMONG = when_used(r"[\u4e00-\u9fff]{0,5}中")
_AMONG_THEM = when_used("(?:问卷|答卷|受访[\u4e00-\u9fff]{1,3}|选票|测评[票表])中，")
_CAME_BACK = when_used("(?:收回的|有效)(?:问卷|答卷|选票|测评[票表])中，[^。]*$")
_THEREOF = when_used("[\u4e00-\u9fff]{0,6}[，；（]其中")
_ALSO = {row[0]: row[1] for row in rows("rates")}
_VOTERS = when_used(r"(?<!\d)(\d{1,4})[名位]代表参加了?(?:投票|测评)")
_SATISFIED = when_used("(?P<how>基本|不)?满意(?!率|度)")
REACH = 260
# how far back the total of a share may stand
FAR = 1500
NEAR = 16
NEAR_RATE = 30
ALL = 100


@dataclass(frozen=True)
class Share:
    """`bases` are (part, whole) pairs, the most likely first; `rate` is 办结 in 办结率."""

    start: int
    end: int
    said: Decimal
    said_at: tuple[int, int]
    bases: tuple[tuple[Decimal, Decimal], ...]
    candidates: tuple[tuple[Decimal, Decimal], ...] = ()
    rate: str = ""

    @property
    def places(self) -> int:
        exponent = self.said.as_tuple().exponent
        return max(0, -exponent) if isinstance(exponent, int) else 0

    def rounded(self, base: tuple[Decimal, Decimal]) -> Decimal:
        part, whole = base
        unit = Decimal(1).scaleb(-self.places)
        return (part * 100 / whole).quantize(unit, rounding=ROUND_HALF_UP)

    def roundings(self) -> set[Decimal]:
        return {self.rounded(base) for base in self.candidates or self.bases}

    def how(self) -> str:
        part, whole = self.bases[0]
        return f"{plain(part)}÷{plain(whole)}"


def find_shares(page: Page) -> Iterator[Share]:
    """Nothing is a share of 0, and what nobody has filled yet is asked for anyway."""
    for share in chain(_told(page), _shares(page), _rates(page), _growths(page)):
        if page.text.startswith(UNCHECKED, share.end):
            continue
        bases = tuple(base for base in share.bases if base[1])
        if bases:
            others = tuple(base for base in share.candidates if base[1])
            yield replace(share, bases=bases, candidates=others)


def _told(page: Page) -> Iterator[Share]:
    """38件，占总数40件的90%: the whole stands in the same breath."""
    for match in _TOLD.finditer(page.text):
        both = page.quantities_in(match.start(), match.end())
        if len(both) <= 1 or not one_kind(both[0].unit, both[1].unit):
            continue  # 销售1200万元，占23户合作社总收入的60%
        if both[0].is_exact and both[1].is_exact and both[1].value:
            pair = (both[0].value, both[1].value)
            yield Share(*match.span(), Decimal(match["said"]), match.span("said"), (pair,), (pair,))


def _earlier(page: Page, end: int, unit: str, reach: int = REACH) -> list[Quantity]:
    """Counts of the same kind before `end`, the nearest first."""
    near = page.quantities_in(max(0, end - reach), end)
    return [q for q in reversed(near) if one_kind(q.unit, unit) and q.is_exact and q.value]


def _shares(page: Page) -> Iterator[Share]:
    parts = []
    told = chain(_SHARE.finditer(page.text), _IN_BRACKETS.finditer(page.text))
    for match in sorted(told, key=lambda match: match.start()):
        part = _part_before(page, match.start())
        if part:
            parts.append((part, match))
    wholes = [_wholes(page, part) for part, _ in parts]
    starts = [part.start for part, _ in parts]
    for (part, match), candidates in zip(parts, wholes, strict=True):
        near = parts[bisect(starts, part.start - REACH) : bisect(starts, part.start + REACH)]
        start, percent = part.start - min(len(part.noun), 6), Decimal(match["said"])
        if total := whole_of_its_row(page.text, near, part):
            pair = (part.value, total)
            yield Share(start, match.end(), percent, match.span("said"), (pair,), (pair,))
        elif whole := _agreed_whole(page, near, candidates, part):
            values = {c.value for c in candidates} | sum_of_its_row(page.text, near, part)
            pairs = tuple((part.value, value) for value in values)
            yield Share(
                start, match.end(), percent, match.span("said"), ((part.value, whole.value),), pairs
            )


def _part_before(page: Page, end: int) -> Quantity | None:
    """35 岁以下15名，占…: the number in the clause right before."""
    near = page.quantities_in(max(0, end - 28), end)
    near = tuple(q for q in near if end - 14 <= q.end)
    if not near or not near[-1].is_exact or is_none(near[-1]):
        return None
    gap = page.text[near[-1].end : end]
    between = _TO_ITS_SHARE.fullmatch(gap)
    # 弃权1张，赞成票占94.6%; 留作参考的10件，前两类合计占83.3%: it has a subject of its own
    named = _NO_SUBJECT.sub("", between["named"] or "") if between else ""
    begin = max(page.text.rfind(mark, 0, end) for mark in "。\n")
    told = page.quantities_in(max(begin, end - NEAR_RATE), end) if named else near[-1:]
    its = [q for q in told if q.noun.removeprefix("其中").startswith(named[:2]) and q.is_exact]
    return its[-1] if between and its else None


def _wholes(page: Page, part: Quantity) -> list[Quantity]:
    earlier = _earlier(page, part.start, part.unit, reach=FAR)
    if _CAME_BACK.search(page.text, max(0, part.start - REACH), part.start):
        earlier = [q for q in earlier if not q.noun.endswith(("发放", "发出", "放问卷", "出问卷"))]
    return [q for q in earlier if q.value >= part.value]


def _agreed_whole(
    page: Page,
    found: Sequence[tuple[Quantity, re.Match[str]]],
    candidates: Sequence[Quantity],
    part: Quantity,
) -> Quantity | None:
    """The total that the neighbours' shares come from, or the only one announced as a total."""
    votes = {q.start: votes_for(found, q, part) for q in candidates}
    best = max(candidates, key=lambda q: votes[q.start], default=None)
    announced = [q for q in candidates if _is_total(page.text, q) and part.start - q.end <= REACH]
    near = [q for q in announced if part.start - q.end <= NEAR]
    if best and votes[best.start] > (1 if near else 0):
        return best
    is_one = len({q.value for q in announced}) == 1
    # 发放250份，收回240份。在收回的问卷中
    is_among = announced and _AMONG_THEM.search(page.text, announced[0].end, part.start)
    return (near or announced)[0] if near or is_one or is_among else None


def _is_total(text: str, quantity: Quantity) -> bool:
    """共收到60件, 60名代表中, and 收集意见60条，其中."""
    is_told = _TOTAL.search(quantity.noun) or _AMONG.match(quantity.thing)
    return bool(is_told or _THEREOF.match(text, quantity.end))


def _rates(page: Page) -> Iterator[Share]:
    for match in _RATE.finditer(page.text):
        percent = Decimal(match["said"])
        begin = max(page.text.rfind(mark, 0, match.start()) for mark in "。\n")
        parts = [
            q
            for q in page.quantities_in(max(begin, match.start() - REACH), match.start())
            if re.search(_ALSO.get(match["stem"], _own(match["stem"])), q.noun + q.thing)
        ]
        part = parts[-1] if parts and parts[-1].is_exact and parts[-1].unit != "个百分点" else None
        if match["stem"] == "满意":
            yield from _satisfied(page, match, begin)
            continue
        if part is None or match.start() - part.end > NEAR_RATE:
            continue
        if f"{match['stem']}率" in page.text[part.end : match.start()]:
            continue  # it has had its rate: 投票10.4万人，参选率89.7%；全县参选率92%
        wholes = [q for q in _earlier(page, part.start, part.unit) if q.value >= part.value]
        if wholes and not (percent == ALL and len(wholes) == 1 and wholes[0].value != part.value):
            pairs = tuple((part.value, whole.value) for whole in wholes)
            # 床位120张，入住78人: the whole may have a measure of its own
            pairs += tuple((part.value, q.value) for q in page.quantities_in(begin, part.start))
            pairs += _together(parts, page.quantities_in(begin, match.start()), wholes)
            start = part.start - min(len(part.noun), len(match["stem"]))
            yield Share(
                start, match.end(), percent, match.span("said"), pairs[:1], pairs, match["stem"]
            )


def _together(
    parts: Sequence[Quantity], sentence: Sequence[Quantity], wholes: Sequence[Quantity]
) -> tuple[tuple[Decimal, Decimal], ...]:
    """街道办结62条，区里办结10条: each by itself, or all that were done."""
    values = {*(part.value for part in parts), sum((part.value for part in parts), Decimal(0))}
    all_told = {q.value for q in (*sentence, *wholes)} if len(parts) > 1 else ()
    return tuple((value, whole) for value in values for whole in all_told if value < whole)


def _satisfied(page: Page, match: re.Match[str], begin: int) -> Iterator[Share]:
    """满意10张，基本满意4张，不满意1张: those who answered so, of all who answered."""
    # 卫生院…，满意率94%；市场监管所…: each has its own answers
    begin = max(begin, page.text.rfind("%；", 0, match.start()))
    near = page.quantities_in(max(begin, match.start() - REACH), match.start())
    told = [(_SATISFIED.search(q.noun + q.thing), q) for q in near if q.is_exact]
    answers = [(found["how"] or "", q) for found, q in told if found]
    with_those = page.text.startswith(("和基本", "与基本", "及基本", "、基本"), match.start() - 3)
    happy = [q.value for how, q in answers if not how or (with_those and how != "不")]
    if not happy or "分别" in answers[0][1].noun or match.start() - answers[-1][1].end > NEAR_RATE:
        return
    first, part = answers[0][1], sum(happy, Decimal(0))
    every = sum((q.value for _, q in answers), Decimal(0))
    asked = (q for q in _earlier(page, first.start, first.unit) if "满意" not in q.noun[-3:])
    wholes = [q.value for q in asked if q.value >= part]
    if not wholes and len(answers) == 1:  # 50名代表参加投票，卫生院得满意票47张
        voters = _VOTERS.findall(page.text, page.text.rfind("\n", 0, first.start) + 1, first.start)
        wholes = [Decimal(told) for told in voters[-1:] if Decimal(told) >= part]
    if wholes or len(answers) > 1:
        pairs = tuple((part, whole) for whole in dict.fromkeys((*wholes, every)) if whole)
        # many offices count those who are half content, too
        content = sum((q.value for how, q in answers if how != "不"), Decimal(0))
        others = tuple((content, whole) for _, whole in pairs)
        said = Decimal(match["said"])
        yield Share(
            first.start, match.end(), said, match.span("said"), pairs[:1], pairs + others, "满意"
        )


def _own(stem: str) -> str:
    """满意率 is worked out from 满意48张, not from 不满意2张."""
    return rf"(?<![不未])(?<!基本){stem}"


def _growths(page: Page) -> Iterator[Share]:
    for match in _GROWTH.finditer(page.text):
        begin = max(page.text.rfind(mark, 0, match.start()) for mark in "。\n；") + 1
        inside = [q for q in page.quantities_in(begin, match.start()) if q.is_exact]
        earlier = _earlier(page, inside[-1].start, inside[-1].unit) if inside else ()
        pairs = growth_pairs(page.text, inside, earlier)
        # 日发班次由72班增至126班: numbers in a measure that is not known stand nearer
        is_nearest = pairs and not _OF_NO_MEASURE.search(page.text, inside[-1].end, match.start())
        if is_nearest and not is_of_another(page.text, begin, match.start()):
            said = Decimal(match["said"])
            yield Share(inside[0].start, match.end(), said, match.span("said"), pairs[:1], pairs)
