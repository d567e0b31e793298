"""Numbers inside fixed expressions: codes, names in quotes, sayings, clock times."""

from __future__ import annotations

import re

from daibiao.prose.quantities.candidate import Candidate
from daibiao.prose.quantities.measures import NOT_AFTER_A_MARK, is_another_word
from daibiao.prose.quantities.notation import Writing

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


def starts_another_word(candidate: Candidate) -> bool:
    """Return whether the measure word is the start of another word: XX个体户, 三条例."""
    digits = candidate.writing is Writing.ARABIC
    named = candidate.writing is Writing.MARK and candidate.measure in NOT_AFTER_A_MARK
    return named or is_another_word(candidate.measure, candidate.after[:3], digits=digits)


def is_in_code(candidate: Candidate) -> bool:
    """Return whether the number is part of a code, a price or a longer number."""
    return bool(_GLUED.search(candidate.before[-3:]))


def is_non_score_fen(candidate: Candidate) -> bool:
    """Return whether 分 means something other than points: 十分重要, 三分之二, 九时三十分."""
    if not candidate.measure.startswith("分"):
        return False
    if candidate.before.endswith(("时", "点", ":")):
        return True
    scored = candidate.before.endswith(tuple("得扣加计达高低满共"))
    return candidate.is_numeral and not scored


def is_in_idiom(candidate: Candidate) -> bool:
    """Return whether the numeral belongs to an idiom: 一件件, 一事一议, 千家万户."""
    if not candidate.is_numeral:
        return False
    if candidate.measure == "字" and candidate.before.endswith("”"):
        return True  # 突出“规范”二字
    if candidate.after.startswith(("一", "百分之")) or candidate.after.startswith(
        candidate.measure
    ):
        return True
    if candidate.number == "一" and (
        _ONE_NEXT.match(candidate.after) or _ONE_BEFORE.search(candidate.before)
    ):
        return True
    parallel = re.match("[一两三五千万百]([\u4e00-\u9fff])", candidate.after)
    return bool(parallel and candidate.number in _REPEATED and parallel[1] not in "名人次位")


def is_in_slogan(candidate: Candidate) -> bool:
    """Return whether the number belongs to a name that everybody knows: 八项规定, 三个代表."""
    return candidate.is_numeral and bool(
        _FAMOUS.match(candidate.number + candidate.measure + candidate.after[:4])
    )


def is_in_quoted_name(candidate: Candidate) -> bool:
    """Return whether the number stands in a quoted name: “十有”, “5个一”, 《三项规定》."""
    if not _CLOSES.search(candidate.after[: _MAX_NAME_LENGTH + 1]):
        return False
    for opening, closing in _QUOTE_PAIRS:
        inside = candidate.before.rfind(opening)
        if inside > candidate.before.rfind(closing):
            reach = candidate.after.find(closing)
            near = 0 <= reach <= _MAX_NAME_LENGTH >= len(candidate.before) - inside
            return near and (candidate.writing is not Writing.MARK or opening == "《")
    return False
