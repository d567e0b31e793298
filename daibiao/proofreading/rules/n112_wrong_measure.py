"""N112 量词用错：纠纷论起不论名，代表论名不论件。"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache, lru_cache

from daibiao.proofreading.checks.by_line import by_line, reader, where_found
from daibiao.proofreading.numbers.measurable import MEASURED, NO_LENGTH, ill_measured
from daibiao.proofreading.numbers.topics import is_a_topic
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import QUANTITY
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import much_used, when_used
from daibiao.proofreading.words import rows

_NUMBER = (
    r"(?:共|约|近|计|达到?|为|有)?"
    r"(?:\d{1,7}(?:\.\d{1,3})?万?|[一二两三四五六七八九十百千]{1,6})(?:余|多)?"
)
# 走访代表15名，代表12件建议: what follows the number must not be counted by it
_ENDS = r"(?=[，。；、）！]|\s*(?:\n|$)|参加|参与|出席|列席|对|到|赴|深入|进行|视察|旁听)"


# what a number of these things can end with
_PAUSE = when_used(r"[，。；、！）]|\s*(?:\n|$)")
_A_SHARE, _ABOUT = "其中", 3
# measure words of one kind of thing; 个 and 批 count anything
_MEASURES = (
    "条张把只头匹棵株颗粒座幢栋间所家名位件份封面幅副双辆架艘台部盏口眼场篇本册顶根起宗枚朵支"
)
# 一条石桥头 is no bridge
_BEHIND_A_THING = (
    r"(?=[，。；、！）”]|\s*$"
    r"|[和与及都也已被给向对从是有在全均并就来到送参走说提能可为把将了帮上下旁前后边])"
)
# those who came are counted, the points given, the places changed, the proposals collected
_OF_SOMETHING_ELSE = when_used(
    r"(?:会[^，。；]{0,2}听取?意见共?\d+人次|培训\d+人次|(?:走访|联系\w{1,3})\d+分|修改意见\d+处|草案意见\d+部"
    r"|征集\w{0,6}\d+条|(?:硬化|铺设|铺装)\w{1,4}[\d.]+万?平方米|走访\d+周|\d+(?:批次|宗)|装机\w{0,3}[\d.]+万?千瓦|件[，、]\w{2,4}\d+件)$"
)
_LEAD = 16
_BEFORE_THE_THINGS = 2  # the groups are counted from 1, and `at` is the first


def check(page: Page) -> Iterator[Hit]:
    return (hit for hit in _ill_measured(page) if not _is_of_something_else(page.text, hit))


def _is_of_something_else(text: str, hit: Hit) -> bool:
    return bool(_OF_SOMETHING_ELSE.search(text, max(0, hit.start - _LEAD), hit.end))


_NO_HAN = when_used("[^\u4e00-\u9fff]")


def _ill_measured(page: Page) -> Iterator[Hit]:
    found = [*_by_kind(page)]
    yield from found
    taken = {hit.start for hit in found}
    others = [hit for hit in _by_name(page) if hit.start not in taken]
    yield from others
    taken |= {hit.end for hit in (*found, *others)}
    yield from (hit for hit in _by_unit(page) if hit.end not in taken)


def _by_unit(page: Page) -> Iterator[Hit]:
    for wrong in ill_measured(page.text):
        why = "这类事物用别的单位来量"
        yield Hit(wrong.start, wrong.end, {"right": wrong.right, "reason": why})


def _by_kind(page: Page) -> Iterator[Hit]:
    """矛盾纠纷38户: each kind of thing has its few measure words."""
    for quantity in page.quantities:
        if _PAUSE.match(page.text, quantity.end):
            begin = max(0, quantity.start - len(quantity.noun) - _ABOUT)
            told = page.text[begin : quantity.start]
            known = _measure_of(_NO_HAN.split(told)[-1])
            # 收割机73台次: how often they came
            fits = known and {quantity.unit, quantity.unit.removesuffix("次")} & known[0]
            if known and not fits and not is_a_topic(page.text, quantity.end):
                says = {"right": known[1], "reason": known[2]}
                yield Hit(quantity.start, quantity.end, says)


@lru_cache(20_000)
def _measure_of(words: str) -> tuple[frozenset[str], str, str] | None:
    match = _things().search(words)
    if match is None or _A_SHARE in words:
        return None
    _, units, right, reason = rows("counted_by")[(match.lastindex or 1) - 1]
    return frozenset(units.split()), right, reason


@cache
def _things() -> re.Pattern[str]:
    return much_used("(?:" + "|".join(f"({thing})" for thing, *_ in rows("counted_by")) + ")$")


def _by_name(page: Page) -> Iterator[Hit]:
    for pattern, right, reason in _patterns():
        for match in pattern.finditer(page.text):
            yield Hit(match.start("at"), match.end(), {"right": right, "reason": reason})
    for match in _classifiers().finditer(page.text):
        thing, units = rows("classifiers")[(match.lastindex or 0) - _BEFORE_THE_THINGS]
        right = units.split()[0]
        if match["at"] not in units:
            thing = match[match.lastindex or 0]
            yield Hit(*match.span("at"), {"right": right, "reason": f"{thing}论{right}"})


def _of_names() -> Iterator[re.Pattern[str]]:
    yield _classifiers()
    yield from (pattern for pattern, *_ in _patterns())


@cache
def _classifiers() -> re.Pattern[str]:
    """一条石拱桥, 一副山水画: the thing follows its measure word, or nearly."""
    things = "|".join(f"({thing})" for thing, _ in rows("classifiers"))
    return much_used(
        rf"(?<![第\d一二两三四五六七八九十百千万.])(?:\d{{1,5}}|[一二两三四五六七八九十百千几这那每某]{{1,5}})"
        rf"(?P<at>[{_MEASURES}])(?:新修的?|崭新的|[旧老新大小长宽])?(?:{things}){_BEHIND_A_THING}"
    )


@cache
def _patterns() -> tuple[tuple[re.Pattern[str], str, str], ...]:
    return tuple(
        (when_used(rf"(?:{thing})(?P<at>{_NUMBER}(?:{wrong})){_ENDS}"), right, reason)
        for thing, wrong, right, reason in rows("measures")
    )


_PARTS = (
    reader(_by_kind, QUANTITY),
    reader(_by_name, _of_names),
    reader(_by_unit, MEASURED, NO_LENGTH),
)

RULE = Rule(
    code="N112",
    kind="unit_mismatch",
    name="量词用错",
    level=Level.WARNING,
    message="量词应为“{right}”：{reason}",
    why="量词错了，多半是数字抄错了格。",
    authority="约定 C3：量词属于指标定义",
    check=by_line(where_found(check, *_PARTS)),
    bad=(
        "全年调处矛盾纠纷36名。",
        "组织代表56件参加了视察。",
        "召开座谈会4名，提出意见20条。",
        "投入资金12件，添置桌椅。",
        "村口新修了一条石拱桥，墙上挂着一副山水画。",
        "今年以来共排查矛盾纠纷38户，入户走访96条。",
        "近三年，栽植沙棘、梭梭260万公里。",
        "参加义务植树的代表达到52场，成活率在九成以上。",
    ),
    good=(
        "调处矛盾纠纷36起，涉及群众72人。",
        "新修了一座石拱桥，墙上挂着一幅山水画，门口贴着一副对联。",
        "组织代表56人次参加视察，答复代表12件。",
        "参加会议代表12名，提出意见的代表30名，提出建议20件。",
        "一炉能装4吨，春灌前清淤42公里，接待收割机73台次，另请了种植大户两人。",
        "组织代表3次视察，安排代表4项任务，召开座谈会4场，参加座谈会40人次。",
    ),
)
