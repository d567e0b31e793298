"""N109 乘积算错：24人×40元=980元。"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from math import prod

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.parts.replacements import exchanged
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_FACTOR = r"\d{1,9}(?:\.\d{1,3})?(?![万亿])[\u4e00-\u9fff/]{0,4}"
_PRODUCT = when_used(
    rf"(?<![\d.×xX*＊+＋])(?<![×xX*＊+＋]\D)(?P<factors>{_FACTOR}(?:[×xX*＊]{_FACTOR}){{1,3}})"
    r"[=＝](?P<said>\d{1,12}(?:\.\d{1,3})?)(?![\d.]*[万亿]|\d)"
)
_NUMBER = when_used(r"\d+(?:\.\d+)?")


def check(page: Page) -> Iterator[Hit]:
    for match in _PRODUCT.finditer(page.text):
        factors = [Decimal(told) for told in _NUMBER.findall(match["factors"])]
        right = prod(factors, start=Decimal(1))
        if right != Decimal(match["said"]):
            says = {
                "how": "×".join(map(plain, factors)),
                "right": plain(right),
                "said": match["said"],
            }
            whole = exchanged(page.text, match.span(), match.span("said"), plain(right))
            yield Hit(*match.span(), says, suggestion=plain(right), replacement=whole)


RULE = Rule(
    code="N109",
    kind="sum_mismatch",
    name="乘积算错",
    level=Level.ERROR,
    message="{how}={right}，文中是{said}",
    why="经费表里的算式逐项要经得起审计。",
    authority="公开实例：某镇视察方案的经费预算",
    check=check,
    bad=("午餐24人×40元=980元。", "误工补贴：60人×100元/天×2天=10000元"),
    good=("午餐24人×40元=960元。", "3人×2天×100元=600元。"),
)
