"""W113 繁体字：會议、選舉。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import cache

from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import lines

_HAN = when_used("[\u4e00-\u9fff]")
# a text that is written so throughout means to be
_MOST = 20


def check(page: Page) -> Iterator[Hit]:
    simple, pattern = _simple()
    found = list(pattern.finditer(page.text))
    if len(found) > _MOST and len(found) * _MOST > len(_HAN.findall(page.text)):
        return
    for match in found:
        right = "".join(simple[sign] for sign in match[0])
        yield Hit(*match.span(), {"quote": match[0], "right": right}, suggestion=right)


@cache
def _simple() -> tuple[Mapping[str, str], re.Pattern[str]]:
    pairs = {sign: row[0] for line in lines("traditional") for row in line.split() for sign in row}
    simple = {sign: right for sign, right in pairs.items() if sign != right}
    return simple, when_used(f"[{''.join(simple)}]+")


RULE = Rule(
    code="W113",
    kind="typo",
    name="繁体字",
    level=Level.WARNING,
    message="“{quote}”是繁体字，应为“{right}”",
    why="从别处复制来的字常带着繁体，公文用规范汉字。",
    authority="《中华人民共和国国家通用语言文字法》第九条；《通用规范汉字表》",
    check=check,
    bad=("會议通过了决议。", "組織代表视察。"),
    good=("会议通过了决议，组织代表视察。", "著名作家乾隆年间到此。"),
)
