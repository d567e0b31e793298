"""Numbers inside fixed expressions: codes, names in quotes, sayings, clock times."""

from __future__ import annotations

import re

from daibiao.prose.quantities.measures import NOT_AFTER_A_MARK, is_another_word
from daibiao.prose.quantities.notation import Writing
from daibiao.prose.quantities.spot import Candidate

_GLUED = re.compile(r"[0-9０-９A-Za-z.+/@¥￥$#&]$|(?<!\d)[0-9]-$")
_FAMOUS = re.compile(
    r"八项规定|六项纪律|三个代表(?!之家|小组|联络|团|工作|活动)|四个全面|四项基本原则|两个文明|四套班子|三个百分之百"
)
# 一个项目、一个小组、一抓到底 describes a way of working.
_ONE = "一[个名位套](?:项目|问题|建议|小组|专班|领导|班子|方案|台账|清单)"
_ONE_NEXT = re.compile(f"(?:项目|问题|建议)[、，]?{_ONE}")
_ONE_BEFORE = re.compile(f"一[个件项条](?:项目|问题|建议)(?:、{_ONE})*、?$")
_REPEATED = frozenset("一三两五十千百万")
_QUOTE_PAIRS = (("“", "”"), ("《", "》"), ("〈", "〉"), ("「", "」"), ("‘", "’"))
_MAX_NAME_LENGTH = 14
_CLOSES = re.compile("[”》〉」’]")


def starts_another_word(spot: Candidate) -> bool:
    """Return whether the measure word is the start of another word: XX个体户, 三条例."""
    digits = spot.writing is Writing.ARABIC
    named = spot.writing is Writing.MARK and spot.measure in NOT_AFTER_A_MARK
    return named or is_another_word(spot.measure, spot.after[:3], digits=digits)


def is_in_code(spot: Candidate) -> bool:
    """Return whether the number is part of a code, a price or a longer number."""
    return bool(_GLUED.search(spot.before[-3:]))


def is_non_score_fen(spot: Candidate) -> bool:
    """Return whether 分 means something other than points: 十分重要, 三分之二, 九时三十分."""
    if not spot.measure.startswith("分"):
        return False
    if spot.before.endswith(("时", "点", ":")):
        return True
    scored = spot.before.endswith(tuple("得扣加计达高低满共"))
    return spot.is_numeral and not scored


def is_in_idiom(spot: Candidate) -> bool:
    """Whether the numeral belongs to an idiom: 一件件, 一事一议, 千家万户."""
    if not spot.is_numeral:
        return False
    if spot.measure == "字" and spot.before.endswith("”"):
        return True  # 突出“规范”二字
    if spot.after.startswith(("一", "百分之")) or spot.after.startswith(spot.measure):
        return True
    if spot.number == "一" and (_ONE_NEXT.match(spot.after) or _ONE_BEFORE.search(spot.before)):
        return True
    parallel = re.match("[一两三五千万百]([\u4e00-\u9fff])", spot.after)
    return bool(parallel and spot.number in _REPEATED and parallel[1] not in "名人次位")


def is_in_slogan(spot: Candidate) -> bool:
    """Whether the number belongs to a name that everybody knows: 八项规定, 三个代表."""
    return spot.is_numeral and bool(_FAMOUS.match(spot.number + spot.measure + spot.after[:4]))


def is_in_quoted_name(spot: Candidate) -> bool:
    """Whether the number stands in a quoted name: “十有”, “5个一”, 《三项规定》."""
    if not _CLOSES.search(spot.after[: _MAX_NAME_LENGTH + 1]):
        return False
    for opening, closing in _QUOTE_PAIRS:
        inside = spot.before.rfind(opening)
        if inside > spot.before.rfind(closing):
            reach = spot.after.find(closing)
            near = 0 <= reach <= _MAX_NAME_LENGTH >= len(spot.before) - inside
            return near and (spot.writing is not Writing.MARK or opening == "《")
    return False
