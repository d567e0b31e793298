"""Shares told beside exactly the numbers that they come from, whatever the thing is called.

接种1900人，应接种2000人，接种率98%; 已修60公里，完成了一半; 20条建议里有5条，也就是三成.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import combinations

from daibiao.lib.numerals import to_number
from daibiao.proofreading.numbers.changes import is_of_another
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind
from daibiao.proofreading.parts.spans import clause_around
from daibiao.proofreading.searching.when_used import much_used, when_used

_N = "一二两三四五六七八九十"
_LESS = "不到|不足|不满|低于|少于|不及"
_MORE = "超过|超出|多于|高于|突破|大于|过|超"
_SAID = much_used(
    rf"(?P<how>{_LESS}|{_MORE}|接近|将近|近|约|大约)?(?:总[数量]的)?"
    rf"(?:(?P<percent>\d{{1,3}}(?:\.\d{{1,2}})?)[ ]?[%％]|百分之(?P<hundredths>[{_N}百零点]{{1,6}})"
    rf"|(?P<tenths>[{_N}])成(?P<half>[半{_N}])?(?![立为员功效本长交])|(?P<below>[{_N}]{{1,2}})分之(?P<above>[{_N}]{{1,2}})"
    r"|(?<![\d/年月.])(?P<up>\d)/(?P<down>\d{1,2})(?![\d/])|(?P<middle>一半|过半(?!数)|半数))(?P<after>以[上下]|左右|多|强|弱|出头)?"
)
_BOUND = when_used(f"{_LESS}|{_MORE}|(?<!岁)以[上下]")
_PART = when_used("占|率|密度|采纳|满|完成|达|为|是|有|坏|就是|只|仅|超|不|近|约|过|已|了")
_GREW = when_used("增(?!收，占)|减|升|降|提高|扩大|缩短|涨|跌|多了|少了")
_ANOTHER = when_used(
    r"满意|优秀|称职|良好|(?<!占)[比较](?![例重])|同比|环比|上年|去年|快了|慢了|便宜|折|利[率润]|首付|(?:补贴|报销).{0,3}$|含水|浓度|坡度|百分点|目标(?:[为是到]|达)|力争|不低于|合起来|加起来|合计|分别为|以上的?[村户]"
)
_A_RATE = when_used(r"([\u4e00-\u9fff]{2})率[^，]*$")
_OF_MONEY = when_used("(?:资金|经费|预算|投资)[\u4e00-\u9fff]{2}率")
# what has a base of its own, and is never told by two numbers before it
_OF_ITS_OWN = when_used("工程量的|反馈率|总体出席率")
_GRADES = when_used("基本满意|较满意|不满意|一般|其余")
_ASKED = when_used("满意|赞成|同意")
_ONE_EACH = frozenset("人名位票份张")  # who is asked has one ballot
_ABSENT = when_used("请假|缺席|列席")  # 到会58名，请假4名，超过三分之二
_FROM = when_used("[由从]")
_OF_ALL = "应|计划|预算|总|任务|目标|登记|存栏|共(?!完成|办|整)|发|全[镇乡村体部]"
_ALL, _WHOLE = when_used(_OF_ALL), when_used(f"{_OF_ALL}|代表")
_COMPARED = when_used("[比较由从]|去年|上年|原来|原先")
_LEAD, _REACH, _PARAGRAPH = 14, 34, 150
_NEAR = Decimal("0.21")
_HUNDRED, _MOST = 100, 12


@dataclass(frozen=True)
class WrongShare:
    start: int
    end: int
    said: str
    part: Quantity
    whole: Quantity


def wrong_shares(page: Page) -> Iterator[WrongShare]:
    for match in _SAID.finditer(page.text):
        begin, end = clause_around(page.text, *match.span())
        inside = page.quantities_in(begin, end)
        before = [q for q in inside if q.end <= match.start() and q.unit != "岁"]
        lead = page.text[max(begin, match.start() - _LEAD) : match.end() + 1]
        pair = _its_numbers(before, match.start()) if len(before) > 1 else None
        if pair is None or "%" in page.text[before[-1].end : match.start()]:
            continue
        if _is_of_another_step(lead, pair[0], is_all=match["percent"] == "100"):
            continue
        if _GREW.search(lead):
            if is_of_another(page.text, begin, match.start()):
                continue
            between = page.text[max(begin, before[-2].start - 6) : before[-1].end + 1]
            if _COMPARED.search(between):
                # 15吨，比去年的12吨增加两成半: told of the number behind 比
                last = before[-1:] if "比" in between else before[-2:]
                bases = [q.value for q in (before[-2:-1] if _FROM.search(between) else last)]
                grew = pair[1].value - pair[0].value
                yield from _compared(match, pair, [grew / base for base in bases], "")
        elif not _ANOTHER.search(_unless_alone(page, lead, begin, before)) and _PART.search(lead):
            # 有46名参加过活动，占93.9% sets no bound
            own = lead[: lead.rfind(match[0])].rpartition("，")[2]
            bound = _BOUND.findall(own + match[0])
            line = page.text.rfind("\n", 0, begin) + 1
            near = page.quantities_in(max(line, begin - _PARAGRAPH), inside[-1].end)
            yield from _compared(match, pair, [*_shares(near, pair, bound)], "".join(bound[-1:]))


def _is_of_another_step(lead: str, part: Quantity, *, is_all: bool) -> bool:
    """办结39件，答复率100%: all may be answered, though not all are done. Money is no project."""
    if _OF_MONEY.search(lead):
        return part.unit != "元"
    if _OF_ITS_OWN.search(lead):
        return True
    rate = _A_RATE.search(lead.rstrip("，。；、"))
    return is_all and rate is not None and rate[1] not in part.noun + part.thing


def _unless_alone(page: Page, lead: str, begin: int, before: Sequence[Quantity]) -> str:
    """满意率 may count those who are half content, too; not where nothing is said of any."""
    content = (
        before[-1].noun + page.text[before[-1].end : before[-1].end + _LEAD].partition("，")[0]
    )
    is_counted = len(before) == len(("whole", "part")) and re.search("满意(?!率|度)", content)
    is_alone = is_counted and not _GRADES.search(page.text, begin, begin + _PARAGRAPH)
    return lead.replace("满意", "") if is_alone else lead


def _compared(
    match: re.Match[str], pair: tuple[Quantity, Quantity], shares: Sequence[Decimal], bound: str
) -> Iterator[WrongShare]:
    if any(is_so(match, share, bound) for share in shares):
        return
    if bound or abs(shares[0] - _value(match)[0]) <= _NEAR:
        yield WrongShare(*match.span(), match[0], *pair)


def _its_numbers(before: Sequence[Quantity], at: int) -> tuple[Quantity, Quantity] | None:
    """The two numbers right before it, of one kind, and no third that it might be a share of."""
    *_, one, other = before
    is_asked = {one.unit, other.unit} <= _ONE_EACH and _ASKED.search(other.noun + other.thing)
    if not (one.is_exact and other.is_exact and (is_asked or one_kind(one.unit, other.unit))):
        return None
    if at - other.end > _REACH or one.value == other.value or _ABSENT.search(other.noun):
        return None
    if other.value > one.value and not _WHOLE.search(other.noun + other.thing):
        return None
    if other.value > one.value and one.noun[-2:] == other.noun[-2:] and not _ALL.search(other.noun):
        return None  # 连任代表29名，新当选代表51名: two parts
    part, whole = sorted((one, other), key=lambda q: q.value)
    return (part, whole) if part.value > 0 else None


def _shares(
    inside: Sequence[Quantity], pair: tuple[Quantity, Quantity], bound: Sequence[str]
) -> Iterator[Decimal]:
    """Of any two numbers of the sentence, and what is left of the larger one."""
    yield pair[0].value / pair[1].value
    yield pair[1].value / pair[0].value  # 完成预算的105%
    if bound:
        return
    alike = [q for q in inside if one_kind(q.unit, pair[0].unit)]
    for one, other in combinations(alike[-_MOST:], 2):
        small, large = sorted((one.value, other.value))
        if large:
            yield from (small / large, 1 - small / large)
    values = [q.value for q in alike[-_MOST:]]
    for first, second in combinations(range(len(values)), 2):
        both = values[first] + values[second]
        rest = (value for n, value in enumerate(values) if n not in {first, second})
        yield from (value / both for value in rest if both)
    are_two_parts = pair[0].noun[-2:] == pair[1].noun[-2:] and not _ALL.search(pair[1].noun)
    if len(values) > len(pair) or are_two_parts:  # 男代表58名，女代表22名
        yield from (value / sum(values) for value in values)


def said_share(text: str, at: int) -> re.Match[str] | None:
    """The share that is told right there."""
    return _SAID.match(text, at)


def is_so(match: re.Match[str], share: Decimal, bound: str) -> bool:
    said, slack = _value(match)
    how, after = match["how"] or "", match["after"] or ""
    if match["middle"] == "过半":
        return share > said
    if re.fullmatch(_LESS, bound) or after in {"以下", "弱"}:
        return share < said
    if re.fullmatch(_MORE, bound) or after == "以上":
        return share >= said
    if after in {"多", "强", "出头"}:
        return said <= share < said + slack * 2
    return abs(share - said) < slack * (3 if how or after else 1)


def tenths_of(told: str | None) -> Decimal:
    """三成半, 三成六: what stands behind 成."""
    return Decimal(5 if told == "半" else str(to_number(told or "零") or 0)) / 10


def _value(match: re.Match[str]) -> tuple[Decimal, Decimal]:
    """The share, and how far off an honest rounding is."""
    if match["percent"]:
        places = len(match["percent"].partition(".")[2])
        return Decimal(match["percent"]) / _HUNDRED, Decimal(1).scaleb(-places - 2)
    if match["hundredths"]:
        return Decimal(str(to_number(match["hundredths"]) or 0)) / _HUNDRED, Decimal("0.01")
    if match["tenths"]:
        half = tenths_of(match["half"])
        return (Decimal(str(to_number(match["tenths"]) or 0)) + half) / 10, Decimal("0.05")
    if match["middle"]:
        return Decimal("0.5"), Decimal("0.06")
    above, below = (
        (match["above"], match["below"]) if match["below"] else (match["up"], match["down"])
    )
    return Decimal(str(to_number(above) or 0)) / Decimal(str(to_number(below) or 1)), Decimal(
        "0.035"
    )
