"""Shares that are told in words or with a bound: 不到八成, 三分之一, 过半, 超过90%."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal

from daibiao.lib.numerals import to_number
from daibiao.proofreading.numbers.any_share import tenths_of
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind
from daibiao.proofreading.searching.when_used import when_used

_N = "一二两三四五六七八九十"
_LESS = "不到|不足|不满|未到|低于|少于|不及|尚不足|还不到"
_MORE = "超过|超出|多于|高于|突破|大于|过|超"
_NEAR = "接近|将近|近|差不多|几乎"
_ABOUT = "约占?|大约|大概|大致"
_OF = r"[\u4e00-\u9fff]{0,10}?"
_SHARE = when_used(
    rf"(?P<begin>占(?:了|到|比)?(?:{_OF}的)?|率(?:达到?|为|是)?|达到?(?:{_OF}的)?|是(?:{_OF})总[数量额]的|(?=不到|不足|不满|低于|少于|超过|多于|近|接近|过|约))"
    rf"(?P<how>{_LESS}|{_MORE}|{_NEAR}|{_ABOUT})?(?:了)?(?:{_OF}(?:总[数量额]?|全[部镇乡村体]{_OF}|{_OF}[数量额])的)?(?P<late>{_LESS}|{_MORE}|{_NEAR}|{_ABOUT})?"
    rf"(?:(?P<tenths>[{_N}])成(?P<half>[半{_N}])?|(?P<below>[{_N}百]{{1,3}})分之(?P<above>[{_N}点零]{{1,6}})|(?P<middle>一半|半数|半)(?![年月天日路个])"
    r"|(?P<percent>\d{1,3}(?:\.\d{1,2})?)[%％])(?P<after>以上|以下|左右|上下|多(?!数)|强|弱)?"
)
# 比上年增长近三成 is no share of a whole
_GREW = when_used(
    r"增|减|升|降|提高|缩短|同比|环比|上年|去年|涨|跌|节约|节省|多了|少了|补贴|报销|折|利润|首付|(?:缺席|请假|没来|未到)的"
)
_GAP = re.compile(r"[\u4e00-\u9fff”]{0,10}[，、（(,]?(?:也|就|已|还|仅|只|均|都|总体|其)?")
_GAP_BEFORE_A_RATE = re.compile(r"[\u4e00-\u9fff]{0,8}[，、（(,][\u4e00-\u9fff]{2,6}")
_ALL = when_used(
    r"共|总|收到|收集|提出|受理|交办|现有|选出|全[市县区镇乡村]|合计|发[放出]|登记|应到|收回|承办|排查|确定|安排|有$"
)
_THEREOF = when_used(r"[\u4e00-\u9fff]{0,8}(?:中[，有]|[，；（](?:其中|当中))")
_OF_ALL = when_used("全体|总[数量额]|应到")
_MAJORITY = when_used("过(?:三分之二|半)")
# 2023年有21件；到2025年只剩12件，占两成
_OF_ANOTHER_YEAR = when_used(r"；[^，。；\d]{0,4}20\d\d年")
_NEAR_BY = 12
_REACH, _FAR = 26, 400
_HALF = Decimal("0.5")
_HUNDRED = 100
_SLACK = {
    "tenths": Decimal("0.05"),
    "below": Decimal("0.035"),
    "middle": Decimal("0.04"),
    "percent": Decimal("0.005"),
}
_A_LITTLE = Decimal("0.1")


@dataclass(frozen=True)
class RoughShare:
    """`part` of the likeliest `whole` is not what the words say, nor is it of any other."""

    start: int
    end: int
    said: str
    part: Quantity
    whole: Quantity


def wrong_rough_shares(page: Page) -> Iterator[RoughShare]:
    for match in _SHARE.finditer(page.text):
        is_plain = match["percent"] and not (match["how"] or match["late"] or match["after"])
        before = max(0, match.start() - _NEAR_BY)
        if is_plain or _GREW.search(page.text, before, match.end()):
            continue
        part = _part(page, match)
        wholes = _wholes(page, part) if part else []
        if part is None or not any(_is_announced(page.text, q) for q in wholes):
            continue
        parts = [part]
        if _OF_ALL.search(match[0]) or _MAJORITY.search(
            match[0]
        ):  # 到会58名，请假4名，超过全体代表的三分之二
            begin = max(page.text.rfind(mark, 0, part.start) for mark in "。\n")
            inside = page.quantities_in(max(0, begin), part.start)
            parts += [q for q in inside if q.value and not _is_announced(page.text, q)]
        pairs = ((one.value, whole.value) for one in parts for whole in wholes)
        if not any(one <= whole and _is_so(match, one / whole) for one, whole in pairs):
            whole = next(q for q in wholes if _is_announced(page.text, q))
            yield RoughShare(
                part.start - min(6, len(part.noun)), match.end(), match[0], part, whole
            )


def _part(page: Page, match: re.Match[str]) -> Quantity | None:
    """The count right before; 8个满意率超过九成 has none."""
    near = page.quantities_in(max(0, match.start() - _REACH), match.start())
    if not near or not near[-1].is_exact:
        return None
    gap = page.text[near[-1].end : match.start()]
    fits = (_GAP_BEFORE_A_RATE if "率" in match["begin"] else _GAP).fullmatch(gap)
    return near[-1] if fits else None


def _wholes(page: Page, part: Quantity) -> list[Quantity]:
    """Those of its paragraph, the nearest first."""
    begin = max(page.text.rfind("\n", 0, part.start), part.start - _FAR, 0)
    before = (q for q in page.quantities_in(begin, part.start) if one_kind(q.unit, part.unit))
    return [
        q
        for q in reversed([*before])
        if q.is_exact
        and q.value >= part.value > 0
        and not _OF_ANOTHER_YEAR.search(page.text, q.end, part.start)
    ]


def _is_announced(text: str, whole: Quantity) -> bool:
    return bool(_ALL.search(whole.noun) or _THEREOF.match(text, whole.end))


def _is_so(match: re.Match[str], share: Decimal) -> bool:
    said, slack = _said(match)
    how = match["how"] or match["late"] or ""
    if re.fullmatch(_LESS, how) or match["after"] in {"以下", "弱"}:
        return share < said
    if re.fullmatch(_MORE, how) or match["after"] in {"以上", "多", "强"}:
        return share >= said
    if re.fullmatch(_NEAR, how):
        return said - _A_LITTLE <= share < said + slack / 5
    return abs(share - said) <= slack * (2 if how or match["after"] else 1)


def _said(match: re.Match[str]) -> tuple[Decimal, Decimal]:
    """The share, and how far off an honest rounding may be."""
    if match["tenths"]:
        tenths = Decimal(str(to_number(match["tenths"]) or 0)) + tenths_of(match["half"])
        return tenths / 10, _SLACK["tenths"]
    if match["below"]:
        above, below = to_number(match["above"]), to_number(match["below"])
        slack = _SLACK["below"] if below != _HUNDRED else _SLACK["percent"]
        return Decimal(str(above or 0)) / Decimal(str(below or 1)), slack
    if match["middle"]:
        return _HALF, _SLACK["middle"]
    return Decimal(match["percent"]) / 100, _SLACK["percent"]
