"""Numbers that fit the count of all homes or villages, while their sentence counts others."""

from __future__ import annotations

from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.reports.matching.antecedents import OF_A_PART
from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.scope_rules.position import NumberInPlace

BUILT = "homes.built"
WITH_A_HOME = "homes.villages_covered"
VILLAGES = "行政村"
ALL_VILLAGES = "villages.total"
NEW = "homes.new"
_THEREOF = lazy_re(r"[^，。；、\d]{0,8}(?:[当之]?中[，有已]|[，（]其中)")
# 已有9个建起了代表之家: what has them is counted, not the homes
_HAS_THEM = lazy_re(r"\s*(?:都|均|已经?|先后)?(?:建起|建成|建立|建有|设立|设有|有)了?")
_A_HOME = r"(?:之家|家[站室]|(?:联络|工作|中心|活动|接待)[站点室])"
# 13个村建有代表之家4个: the villages have their own number
_HOMES_BEFORE = lazy_re(rf"\d个[^，。；\d]{{0,12}}(?:{_A_HOME}|[（(]站[）)])(?:共|有)?$")
_SOME = r"[\d两一二三四五六七八九十]{1,3}[个处家]"
_WORDS = r"(?:(?!其中|含|包括|新[建增设])[^，。；、\d]){0,12}"
_OTHERS_BEHIND = lazy_re(
    rf"{_WORDS}[、，和及与]{_WORDS}(?:{_A_HOME}{_SOME}|{_SOME}{_WORDS}{_A_HOME})"
)
_A_COMMUNITY = "(?:(?<![（(])社区|居委会|居民委员会)"
_COMMUNITIES = lazy_re(
    rf"{_WORDS}[、，和及与]{_WORDS}(?:{_A_COMMUNITY}{_SOME}|{_SOME}{_WORDS}{_A_COMMUNITY})"
)
_OTHERS_BEFORE = lazy_re(rf"(?:{_A_HOME}{_SOME}|{_SOME}{_WORDS}{_A_HOME})[、和及与]{_WORDS}$")


def resolve_homes_or_villages(place: NumberInPlace) -> Binding | None:
    binding = place.binding
    if binding.figure == WITH_A_HOME and _HOMES_BEFORE.search(place.lead):
        built = replace(binding, figure=BUILT, alternatives=(WITH_A_HOME,))
        return _reject_near_other_homes(place) or built
    if binding.figure != BUILT or not _HAS_THEM.match(place.text, binding.slot.end):
        return None
    if binding.claim and any(VILLAGES in words for words in binding.claim.earlier_topics[:2]):
        return replace(binding, figure=WITH_A_HOME, alternatives=(BUILT,))
    return place.reject(Evidence(Reason.DIFFERENT_MEASURE, "数的是有代表之家的地方"))


def reject_new_homes_only(place: NumberInPlace) -> Binding | None:
    """Reject a number about this year's new homes: 新建3个，其中2个配齐了设施."""
    before = place.previous
    applies = before and before.figure == NEW and _THEREOF.match(place.text, before.slot.end)
    return place.reject(OF_A_PART) if applies and place.base.startswith("homes.") else None


def reject_split_counts(place: NumberInPlace) -> Binding | None:
    """Reject 代表之家1个、村级联络站6个, 13个行政村和2个社区: the registers count them together."""
    binding = place.binding
    is_second = place.previous and _COMMUNITIES.match(place.text, place.previous.slot.end)
    if binding.figure == ALL_VILLAGES and (is_second or _COMMUNITIES.match(place.rest)):
        objection = Evidence(Reason.DIFFERENT_MEASURE, "村和社区分开写了，台账里是合在一起数的")
        return place.reject(objection)
    return _reject_near_other_homes(place) if binding.figure == BUILT else None


def _reject_near_other_homes(place: NumberInPlace) -> Binding | None:
    if not (_OTHERS_BEHIND.match(place.rest) or _OTHERS_BEFORE.search(place.lead)):
        return None
    objection = Evidence(Reason.DIFFERENT_MEASURE, "分开写了几种站点，台账里是合在一起数的")
    return place.reject(objection)
