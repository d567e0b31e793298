"""Cases for numbers about one home, one village or the reception days."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.reasons import OF_A_PART, Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import TOTAL_HINTS, Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.text.prose.claims.scope import Time

BUILT = "homes.built"
WITH_A_HOME = "homes.villages_covered"
VILLAGES = "行政村"
ALL_VILLAGES = "villages.total"
NEW = "homes.new"
_THEREOF = lazy_re(r"[^，。；、\d]{0,8}(?:[当之]?中[，有已]|[，（]其中)")
# 已有9个建起了代表之家: what has them is counted, not the homes
_HAS_THEM = lazy_re(r"\s*(?:都|均|已经?|先后)?(?:建起|建成|建立|建有|设立|设有|有)了?")
_EACH_VILLAGE = lazy_re(
    "#个(?:行政)?(?:村|社区|村居)(?:[（(][^）)]{1,3}[）)])?(?:都|均|全部|已|相继)"
)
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

_OPENING_HOME = "(?:人大)?(?:代表之家|代表联络站|联络站)"
_OPENING = lazy_re(
    r"\s*(?:[（(]?[一二三四五六七八九十\d]{1,2}[、．.）)是])?"
    rf"(?P<place>(?:(?![我本])[^\W\d各全每个的在进建好级镇乡和与]{{2,3}}(?:村|社区)|[镇乡]?中心){_OPENING_HOME})(?![、和与及等])"
)
# the paragraph has turned to the town, or to another place
_SCOPE_CHANGE = lazy_re(
    "[全我本][镇乡]|[镇乡]人大|主席团|各(?:个|村|站|代表|家)|其[他余]|像这样|缩影|之一|[这那]样的|所有|\\d个(?:村级)?"
    + _OPENING_HOME
)
# counted of the town alone, whichever home was spoken of
_OF_THE_TOWN = (
    "homes.",
    "villages.",
    "suggestions.",
    "sessions.",
    "presidium.",
    "special_reports.",
)
_MAX_LOOKBACK = 300
_WHERE = lazy_re(
    "[在到对为向给]([^，；、\\d]{2,12}?)(?:安排|组织|开展|举办|召开|进行|举行)[^，；\\d]*$"
)
_OF_ALL = TOTAL_HINTS - {"今年"}
_NEXT_ITEM = lazy_re("[^，；、]{0,4}[、和及][^，；、]{2,8}")

OPINIONS = "opinions.received"
AT_RECEPTION = "opinions.at_reception"
_DAYS = "reception.days"
_VISITORS = "reception.visitors"
_RECEIVERS = "reception.deputies"
_RECEPTION_FILTER = "@channel=reception"
_DAY = lazy_re("接待日")
_YEAR = lazy_re("全年|今年|一年|本年|累计")
_DURING = lazy_re("(?<![和及与、])(?<!走访)接待(?:过程)?[中时]")
_ON_THE_SPOT = lazy_re("现场|当场|当面")
RECEPTION_OR_YEAR = Evidence(
    Reason.NARROWED_EARLIER, "前面说的是接待日，没有说清是接待日收集的还是全年的"
)
_SUMMING_UP = lazy_re(r"\s*(?:总的来?[看说讲]|总体上?来?看|综上|总之|总而言之)")


def resolve_homes_or_villages(place: NumberInPlace) -> Binding | None:
    """Handle numbers that match all homes or villages while their sentence counts others."""
    binding = place.binding
    if binding.figure == WITH_A_HOME and _HOMES_BEFORE.search(place.lead):
        return place.rebind(BUILT)
    has_them = binding.figure == BUILT and _HAS_THEM.match(place.text, binding.slot.end)
    if has_them and binding.claim and any(VILLAGES in w for w in binding.claim.earlier_topics[:2]):
        return place.rebind(WITH_A_HOME)
    if not (
        has_them or (place.base.startswith(BUILT) and _EACH_VILLAGE.search(place.marked_sentence))
    ):
        return None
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
    is_beside_others = _OTHERS_BEHIND.match(place.rest) or _OTHERS_BEFORE.search(place.lead)
    if binding.figure != BUILT or not is_beside_others:
        return None
    objection = Evidence(Reason.DIFFERENT_MEASURE, "分开写了几种站点，台账里是合在一起数的")
    return place.reject(objection)


def reject_after_opening_place(place: NumberInPlace) -> Binding | None:
    """Reject numbers in a paragraph that opens with one place: 荷塘村代表之家挂牌。……接待83人次."""
    text, binding = place.text, place.binding
    if "@" in (binding.code) or place.base.startswith(_OF_THE_TOWN):
        return None
    at = binding.slot.start
    line = text.rfind("\n", 0, at) + 1
    opening = _OPENING.match(text, line, at) if at - line < _MAX_LOOKBACK else None
    opening = opening or _OPENING.match(text, place.sentence, at)
    if opening is None or _SCOPE_CHANGE.search(text, opening.end(), at):
        return None
    return place.reject(
        Evidence(
            Reason.NARROWED_EARLIER, f"这一段说的是{opening['place']}，没有说清是不是只数那里的"
        )
    )


def reject_closing_summary(place: NumberInPlace) -> Binding | None:
    """Reject what closes the sections on single places: 总的来看，全年接待选民120人次."""
    claim = place.binding.claim
    names = claim.names if claim and _SUMMING_UP.match(place.lead) else ()
    if not names or any(name[:2] in place.lead for name in names):
        return None
    objection = Evidence(Reason.AMBIGUOUS, f"没有说清是{'、'.join(names)}的，还是全镇的")
    return place.reject(objection, place.base, place.figure)


def reject_shared_place(place: NumberInPlace) -> Binding | None:
    """Reject the second of a list, where the first is open for where it was done.

    在那里安排接待日6次、培训2场.
    """
    before, claim = place.previous, place.binding.claim
    if not (before and before.claim and claim) or before.figure or claim.hints & _OF_ALL:
        return None
    where = _WHERE.search(place.text, place.sentence, before.slot.start)
    is_listed = _NEXT_ITEM.fullmatch(place.text, before.slot.end, place.binding.slot.start)
    unknown = (*before.claim.unknown_words, *before.claim.names)
    if not (where and is_listed) or claim.names or not any(w in where[1] for w in unknown):
        return None
    return place.reject(
        Evidence(Reason.NARROWED_EARLIER, f"前面说的是“{where[1]}”的，这个数可能也只是那里的")
    )


# Opinions mentioned beside reception days: those raised there, or the whole year's.


def resolve_reception_opinions(place: NumberInPlace) -> Binding | None:
    """Opinions as those heard at receptions, or asked about: 29名代表轮流值班，听到意见117条."""
    binding, before, code = place.binding, place.previous, place.figure
    clause = place.lead.rpartition("；")[2]
    last_words = re.split("[，：]", clause)[-1]
    if code.endswith(_RECEPTION_FILTER) and "接待" not in last_words and "其中" not in last_words:
        # 接待日收集意见110条，当场答复52条: of those, or of the year's
        return place.reject(RECEPTION_OR_YEAR, code, code.removesuffix(_RECEPTION_FILTER))
    if code == OPINIONS and _DURING.search(last_words):
        return place.rebind(AT_RECEPTION)
    if code.partition("@")[0] != OPINIONS or before is None:
        return None
    is_part = before.claim is not None and before.claim.scope.time is Time.PART
    base = before.code.partition("@")[0]
    if base == _RECEIVERS or (is_part and base == _DAYS):
        return place.reject(RECEPTION_OR_YEAR, AT_RECEPTION, OPINIONS)
    is_whole = "@" in code or place.says_total
    is_of_them = not _YEAR.search(clause) or _ON_THE_SPOT.search(last_words)
    is_there = _DAY.search(clause) or (base == _VISITORS and is_of_them)
    if is_whole or not is_there:
        return None
    # 开展接待日62场，接待群众357人次，收集意见267条: asked where the two differ
    return replace(binding, second_reading=AT_RECEPTION, alternatives=(AT_RECEPTION,))
