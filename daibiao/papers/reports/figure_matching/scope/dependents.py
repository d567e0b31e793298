"""Cases for numbers that count within what was named before them: a kind, an event, some people."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from daibiao.figures.codes import figure_of
from daibiao.papers.reports.figure_matching.matching.antecedents import (
    in_one_statement,
    may_contain,
    sentence_boundary,
)
from daibiao.papers.reports.figure_matching.matching.candidates import candidates
from daibiao.papers.reports.figure_matching.matching.figure_words import (
    CHOICE_TERMS,
    WORDINGS,
    unit_score,
    wordings_for_unit,
)
from daibiao.papers.reports.figure_matching.matching.kind_filters import TRAITS, has_trait, kinds_of
from daibiao.papers.reports.figure_matching.matching.reasons import OF_THAT, Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding, register_of
from daibiao.papers.reports.figure_matching.scope.own_words import bind_claim
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.papers.reports.figure_matching.scope.steps import NO_NOUNS
from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.claims.scope import Against
from daibiao.text.prose.lexicon.vocabulary import THINGS, Names

_EVENTS = frozenset({"活动", "学习"})
_EVENT_UNITS = frozenset({"次", "场次", "场", "期", "人次"})
_EVENT = re.compile("(?:活动|学习|教育)[^，。]{0,4}，")
_ATTENDANCE_CODES = frozenset(
    f"training.attendances{who}" for who in ("", "_deputies", "_residents")
)
_GOOD_DEEDS = "办实事"  # no register counts them, and no later number depends on them
_ALL_DEPUTIES = re.compile(r"[全我][镇乡]\d+名[镇乡]?(?:人大)?代表")
_LEADERS = frozenset({"党委", "主席", "某个职务"})
_ACTOR_UNITS = frozenset({"个", "名", "家", "位"})
_PARALLEL_PREFIXES = ("deputies.women", "deputies.township", "deputies.party", "groups.count")
_INDEPENDENT_PREFIXES = ("homes.", "groups.")
_SOME_DEPUTIES = frozenset(
    {"女代表", "男代表", "党员代表", "基层代表", "无固定工资", "县代表", "市代表"}
).union(CHOICE_TERMS["person__category"].values())
_UNCOUNTED = frozenset({Reason.NO_FIGURE, Reason.OF_THAT})


def narrow_to_earlier_kind(place: NumberInPlace) -> Binding | None:
    """Narrow a number to the kind named earlier: 举办法律法规培训3场次，参加120人次."""
    claim = place.binding.claim
    same_register = [*_earlier_of_its_register(place)][::-1]
    before = same_register[-1].claim if same_register else None
    if claim is None or before is None or place.says_total or _names_a_kind(claim, place.names):
        return None
    kinds, is_course = kinds_of(before), place.binding.register == "training"
    if is_course and not kinds:  # 党员代表学习4次 were on the party
        sort = CHOICE_TERMS["category"].get(same_register[-1].code.removeprefix("training."))
        kinds = frozenset([sort] if sort else [])
    is_same = any(other.slot.unit == claim.slot.unit for other in same_register)
    parts = [other for other in same_register if other.claim and other.claim.is_part]
    if len(parts) > 1 and not (is_same or same_register[0] in parts or claim.is_part):
        return None  # 培训21场次，其中实用技术13场次、法律法规3场次，参加820人次: of all 21
    if not kinds or (is_same if is_course else before.is_part or not _may_be_part(claim, before)):
        return None
    if is_course and len({other.slot.unit for other in same_register}) < len(same_register):
        message = "前面说了几类培训，没有说清是哪几类的"
        return place.reject(Evidence(Reason.NARROWED_EARLIER, message))
    of_kind = replace(claim, meanings=claim.meanings | kinds)
    narrowed = bind_claim(of_kind, place.names, same_register[-1])
    if narrowed.figure or is_same:
        return narrowed if narrowed.figure else None
    message = f"前面说的是{'、'.join(sorted(kinds))}，没有说清是不是只数这些"
    return narrowed.rejected(Evidence(Reason.NARROWED_EARLIER, message), (place.figure,))


def _earlier_of_its_register(place: NumberInPlace) -> Iterator[Binding]:
    """Those of its statement, the nearest first, but for any whose own kind stayed unclear."""
    for at in reversed(range(len(place.judged))):
        other, is_unclear = place.bindings[at], place.judged[at].reason is Reason.NARROWED_EARLIER
        if not in_one_statement(place.text, other, place.binding):
            return
        if other.register == place.binding.register and not is_unclear:
            yield other


def _names_a_kind(claim: Claim, names: Names) -> bool:
    return bool(kinds_of(claim) or claim.meanings & TRAITS or has_trait(claim, names))


def _may_be_part(claim: Claim, before: Claim) -> bool:
    """Not so where the noun is repeated: 接待日收集意见130条，有结果的意见95条."""
    is_less = claim.slot.is_at_most(before.slot) and not claim.meanings & before.meanings & THINGS
    return is_less or claim.slot.unit != before.slot.unit


def resolve_after_full_stop(place: NumberInPlace) -> Binding | None:
    """Keep a sentence's last item from narrowing the next: 收到8件，已解决6件。道路方面2件."""
    claim, start = place.binding.claim, place.sentence - len(place.sentence_before)
    if claim is None or claim.meanings - kinds_of(claim) - THINGS or "其中" in place.lead:
        return None
    alike = [
        other
        for other in place.bindings[:-1]
        if other.register == place.binding.register and other.slot.unit == claim.slot.unit
    ]
    before = [other.code for other in alike if start <= other.slot.start < place.sentence]
    own = [other.claim for other in alike if other.slot.start >= place.sentence]
    if not before or before[-1] != place.base or before[0] == place.base or "@" in before[0]:
        return None
    of_whole = place.figure.replace(place.base, before[0], 1)
    is_restated = any(one and one.meanings - kinds_of(one) - THINGS for one in own)
    if is_restated or not kinds_of(claim) or figure_of(of_whole) is None:
        return None
    if "@topic=" in of_whole:  # matters are sorted by field as they come in
        return place.rebind(of_whole)
    message = "前一句有几个数，没有说清是哪一个里面的"
    return place.reject(Evidence(Reason.SEVERAL_FIGURES, message), of_whole, place.figure)


