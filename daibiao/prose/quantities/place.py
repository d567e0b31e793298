"""Decide from its position whether a Chinese numeral is a count: after a verb, or ending a
clause.
"""

from __future__ import annotations

import re

from daibiao.lib.numerals import NUMERAL
from daibiao.prose.quantities.spot import Candidate
from daibiao.prose.quantities.verbs import ending_verb, leading_verb

_PREVIOUS_ITEM = re.compile(
    rf"[{NUMERAL}][余多]?[次名个项场件条期份家户处篇台位][\u4e00-\u9fff]{{2,10}}[、和]$"
)
_VAGUE_MEASURES = frozenset(["种", "批", "类", "方面", "个方面", *"段层道面把头口本分"])
_THINGS = re.compile(
    r"[^，。；：\n]{0,8}?(?:站|点|家|室|组|队|村|区|社|厂|园|所|会|校|库|桥|企业|项目|议案|建议"
    r"|决议|决定|活动|报告|实事|好事|提案)"
)
_PERSONS = frozenset("名位户")
_PLACES = re.compile(
    r"(?:行政|自然)?村|社区|(?:人大)?(?:代表)?(?:小组|之家|联络站)|代表团|单位|部门|乡镇|调研组"
    r"|(?:基层|驻镇|镇直|派驻)?站所|选区"
)
# 票决产生的六件民生实事, 全年七次主席团会议
_COUNTED = re.compile(
    "[件条项](?:人大)?(?:代表|重点|年度|票决)?(?:建议|议案|(?:民生|惠民)实事)|[件项]实事(?=[，。；已均全中])|起(?:矛盾|纠纷)"
    "|[次期场](?:主席团会|代表(?:培训|视察)|培训|执法检查)"
    "|个(?:固定|村级|镇级)?(?:代表(?:小组|联络[站点]|之家)|候选项目|承办单位)"
)
_REGISTER_UNITS = frozenset("次期场件")
_A_THING = re.compile("(?:会议?|培训|辅导|视察|调研|检查|建议)$")
_LISTED = re.compile(rf"(?:[\u4e00-\u9fff]：|[{NUMERAL}][次期场件]、)$")
_ENDS = re.compile("[，。；、和\n]|$")
_HOMES = ("之家", "联络站", "联络点")
_HELD = re.compile("组织|召开|举办|举行|开展|听取|集中")
_SUBJECTS = ("对", "就")
_LONG_NUMERAL = 3
_SINGLE = frozenset("项件条名起户")  # 已就其中一项作了报告, but not 其中一项重要工作
_DESCRIPTION = re.compile("[就是]|重要|主要|关键|工作|任务|内容")
_WEAK_VERBS = frozenset("为由从至到作看走打出带")


def follows_verb(spot: Candidate) -> bool:
    """Return whether the number follows a verb, directly or in a list: 召开三次."""
    return spot.is_rounded or _continues_list(spot) or bool(ending_verb(spot.before))


def _continues_list(spot: Candidate) -> bool:
    return bool(_PREVIOUS_ITEM.search(spot.before[-16:]))


def is_adverbial_frequency(spot: Candidate) -> bool:
    """Whether the number says how often the verb behind it happens: 代表三次协调."""
    return spot.is_numeral and spot.measure == "次" and not _is_in_count_position(spot)


def is_indefinite(spot: Candidate) -> bool:
    """Whether a small numeral stands where nothing is counted: 一种, 两个文明."""
    if not spot.is_numeral or spot.is_rounded or spot.measure.startswith(("%", "％")):
        return False
    if spot.number == "一":
        is_a_home = spot.measure == "个" and spot.at_clause_end and spot.before.endswith(_HOMES)
        return not (is_a_home or _one_is_counted(spot))
    if spot.number in {"百", "千", "万"}:
        return True
    return not _is_in_count_position(spot)


def _is_in_count_position(spot: Candidate) -> bool:
    if len(spot.number) >= _LONG_NUMERAL or follows_verb(spot):
        return True
    if spot.measure == "次" and spot.number != "一" and _HELD.match(spot.after):
        return True  # 两次组织代表视察
    if spot.measure in {"项", "件"} and spot.before.endswith(_SUBJECTS):
        return True  # 对十项实事开展视察
    if _COUNTED.match(spot.measure + spot.after) or _is_in_list(spot):
        return True
    if spot.measure in _PERSONS or (spot.measure in {"个", "家"} and _PLACES.match(spot.after)):
        return True
    return spot.at_clause_end and bool(spot.clause_before)


def _is_in_list(spot: Candidate) -> bool:
    """会议两次和主席团会议七次, 正在办理：六件, 分别为七次、三次."""
    if spot.measure not in _REGISTER_UNITS:
        return False
    continues = spot.after.startswith((*"和及并就对共",)) and _A_THING.search(spot.before)
    return bool(continues or (_LISTED.search(spot.before) and _ENDS.match(spot.after)))


def _one_is_counted(spot: Candidate) -> bool:
    """Whether 一 counts: 设主席一名, 组织一次视察; but not 是一项重要工作."""
    if spot.measure in _VAGUE_MEASURES:
        return False
    if spot.before.endswith("其中") and spot.measure in _SINGLE:
        return not _DESCRIPTION.match(spot.after)
    if spot.measure in {"名", "次"} and _continues_list(spot):
        return True
    if spot.measure == "次" and spot.at_clause_end and leading_verb(spot.clause_before)[0]:
        return True
    if spot.at_clause_end and spot.measure not in {"次", "个", "起", "块", "片", "对"}:
        return bool(spot.clause_before) and not spot.before.endswith("是")
    verb = ending_verb(spot.before)
    strong = verb not in _WEAK_VERBS or spot.before.endswith("了")
    return bool(verb) and strong and _is_countable(spot)


def _is_countable(spot: Candidate) -> bool:
    if spot.at_clause_end or spot.measure not in {"个", "项", "条", "件", "场", "套", "支", "部"}:
        return True
    return bool(_THINGS.match(spot.after))
