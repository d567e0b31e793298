"""N110 部分多于总数：配齐的代表之家比建成的还多。"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import pairwise

from daibiao.lib.lazy_regex import lazy_re
from daibiao.proofreading.facts import BoundNumber, Facts
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.stated import parse_printed_number
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.words import rows

# 12个村中有14个村
_AMONG = lazy_re(
    r"(?<![\d.])(?P<all>\d{1,6})(?P<unit>[个名位户件条项处])[\u4e00-\u9fff]{1,10}[中里]，?(?:已|共|就|只|仅)?有"
    r"(?P<some>\d{1,6})(?P=unit)"
)

_MORE_BY = lazy_re("[多少增减升降比每各]|人均|平均")
_OF_THEM = lazy_re(
    r"^[\u4e00-\u9fff]{0,6}[，（]?(?:[\u4e00-\u9fff]{0,4}为)?其中[\u4e00-\u9fff]{0,10}$"
)
# 成员九名，出席会议的成员十一名
_CAME = lazy_re(r"^，(?:实际)?(?:出席|参加|到会|到场|实到)[\u4e00-\u9fff]{0,8}$")
_ALL = lazy_re(r"(?:共有|现有|应到)[\u4e00-\u9fff]{0,8}$")
# 收回32张，满意票分别为31张、30张和34张
_CAME_BACK = lazy_re(r"(?:收回|回收)[^，。；\d]{0,6}(?P<all>\d{1,4})[张票份]")
_GOT = lazy_re(
    r"(?:满意|优秀|称职|赞成|同意|得)票(?:数)?(?:分别)?(?:为|是|有)?(?P<some>\d{1,4}[张票](?:[、和，]{1,2}\d{1,4}[张票])*)"
)


def _votes(page: Page) -> Iterator[Hit]:
    for line in page.lines:
        for got in _GOT.finditer(line.text):
            back = [int(m["all"]) for m in _CAME_BACK.finditer(line.text, 0, got.start())]
            for told in re.finditer(r"\d+", got["some"]) if back else ():
                if int(told[0]) > max(back):
                    start = line.start + got.start("some") + told.start()
                    says = {"part": told[0], "whole": f"收回{max(back)}", "why": "一人一票"}
                    yield Hit(start, start + len(told[0]), says)


def check(page: Page) -> Iterator[Hit]:
    """What the text itself says, whatever the registers count."""
    for match in _AMONG.finditer(page.text):
        if int(match["some"]) > int(match["all"]):
            whole, part = (f"{match[name]}{match['unit']}" for name in ("all", "some"))
            says = {"part": part, "whole": whole, "why": "部分不会多于全部"}
            yield Hit(*match.span("some"), says)
    yield from _told_as_parts(page)
    yield from _votes(page)
    by_code: dict[str, BoundNumber] = {}
    for number in page.facts.numbers:
        by_code.setdefault(number.code, number)
    for part, whole, why in rows("wholes"):
        if part in by_code and whole in by_code:
            yield from _compared(page, by_code[part], by_code[whole], why)


def _told_as_parts(page: Page) -> Iterator[Hit]:
    """代表49名，其中中共党员52名."""
    for whole, part in pairwise(page.document.counts):
        if whole.unit != part.unit or part.value <= whole.value:
            continue
        between = page.text[whole.end : part.start]
        is_part = _OF_THEM.match(between) and whole.unit != "元"
        is_part = is_part or (
            _CAME.match(between) and _ALL.search(whole.noun) and whole.noun[-2:] == part.noun[-2:]
        )
        # 比上年多2次，其中视察5次: these are parts of what was told before
        is_part = is_part and not _MORE_BY.search(whole.noun)
        if is_part and whole.is_exact:
            told = [page.text[q.start : q.end] for q in (part, whole)]
            says = {"part": told[0], "whole": told[1], "why": "部分不会多于全部"}
            yield Hit(part.start, part.end, says)


def _compared(page: Page, part: BoundNumber, whole: BoundNumber, why: str) -> Iterator[Hit]:
    few, many = parse_printed_number(page.text, part), parse_printed_number(page.text, whole)
    if few and many and few.value > many.value + many.step:
        says = {"part": part.name, "whole": whole.name, "why": why}
        yield Hit(part.start, part.end, says)


def _page(text: str, built: str, equipped: str) -> Page:
    """The registers agree with the text here: only the two numbers are held together."""
    first, second = text.index(built), text.index(equipped)
    numbers = (
        BoundNumber(first, first + len(built), "homes.built", "建成代表之家", 12, "个"),
        BoundNumber(second, second + len(equipped), "homes.equipped", "配齐设施的", 12, "个"),
    )
    return Page(text, Facts(numbers=numbers))


RULE = Rule(
    code="N110",
    kind="part_over_whole",
    name="部分多于总数",
    level=Level.WARNING,
    message="“{part}”比“{whole}”还多：{why}",
    why="两个数分别写在两段里，单看都通顺，放在一起就站不住。",
    authority="本系统：各指标口径",
    check=check,
    bad=(
        _page("建成代表之家12个，为15个代表之家配齐设施。", "12个", "15个"),
        "全镇12个村中有14个村完成了换届。",
        "发出测评票32张，收回32张，3名代表的满意票分别为31张、30张和34张。",
        "主席团共有成员九名，出席本次会议的成员十一名。",
        "培训班共有学员45名，结业时为其中48名学员颁发了证书。",
        "全镇共有代表49名，其中中共党员52名。",
    ),
    good=(
        _page("建成代表之家12个，为9个代表之家配齐设施。", "12个", "9个"),
        "建成代表之家12个，为15个代表之家配齐设施。",
        "全镇12个村中有9个村完成了换届。",
        "每名代表提交意见3条，其中60条当场答复。",
        "主席团共有成员十一名，出席本次会议的成员九名。",
    ),
)
