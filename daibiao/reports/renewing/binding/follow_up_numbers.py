"""Check numbers without a noun of their own (办结21件, 实到64名) against their antecedent.

They match a figure only through earlier words, which may mislead if the numbers before them belong
to another register or were not understood.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.renewing.matching.antecedents import (
    OF_A_PART,
    OF_THAT,
    TOTAL_HINTS,
    sentence_boundary,
)
from daibiao.reports.renewing.matching.candidates import candidates
from daibiao.reports.renewing.matching.figure_words import unit_score
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding

UNCLEAR_ANTECEDENT = Evidence(Reason.AMBIGUOUS, "没有说清是前面哪一件事的，请选定")
_COUNTED = frozenset({"代表建议", "建议", "意见"})
_PARTS = frozenset({"上级", "上报县级", "结转", "闭会", "不满意"})
_WITH_THE_OTHERS = frozenset({"会上", "人代会"})
_DOERS = frozenset({"代表", "镇代表", "政府", "主席团", "单位"})
_ANY_RATE = frozenset({"办结率", "满意率", "完成率", "落实率"})
_MAX_ANTECEDENTS = 8
_WHOLE_AND_PART = 2
_STEPS = frozenset({"办结", "解决", "答复", "完成", "整改", "满意"})
_SINGLED_OUT = re.compile("重点|二次|再次|重新")


def reject_unclear_steps(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    for at, binding in enumerate(bindings):
        line = text.rfind("\n", 0, binding.slot.start)
        earlier = reversed(bindings[max(0, at - _MAX_ANTECEDENTS) : at])
        objection = _find_objection(
            text, binding, [other for other in earlier if other.slot.start > line]
        )
        alternatives = (binding.figure or "",)
        yield binding.rejected(objection, alternatives=alternatives) if objection else binding


def _find_objection(text: str, step: Binding, earlier: Sequence[Binding]) -> Evidence | None:
    """`earlier` are the numbers of its paragraph, the nearest first."""
    claim = step.claim
    if (
        not step.figure
        or claim is None
        or claim.names
        or claim.meanings & THINGS - _DOERS - _ANY_RATE
    ):
        return None
    is_of_a_part = earlier and _is_a_part(earlier[0]) and _is_step_of(step, earlier[0])
    if is_of_a_part or (earlier and _follows_single_part(text, step, earlier)):
        return OF_A_PART
    if any(_is_rate_of_ambiguous(text, other, step) for other in earlier):
        return OF_THAT
    if any(_register_of(other.figure) == _register_of(step.figure) for other in earlier):
        return _objection_after_unknown(text, step, earlier[0])
    whole = next((other for other in earlier if _may_contain(other, step)), None)
    if whole is None or _matches_after(step, None):
        return None
    return UNCLEAR_ANTECEDENT if whole.figure else _objection_after_open(text, step, whole)


def _is_rate_of_ambiguous(text: str, whole: Binding, step: Binding) -> bool:
    """意见建议23件，办结20件，办结率87%: the rate is as open as the first of them."""
    registers = {*map(_register_of, whole.alternatives)}
    is_near = sentence_boundary(text, whole.slot) == sentence_boundary(text, step.slot)
    is_open = not whole.figure and len(registers) > 1 and _register_of(step.figure) in registers
    return step.slot.unit == "%" and is_near and is_open


def _objection_after_open(text: str, step: Binding, whole: Binding) -> Evidence | None:
    is_ambiguous = len({*map(_register_of, whole.alternatives)}) > 1
    if _matches_after(step, whole) and not is_ambiguous:
        return None
    is_near = sentence_boundary(text, whole.slot) == sentence_boundary(text, step.slot)
    return OF_THAT if is_near and not (step.claim and step.claim.hints & TOTAL_HINTS) else None


def _is_a_part(binding: Binding) -> bool:
    """向县人代会提交建议6件, 上年结转建议3件, 闭会期间收到建议5件; not one of a list of parts."""
    claim = binding.claim
    if claim is None or claim.is_part or not claim.meanings & _COUNTED:
        return False
    is_of_both = "闭会" in claim.meanings and claim.meanings & _WITH_THE_OTHERS
    return bool(claim.meanings & _PARTS) and not is_of_both


def _follows_single_part(text: str, step: Binding, earlier: Sequence[Binding]) -> bool:
    """收到建议32件，其中交通方面10件，已办结8件: behind a list of parts it would be of all."""
    sentence = sentence_boundary(text, step.slot)
    near = [other for other in earlier if other.slot.start > sentence]
    if len(near) < _WHOLE_AND_PART or not step.claim or step.claim.hints & TOTAL_HINTS:
        return False
    part, whole = near[:_WHOLE_AND_PART]
    is_part = part.claim and whole.claim and part.claim.is_part and not whole.claim.is_part
    between = text[whole.slot.end : part.slot.start]
    if step.slot.unit == "%":
        return not part.figure and bool(_SINGLED_OUT.search(between))
    is_a_kind = not part.figure or ".category." in part.figure
    is_step = "、" not in text[part.slot.end : step.slot.start] and step.claim.meanings & _STEPS
    return bool(is_part and is_a_kind and is_step) and _may_contain(part, step)


def _is_step_of(step: Binding, part: Binding) -> bool:
    is_step = step.claim and not step.claim.meanings & _PARTS and step.slot.unit == part.slot.unit
    return bool(is_step) and "@" not in (step.figure or "") and _may_contain(part, step)


def _objection_after_unknown(text: str, step: Binding, last: Binding) -> Evidence | None:
    """第六次会议应到69名，实到64名: what narrows the one narrows the other."""
    is_strange = (
        not last.figure and last.claim and last.claim.unknown_words and not last.claim.is_part
    )
    is_near = sentence_boundary(text, last.slot) == sentence_boundary(text, step.slot)
    is_alike = any(_register_of(code) == _register_of(step.figure) for code in last.alternatives)
    is_own = step.claim and step.claim.hints & TOTAL_HINTS
    is_step = is_strange and is_near and is_alike and not is_own and _may_contain(last, step)
    return OF_THAT if is_step else None


def _matches_after(step: Binding, whole: Binding | None) -> bool:
    """Whether the step matches the same register with `whole` as its only context."""
    earlier = (whole.claim.meanings,) if whole and whole.claim else ()
    fits = candidates(replace(step.claim, earlier_topics=earlier), None) if step.claim else []
    return any(_register_of(fit.code) == _register_of(step.figure) for fit in fits)


def _may_contain(whole: Binding, step: Binding) -> bool:
    total, value = whole.slot.value, step.slot.value
    if step.slot.unit == "%":
        return whole.slot.unit in {"件", "条", "项"}
    is_less = isinstance(total, int | float) and isinstance(value, int | float) and value <= total
    return is_less and unit_score(step.slot.unit, (whole.slot.unit,)) is not None


def _register_of(code: str | None) -> str:
    return (code or "").partition(".")[0]
