"""Check numbers without a noun of their own (办结21件, 实到64名) against their antecedent.

They match a figure only through earlier words, which may mislead if the numbers before them belong
to another register or were not understood.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.renewing.matching.antecedents import (
    OF_THAT,
    TOTAL_HINTS,
    sentence_boundary,
)
from daibiao.reports.renewing.matching.candidates import candidates
from daibiao.reports.renewing.matching.figure_words import unit_score
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope.position import NumberInPlace

UNCLEAR_ANTECEDENT = Evidence(Reason.AMBIGUOUS, "没有说清是前面哪一件事的，请选定")
_DOERS = frozenset({"代表", "镇代表", "政府", "主席团", "单位"})
_ANY_RATE = frozenset({"办结率", "满意率", "完成率", "落实率"})
_MAX_ANTECEDENTS = 8
_NAME = re.compile("“([^“”]{2,12})”[^，；“”]{0,4}$")


def reject_unclear_step(place: NumberInPlace) -> Binding | None:
    """Reject a step of something that another register counts, or that was left open."""
    line = place.text.rfind("\n", 0, place.binding.slot.start)
    earlier = [other for other in place.judged[-_MAX_ANTECEDENTS:] if other.slot.start > line]
    objection = _find_objection(place.text, place.binding, earlier[::-1])
    return place.reject(objection) if objection else None


def reject_step_of_doubted(place: NumberInPlace) -> Binding | None:
    """Reject the outcome of an open number: 院坝会10场，收集意见30条，解决问题20个."""
    before, claim = place.previous, place.binding.claim
    if not (before and claim) or place.says_total or claim.names:
        return None
    if before.reason is not Reason.OF_THAT and not _has_a_name(place, before):
        return None
    is_alike = _register_of(place.figure) in map(_register_of, before.alternatives)
    return place.reject(OF_THAT) if is_alike else None


def _has_a_name(place: NumberInPlace, before: Binding) -> bool:
    """Whether it is open for a word in its name: 开展“屋场接待日”6次."""
    name = _NAME.search(place.text, place.sentence, before.slot.start)
    left = before.claim.unknown_words if before.claim and not before.figure else ()
    return name is not None and any(word in name[1] for word in left)


def _find_objection(text: str, step: Binding, earlier: Sequence[Binding]) -> Evidence | None:
    """`earlier` are the numbers of its paragraph, the nearest first."""
    claim = step.claim
    if claim is None or claim.names or claim.meanings & THINGS - _DOERS - _ANY_RATE:
        return None
    if any(_register_of(other.figure) == _register_of(step.figure) for other in earlier):
        return _objection_after_unknown(text, step, earlier[0])
    whole = next((other for other in earlier if _may_contain(other, step)), None)
    if whole is None or _matches_after(step, None):
        return None
    return UNCLEAR_ANTECEDENT if whole.figure else _objection_after_open(text, step, whole)


def _objection_after_open(text: str, step: Binding, whole: Binding) -> Evidence | None:
    is_ambiguous = len({*map(_register_of, whole.alternatives)}) > 1
    if _matches_after(step, whole) and not is_ambiguous:
        return None
    is_near = sentence_boundary(text, whole.slot) == sentence_boundary(text, step.slot)
    return OF_THAT if is_near and not (step.claim and step.claim.hints & TOTAL_HINTS) else None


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
