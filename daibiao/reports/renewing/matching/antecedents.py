"""Detect numbers that depend on an earlier number which was not understood."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.claims.claim import UNCLEAR, Claim
from daibiao.prose.claims.scope import Against
from daibiao.prose.document import parse
from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.matching.candidates import candidates
from daibiao.reports.renewing.matching.figure_words import (
    CHOICE_TERMS,
    WORDINGS,
    unit_score,
    wordings_for_unit,
)
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding

NO_FIGURE = Evidence(Reason.NO_FIGURE, "没有自动对上台账里的数")
NEAR_FIGURE = Evidence(Reason.NEAR_FIGURE, "没有自动对上台账里的数，请核对")
OF_THAT = Evidence(Reason.OF_THAT, "这个数可能只是前面那件事的，请核对")
OF_A_PART = Evidence(Reason.NARROWED_EARLIER, "前面说的是其中一部分，这个数可能只是那一部分的")
CARRIED_OVER = "结转"
_GOOD_DEEDS = "办实事"  # no register counts them, and no later number depends on them
_EVENTS = frozenset({"活动", "学习"})
_EVENT_UNITS = frozenset({"次", "场次", "场", "期", "人次"})
_ATTENDANCE_CODES = frozenset(
    f"training.attendances{who}" for who in ("", "_deputies", "_residents")
)
TOTAL_HINTS = frozenset({"全镇", "今年", "累计", "合计"})
_EVENT = re.compile("(?:活动|学习|教育)[^，。]{0,4}，")
_ALL_DEPUTIES = re.compile(r"[全我][镇乡]\d+名[镇乡]?(?:人大)?代表")
_SOME_DEPUTIES = frozenset(
    {"女代表", "男代表", "党员代表", "基层代表", "无固定工资", "县代表", "市代表"}
)
_SOME_DEPUTIES |= frozenset(CHOICE_TERMS["person__category"].values())
_LEADERS = frozenset({"党委", "主席", "某个职务"})
_ACTOR_UNITS = frozenset({"个", "名", "家", "位"})
_PARALLEL_PREFIXES = ("deputies.women", "deputies.township", "deputies.party", "groups.count")
_INDEPENDENT_PREFIXES = ("homes.", "groups.")


def is_of_an_event(text: str, claim: Claim) -> bool:
    """Whether the number is of a campaign whose name was not understood."""
    context = claim.earlier_topics[0] if claim.earlier_topics else frozenset[str]()
    is_year = claim.hints & {"今年", "累计", "合计"}
    if not _EVENT.search(text, sentence_boundary(text, claim.slot) + 1, claim.slot.start):
        return False
    return (
        UNCLEAR in context
        and bool(context & _EVENTS)
        and claim.slot.unit in _EVENT_UNITS
        and not is_year
    )


def depends_on_previous(text: str, claim: Claim, last: Binding, code: str) -> bool:
    """Whether the number is of the last one, which no figure fits: 执法检查查出问题9个，整改7个."""
    is_near = sentence_boundary(text, last.slot) == sentence_boundary(text, claim.slot)
    is_event_outcome = code.partition("@")[0] in _ATTENDANCE_CODES
    is_event_outcome = is_event_outcome or (code.startswith("opinions.") and "@" not in code)
    if is_near and not last.figure and last.slot.unit in _EVENT_UNITS and is_event_outcome:
        return not claim.hints & TOTAL_HINTS  # 约见负责人2次，提出意见7条
    is_dependent = not claim.meanings & _LEADERS  # 向乡党委请示4次，乡党委研究人大工作3次
    is_dependent &= not code.startswith(_PARALLEL_PREFIXES)  # 少数民族代表38名、妇女代表16名
    is_dependent &= _is_of_some_deputies(last) or _is_of_unknown_place(last, claim)
    if is_near and is_dependent and not claim.hints & TOTAL_HINTS:
        return True
    if last.figure or not is_near or _is_neutral(text, last) or _is_rate_of_all(last, claim, code):
        return False
    is_some = last.claim is not None and last.claim.scope.against is Against.SHARE
    is_some = is_some or text.endswith("的", 0, last.slot.start)
    is_some = is_some or bool(last.claim and last.claim.is_part)  # 其中3个代表之家接待150人次
    is_some = is_some or text.endswith(("有", "等"), 0, last.slot.start)  # 有5个村化解纠纷20起
    if is_some and last.slot.unit in _ACTOR_UNITS:
        return not code.startswith(
            (*_INDEPENDENT_PREFIXES, *_PARALLEL_PREFIXES)
        )  # 评为“五星级”的3个，接待群众152人次
    if claim.names or last.reason not in {Reason.NO_FIGURE, Reason.NEAR_FIGURE, Reason.OF_THAT}:
        return _is_a_step_of(last, claim)
    units = {unit for wording in WORDINGS if wording.code == code for unit in wording.units}
    alone = candidates(replace(claim, earlier_topics=()), None)
    has_own_subject = claim.meanings & THINGS or last.slot.unit != claim.slot.unit
    is_alone = any(code.startswith(fit.code.partition(".")[0]) for fit in alone)
    return not (has_own_subject and is_alone and unit_score(claim.slot.unit, tuple(units)))


def _is_a_step_of(last: Binding, claim: Claim) -> bool:
    """Whether the claim is an outcome of an unrecognised number: 发放问卷240份，收回226份."""
    previous_value, value, previous = last.slot.value, claim.slot.value, last.claim
    if (
        previous is None
        or not previous.unknown_words
        or previous.is_part
        or claim.hints & TOTAL_HINTS
    ):
        return False
    is_less = (
        isinstance(previous_value, int | float)
        and isinstance(value, int | float)
        and value <= previous_value
    )
    has_its_own = (claim.meanings - previous.meanings) & THINGS or claim.names != previous.names
    return is_less and last.slot.unit == claim.slot.unit and not has_its_own


def _is_rate_of_all(last: Binding, claim: Claim, code: str) -> bool:
    """Whether a rate is of all that was counted before it: 办理代表建议31件，办结率93%."""
    last_claim = last.claim
    is_all = last_claim is not None and not (
        last_claim.unknown_words or last_claim.names or last_claim.is_part
    )
    is_same = (
        last_claim is not None
        and "代表建议" in last_claim.meanings
        and code.startswith("suggestions.")
    )
    return claim.slot.unit == "%" and is_all and is_same


def _is_of_unknown_place(last: Binding, claim: Claim) -> bool:
    """Whether the previous number is of a place that no register has: 上滩村民意站."""
    last_claim = last.claim
    is_there = (
        last_claim is not None and last_claim.unknown_words and last_claim.names == claim.names
    )
    return bool(is_there and not last.figure and claim.names[-1:] and claim.names[-1][-1] == "村")


def _is_of_some_deputies(last: Binding) -> bool:
    """Whether the last number is of some deputies only: 党员代表联系群众86户，走访210户次."""
    last_claim = last.claim
    if last_claim is not None and last_claim.meanings & _LEADERS and not last.figure:
        return True  # 镇党委书记到代表之家接待群众3次，现场解决问题7个
    if last_claim is not None and "主席团成员" in last_claim.content and not last.figure:
        return True
    is_some = (
        last_claim is not None
        and "代表" in last_claim.content
        and bool(last_claim.meanings & _SOME_DEPUTIES)
    )
    return is_some and not last.figure


def _is_neutral(text: str, last: Binding) -> bool:
    """Whether the last number narrows nothing: 上年结转纠纷6起; 调研报告4篇; 全镇55名代表."""
    if _ALL_DEPUTIES.match(text, max(0, last.slot.start - len("全镇"))):
        return True
    meanings = last.claim.meanings if last.claim else frozenset[str]()
    is_carried = CARRIED_OVER in meanings or "席位" in meanings or meanings == {"正在办理"}
    is_apart = (
        last.claim is not None
        and _GOOD_DEEDS in last.claim.meanings
        and not last.claim.unknown_words
    )
    return is_carried or is_apart or not wordings_for_unit(last.slot.unit)


def sentence_boundary(text: str, slot: Slot) -> int:
    """Return the offset of the boundary before the slot's statement; -1 in the first one."""
    return parse(text).statement_start(slot.start) - 1
