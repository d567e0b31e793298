"""N120 换算不符：1.2万元（1200元），下午2时（12:00）。"""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal

from daibiao.lib.numerals import to_number
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

# how many of the smallest unit of its kind each is
_UNITS = {
    "元": ("money", "1"), "米": ("length", "1"), "公里": ("length", "1000"),
    "千米": ("length", "1000"), "里": ("length", "500"), "厘米": ("length", "0.01"),
    "平方米": ("area", "1"), "亩": ("area", "666.67"), "公顷": ("area", "10000"),
    "平方公里": ("area", "1000000"), "斤": ("weight", "0.5"), "公斤": ("weight", "1"),
    "千克": ("weight", "1"), "吨": ("weight", "1000"), "分钟": ("time", "1"),
    "小时": ("time", "60"), "个月": ("months", "1"), "年": ("months", "12"),
}  # fmt: skip
_U = "|".join(sorted(_UNITS, key=len, reverse=True))
_N = r"\d{1,12}(?:\.\d{1,4})?"
_BIG = {"": Decimal(1), "万": Decimal(10_000), "亿": Decimal(100_000_000)}
_TWICE = when_used(
    rf"(?<![\d.])(?P<one>{_N})(?P<big>[万亿]?)(?P<unit>{_U})(?:[（(]|，)(?P<is>即|合|折合|约合|也就是)?"
    rf"(?P<at>(?P<other>{_N})(?P<large>[万亿]?)(?P<same>{_U}))(?P<close>[）)]?)"
)
_CLOSE = Decimal("0.02")
_CLOCK = when_used(
    r"(?P<part>凌晨|早上|上午|中午|下午|晚上?)(?P<hour>\d{1,2}|[一二两三四五六七八九十]{1,3})[时点]"
    r"(?:(?P<minute>\d{1,2})分|(?P<half>半)|整)?[（(](?P<at>(?P<there>\d{1,2})[:：](?P<then>\d\d))[）)]"
)
_NOON, _HALF = 12, 30
_LATE = frozenset({"下午", "晚", "晚上"})


def check(page: Page) -> Iterator[Hit]:
    for match in _TWICE.finditer(page.text):
        if right := _converted(match):
            yield Hit.replacing(*match.span("at"), {"quote": match["at"], "right": right}, right)
    for match in _CLOCK.finditer(page.text):
        hour = int(to_number(match["hour"]) or 0)
        hour += _NOON if match["part"] in _LATE and hour < _NOON else 0
        minute = _HALF if match["half"] else int(match["minute"] or 0)
        if (hour, minute) != (int(match["there"]), int(match["then"])):
            right = f"{hour}:{minute:02}"
            yield Hit.replacing(*match.span("at"), {"quote": match["at"], "right": right}, right)


def _converted(match: re.Match[str]) -> str | None:
    """What the first number is in the unit of the second; None where they agree."""
    (kind, size), (other, part) = _UNITS[match["unit"]], _UNITS[match["same"]]
    is_the_same = (match["big"], match["unit"]) == (match["large"], match["same"])
    if kind != other or is_the_same or not (match["is"] or match["close"]):
        return None
    told = Decimal(match["other"]) * _BIG[match["large"]] * Decimal(part)
    meant = Decimal(match["one"]) * _BIG[match["big"]] * Decimal(size)
    if not meant or abs(told - meant) / meant <= _CLOSE:
        return None
    right = round(meant / Decimal(part) / _BIG[match["large"]], 2)
    return f"{plain(right)}{match['large']}{match['same']}"


RULE = Rule(
    code="N120",
    kind="unit_mismatch",
    name="换算不符",
    level=Level.WARNING,
    message="“{quote}”与前面说的不是一个数，应为“{right}”",
    why="一个数写两遍，单位一换就容易差一位。",
    authority="《中华人民共和国法定计量单位》；1公顷等于15亩",
    check=check,
    bad=(
        "活动经费1.2万元（1200元）已拨付到位。",
        "新修水渠3公里（300米）。",
        "流转土地20公顷（200亩）。",
        "会议于下午2时（12:00）召开。",
    ),
    good=(
        "活动经费1.2万元（12000元）已拨付到位。",
        "流转土地20公顷（300亩），其中水田5公顷（含新增20亩）。",
        "会议于下午2时30分（14:30）召开。",
        "投入3万元（500元以上的列入台账）。",
    ),
)