def reject_of_unknown_event(place: NumberInPlace) -> Binding | None:
    """Reject a number of a campaign whose name was not understood."""
    slot, claim = place.binding.slot, place.written
    if claim is None or slot.unit not in _EVENT_UNITS or claim.hints & {"今年", "累计", "合计"}:
        return None
    is_unknown = any(UNCLEAR in words and words & _EVENTS for words in claim.earlier_topics[:1])
    is_named = _EVENT.search(place.text, sentence_boundary(place.text, slot) + 1, slot.start)
    return place.reject(OF_THAT) if is_unknown and is_named else None


def reject_after_open_number(place: NumberInPlace) -> Binding | None:
    """Reject what is of the open number before it: 执法检查查出问题9个，整改7个."""
    last, claim = place.judged[-1] if place.judged else None, place.written
    if not (last and last.claim and claim) or last.figure:
        return None
    if not in_one_statement(place.text, last, place.binding):
        return None
    is_outcome = place.base in _ATTENDANCE_CODES
    is_outcome |= place.figure.startswith("opinions.") and "@" not in place.figure
    if is_outcome and last.slot.unit in _EVENT_UNITS:  # 约见负责人2次，提出意见7条
        return None if place.says_total else place.reject(OF_THAT)
    applies = _has_same_doer(place, claim, last.claim) or (
        not _is_neutral(place, last.claim) and _continues(place, claim, last.claim, last.reason)
    )
    return place.reject(OF_THAT) if applies else None


def _has_same_doer(place: NumberInPlace, claim: Claim, last: Claim) -> bool:
    """Whether both are of a leader, some deputies or an unknown place."""
    # 向乡党委请示4次，乡党委研究人大工作3次; 少数民族代表38名、妇女代表16名
    if place.says_total or claim.meanings & _LEADERS or place.figure.startswith(_PARALLEL_PREFIXES):
        return False
    is_leader = last.meanings & _LEADERS or "主席团成员" in last.content
    are_some = "代表" in last.content and last.meanings & _SOME_DEPUTIES
    is_there = last.unknown_words and last.names == claim.names  # 上滩村民意站
    return bool(is_leader or are_some or (is_there and "".join(claim.names).endswith("村")))


def _is_neutral(place: NumberInPlace, last: Claim) -> bool:
    """Whether the last number narrows nothing: 上年结转纠纷6起; 调研报告4篇; 全镇55名代表."""
    is_plain = not (last.unknown_words or last.names or last.is_part)
    is_its_rate = place.binding.slot.unit == "%" and place.binding.register == "suggestions"
    return bool(
        _ALL_DEPUTIES.match(place.text, max(0, last.slot.start - len("全镇")))
        or last.meanings & {"结转", "席位"}
        or last.meanings == {"正在办理"}
        or (_GOOD_DEEDS in last.meanings and not last.unknown_words)
        or not wordings_for_unit(last.slot.unit)
        or (is_its_rate and is_plain and "代表建议" in last.meanings)  # 办理31件，办结率93%
    )


def _continues(place: NumberInPlace, claim: Claim, last: Claim, reason: Reason | None) -> bool:
    """Whether the claim goes on about what the last number, open for `reason`, has counted."""
    code, unit = place.figure, claim.slot.unit
    is_some = last.is_part or last.scope.against is Against.SHARE
    is_some |= place.text.endswith(("的", "有", "等"), 0, last.slot.start)
    if is_some and last.slot.unit in _ACTOR_UNITS:  # 有5个村化解纠纷20起
        return not code.startswith((*_INDEPENDENT_PREFIXES, *_PARALLEL_PREFIXES))
    if claim.names or reason not in _UNCOUNTED:  # 发放问卷240份，收回226份
        is_strange = last.unknown_words and not (last.is_part or place.says_total)
        has_its_own = (claim.meanings - last.meanings) & THINGS - NO_NOUNS
        is_step = may_contain(last.slot, claim.slot) and claim.names in {(), last.names}
        return bool(is_strange and is_step and not has_its_own)
    units = {unit for wording in WORDINGS if wording.code == code for unit in wording.units}
    alone = candidates(replace(claim, earlier_topics=()), None)
    has_own_subject = claim.meanings & THINGS or last.slot.unit != unit
    is_alone = any(code.startswith(register_of(fit.code)) for fit in alone)
    return not (has_own_subject and is_alone and unit_score(unit, tuple(units)))
