"""N133 分年、分档的数和分成的比例加不起来：三年改造11个，各年4个、4个、2个。"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from daibiao.lib.numerals import to_number
from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_NUMBER = r"\d{1,7}(?:\.\d{1,2})?"
_BY_YEARS = when_used(
    rf"(?P<years>[两三四五])年[^，。；\d]{{0,12}}(?P<all>{_NUMBER})(?P<unit>万?[\u4e00-\u9fff])[^，。；\d]{{0,4}}，其中"
    rf"(?P<parts>(?:20\d\d年[^，。；、\d]{{0,4}}{_NUMBER}(?P=unit)[、，]?){{2,5}})"
)
_IN_SHARES = when_used(
    rf"按照?(?P<parts>(?:[\u4e00-\u9fff]{{1,8}}{_NUMBER}[%％][、和]?){{2,6}})的比例(?:全部)?(?:分[配担摊成红]|计[分算]|构成)"
)
# 80名代表中，35岁及以下14名，36至55岁53名，56岁及以上15名: from the lowest to the highest
_BRACKET = r"\d[^，。；、\n]{0,14}?(?:岁|元|分|人|以[上下])的?有?"
_IN_BRACKETS = when_used(
    r"(?<![\d.])(?P<all>\d{1,5})(?P<unit>[名个户人])[\u4e00-\u9fff]{1,6}中，"
    rf"(?P<parts>(?:{_BRACKET}\d{{1,5}}(?P=unit)[，、]){{1,6}}{_BRACKET}\d{{1,5}}(?P=unit))(?=[。；])"
)
_COUNT = when_used(r"(\d+)[名个户人](?:[，、]|$)")
_PART = when_used(rf"(?<![\d.])(?!20\d\d年)({_NUMBER})")
_ALL, _NEAR = Decimal(100), 15


def check(page: Page) -> Iterator[Hit]:
    for match in _BY_YEARS.finditer(page.text):
        parts, said = _numbers(match["parts"]), Decimal(match["all"])
        if len(parts) == to_number(match["years"]) and sum(parts) != said:
            yield Hit(*match.span(), {"total": plain(sum(parts, Decimal(0))), "said": plain(said)})
    for match in _IN_BRACKETS.finditer(page.text):
        counted = sum(map(int, _COUNT.findall(match["parts"])))
        has_both_ends = match["parts"].count("以上") == match["parts"].count("以下") == 1
        if has_both_ends and match["parts"].count("至") and counted != int(match["all"]):
            yield Hit(*match.span(), {"total": counted, "said": match["all"]})
    for match in _IN_SHARES.finditer(page.text):
        total = sum(_numbers(match["parts"]), Decimal(0))
        if 0 < abs(total - _ALL) <= _NEAR:
            yield Hit(*match.span("parts"), {"total": f"{plain(total)}%", "said": "100%"})


def _numbers(parts: str) -> list[Decimal]:
    return [Decimal(number) for number in _PART.findall(parts)]


RULE = Rule(
    code="N133",
    kind="sum_mismatch",
    name="分年、分档的数或分成比例不符",
    level=Level.WARNING,
    message="各项相加得{total}，应当是{said}",
    why="改了一年的数、一方的比例，别的常常忘了跟着改。",
    authority="算术",
    check=by_line(check, _BY_YEARS, _IN_BRACKETS, _IN_SHARES),
    bad=(
        "80名代表中，35岁及以下14名，36至55岁53名，56岁及以上15名。",
        "三年改造11个，其中2024年4个、2025年4个、2026年2个。",
        "收益按农户50%、运营方35%、村集体25%的比例分配。",
    ),
    good=(
        "80名代表中，35岁及以下14名，36至55岁51名，56岁及以上15名。",
        "三年改造11个，其中2024年4个、2025年4个、2026年3个。",
        "五年改造11个，其中2024年4个、2025年4个。",
        "收益按农户50%、运营方35%、村集体15%的比例分配。",
    ),
)
