"""Check numbers without a noun of their own (办结21件, 实到64名) against their antecedent.

They match a figure only through earlier words, which may mislead if the numbers before them belong
to another register or were not understood.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from daibiao.papers.reports.figure_matching.matching.antecedents import (
    in_one_statement,
    may_contain,
    sentence_boundary,
)
from daibiao.papers.reports.figure_matching.matching.candidates import candidates
from daibiao.papers.reports.figure_matching.matching.reasons import (
    OF_A_PART,
    OF_THAT,
    Evidence,
    Reason,
)
from daibiao.papers.reports.figure_matching.matching.result import Binding, register_of
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.text.prose.lexicon.vocabulary import THINGS

UNCLEAR_ANTECEDENT = Evidence(Reason.AMBIGUOUS, "没有说清是前面哪一件事的，请选定")
# doers and rates say nothing of what is counted
NO_NOUNS = frozenset(
    {"代表", "镇代表", "政府", "主席团", "单位", "办结率", "满意率", "完成率", "落实率"}
)
_MAX_ANTECEDENTS = 8
_NAME = re.compile("“([^“”]{2,12})”[^，；“”]{0,4}$")
_COUNTED = frozenset({"代表建议", "建议", "意见"})
_PARTS = frozenset({"上级", "上报县级", "结转", "闭会", "不满意"})
_WITH_THE_OTHERS = frozenset({"会上", "人代会"})
_STEPS = frozenset({"办结", "解决", "答复", "完成", "整改", "满意"})


def reject_unclear_step(place: NumberInPlace) -> Binding | None:
    """Reject a step of something that another register counts, or that was left open."""
    earlier = _antecedents(place)
    objection = _find_objection(place.text, place.binding, earlier) if earlier else None
    return place.reject(objection) if objection else None


def reject_step_of_part(place: NumberInPlace) -> Binding | None:
    """Reject what became of some suggestions only: 向县人代会提交建议6件。目前已办结5件."""
    earlier = _antecedents(place)
    applies = earlier and _is_a_part(earlier[0]) and _is_step_of(place.binding, earlier[0])
    return place.reject(OF_A_PART) if applies else None


def reject_step_of_one_kind(place: NumberInPlace) -> Binding | None:
    """收到建议32件，其中交通方面10件，已办结8件: behind a list of kinds it would be of all."""
    step = place.binding
    sentence = sentence_boundary(place.text, step.slot)
    near = [other for other in _antecedents(place) if other.slot.start > sentence]
    if not near[1:] or not step.claim or place.says_total or step.slot.unit == "%":
        return None
    part, whole, *_ = near
    is_part = part.claim and whole.claim and part.claim.is_part and not whole.claim.is_part
    is_a_kind = not part.figure or ".category." in part.figure
    is_listed = "、" in place.text[part.slot.end : step.slot.start]
    is_step = not is_listed and step.claim.meanings & _STEPS and may_contain(part.slot, step.slot)
    return place.reject(OF_A_PART) if is_part and is_a_kind and is_step else None


def reject_step_of_doubted(place: NumberInPlace) -> Binding | None:
    """Reject the outcome of an open number: 院坝会10场，收集意见30条，解决问题20个."""
    before, claim = place.previous, place.binding.claim
    if not (before and claim) or place.says_total or claim.names:
        return None
    if before.reason is not Reason.OF_THAT and not _has_a_name(place, before):
        return None
    is_alike = register_of(place.figure) in map(register_of, before.alternatives)
    return place.reject(OF_THAT) if is_alike else None


def _has_a_name(place: NumberInPlace, before: Binding) -> bool:
    """Whether it is open for a word in its name: 开展“屋场接待日”6次."""
    name = _NAME.search(place.text, place.sentence, before.slot.start)
    left = before.claim.unknown_words if before.claim and not before.figure else ()
    return name is not None and any(word in name[1] for word in left)


def _antecedents(place: NumberInPlace) -> list[Binding]:
    """Return the earlier numbers of its paragraph, the nearest first; none if it has a noun."""
    claim = place.binding.claim
    if claim is None or claim.names or claim.meanings & THINGS - NO_NOUNS:
        return []
    line = place.text.rfind("\n", 0, place.binding.slot.start)
    return [other for other in place.judged[-_MAX_ANTECEDENTS:] if other.slot.start > line][::-1]


def _is_a_part(binding: Binding) -> bool:
    """向县人代会提交建议6件, 上年结转建议3件, 闭会期间收到建议5件; not one of a list of parts."""
    claim = binding.claim
    if claim is None or claim.is_part or not claim.meanings & _COUNTED:
        return False
    is_of_both = "闭会" in claim.meanings and claim.meanings & _WITH_THE_OTHERS
    return bool(claim.meanings & _PARTS) and not is_of_both


def _is_step_of(step: Binding, part: Binding) -> bool:
    is_step = step.claim and not step.claim.meanings & _PARTS and step.slot.unit == part.slot.unit
    return bool(is_step) and "@" not in (step.code) and may_contain(part.slot, step.slot)


def _find_objection(text: str, step: Binding, earlier: Sequence[Binding]) -> Evidence | None:
    if any(_is_rate_of_ambiguous(text, other, step) for other in earlier):
        return OF_THAT
    if any(other.register == step.register for other in earlier):
        return None
    whole = next((other for other in earlier if may_contain(other.slot, step.slot)), None)
    if whole is None or _matches_after(step, None):
        return None
    return UNCLEAR_ANTECEDENT if whole.figure else _objection_after_open(text, step, whole)


def _is_rate_of_ambiguous(text: str, whole: Binding, step: Binding) -> bool:
    """意见建议23件，办结20件，办结率87%: the rate is as open as the first of them."""
    registers = {*map(register_of, whole.alternatives)}
    is_near = in_one_statement(text, whole, step)
    is_open = not whole.figure and len(registers) > 1 and step.register in registers
    return step.slot.unit == "%" and is_near and is_open


def _objection_after_open(text: str, step: Binding, whole: Binding) -> Evidence | None:
    is_ambiguous = len({*map(register_of, whole.alternatives)}) > 1
    if _matches_after(step, whole) and not is_ambiguous:
        return None
    is_near = in_one_statement(text, whole, step)
    return OF_THAT if is_near and not step.says_total else None


def _matches_after(step: Binding, whole: Binding | None) -> bool:
    """Whether the step matches the same register with `whole` as its only context."""
    earlier = (whole.claim.meanings,) if whole and whole.claim else ()
    fits = candidates(replace(step.claim, earlier_topics=earlier), None) if step.claim else []
    return any(register_of(fit.code) == step.register for fit in fits)
