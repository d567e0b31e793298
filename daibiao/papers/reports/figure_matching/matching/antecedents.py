"""Resolve what a number refers to: its statement, and the number that it continues."""

from __future__ import annotations

from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.figure_words import LEFT_OVER, unit_score
from daibiao.papers.reports.figure_matching.matching.kind_filters import kinds_of
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import THINGS
from daibiao.text.prose.quantities.slots import Slot

# 座谈8场，纠纷排查3次: none of these is a step of the kind before it
_OWN_KIND = frozenset({"座谈联系", "纠纷排查", "志愿服务", "政策宣传", "走访慰问"})
_ITEM_END = lazy_re("[、。；！？]")
_CLAUSE_END = lazy_re("[，。；：、！？（(]")


def sentence_boundary(text: str, slot: Slot) -> int:
    """Return the offset of the boundary before the slot's statement; -1 in the first one."""
    return parse(text).statement_start(slot.start) - 1


def in_one_statement(text: str, one: Binding, other: Binding) -> bool:
    return sentence_boundary(text, one.slot) == sentence_boundary(text, other.slot)


def may_contain(whole: Slot, step: Slot) -> bool:
    """Whether by its size and unit `step` may be some of `whole`, or their rate."""
    if step.unit == "%":
        return whole.unit in {"件", "条", "项"}
    return step.is_at_most(whole) and unit_score(step.unit, (whole.unit,)) is not None


def inherit_kind(text: str, claim: Claim, before: Binding | None) -> Claim:
    """Add the preceding number's kind to the claim: 邻里纠纷23起调成20起."""
    kinds = kinds_of(before.claim) if before and before.claim else frozenset[str]()
    if (
        before is None
        or not (kinds and claim.meanings)
        or kinds_of(claim)
        or claim.meanings & _OWN_KIND
    ):
        return claim
    if kinds & LEFT_OVER and claim.meanings & LEFT_OVER:
        return claim  # 电话联系17户次，座谈联系9户次
    between = text[before.slot.end : claim.slot.start]
    inherits = not _CLAUSE_END.search(between) or _is_next_step(claim, before, between)
    return replace(claim, meanings=claim.meanings | kinds) if inherits else claim


def _is_next_step(claim: Claim, before: Binding, between: str) -> bool:
    """Whether the claim is an outcome of the previous number: no larger, and with no new noun."""
    is_less = claim.slot.is_at_most(before.slot)
    is_step = not claim.meanings & THINGS and claim.slot.unit == before.slot.unit
    is_part = before.claim is not None and before.claim.is_part
    return is_step and is_less and not is_part and not _ITEM_END.search(between)


def drop_following_step(text: str, claim: Claim, following: Claim | None) -> Claim:
    """Drop inherited verbs that belong to the next number: …调成20起，征地纠纷调成4起."""
    if following is None or following.slot.unit != claim.slot.unit:
        return claim
    done = following.meanings - THINGS - claim.meanings
    if not done or _CLAUSE_END.search(text, claim.slot.end, following.slot.start):
        return claim
    return replace(claim, earlier_topics=tuple(words - done for words in claim.earlier_topics))
