"""Cases for problems and opinions raised during other work: 视察5次，开出问题清单28条."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.papers.reports.figure_matching.matching.antecedents import sentence_boundary
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import TOTAL_HINTS, Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.records.supervision.models.inspections import TOURS, InspectionKind
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.scope import Against
from daibiao.text.prose.lexicon.vocabulary import THINGS

_RAISED = ("opinions.", "findings.")
_OPINION_UNIT = "条"
_PARALLEL_RELATIONS = frozenset({Against.REST, Against.CHANGE})
_MEETINGS = ("deputy_reports.", "training.", "activities.")
_OCCASIONS = ("inspections.", "appraisals.", "special_reports.", *_MEETINGS)
_AT_INSPECTIONS = "inspections.opinions"
_LISTED = "查摆"
_PEOPLE = "群众"
_RECEIVED = "opinions.received"
_PUT_FORWARD = re.compile("提|带回")
_GATHERED = frozenset({"群众", "收集", "查摆"})
_KINDS = {"视察": TOURS, "调研": (InspectionKind.STUDY,), "检查": (InspectionKind.ENFORCE,)}
_OCCASION_TERMS = frozenset({"述职", "评议", "视察", "执法检查", "培训"})
_OCCASION_CLAUSE = re.compile(f"(?:{'|'.join(sorted(_OCCASION_TERMS))})[^，；等、]*，[^，；]*$")
# 列席党委会7次，会上提出建议9条: said there, handed in to nobody
_IN_SESSION = "suggestions.in_session"
_THERE = "会上"
_SITTINGS = frozenset({"会上", "人代会"})
_OTHER_MEETINGS = frozenset(
    {"党委会", "党政联席会", "主席团会议", "座谈", "会议", "培训", "评议", "述职"}
)


def reject_other_meeting(place: NumberInPlace) -> Binding | None:
    """Reject suggestions made 会上 if the meeting just mentioned is not the congress."""
    binding, claim = place.binding, place.binding.claim
    if binding.figure != _IN_SESSION or claim is None or not claim.earlier_topics:
        return None
    if _THERE not in claim.meanings or claim.earlier_topics[0] & _SITTINGS:
        return None
    return _reject(binding, "") if claim.earlier_topics[0] & _OTHER_MEETINGS else None


def rebind_inspection_kind(place: NumberInPlace) -> Binding | None:
    """Filter attendance or opinions by the only kind mentioned: 执法检查2次，提出意见8条."""
    figure, before = place.figure, place.lead
    kinds = [kinds for word, kinds in _KINDS.items() if word in before]
    if figure not in {_AT_INSPECTIONS, "inspections.attendances"} or len(kinds) != 1:
        return None
    if any(word in place.rest for word in _KINDS if word not in before):
        return None
    narrowed = "+".join(f"{figure}@kind={kind}" for kind in kinds[0])
    return place.rebind(narrowed)


def resolve_after_occasion(place: NumberInPlace) -> Binding | None:
    """Reject a number that may be only of the occasion before it, not of the whole year."""
    binding = place.binding
    if not binding.code.startswith(_RAISED) or "@" in binding.code:
        return None
    is_by_people, sentence_start = False, sentence_boundary(place.text, binding.slot)
    for other in _antecedents(place):
        figure, claim = other.code, other.claim
        if figure.startswith(_OCCASIONS) and figure != _AT_INSPECTIONS:
            # 视察3次，群众反映问题115条
            if _is_put_forward(binding, figure) and not is_by_people:
                return place.rebind(_AT_INSPECTIONS)
            is_free = is_by_people and not figure.startswith(_MEETINGS)
            return None if is_free else _reject(binding, figure)
        is_open = not figure and other.slot.unit == _OPINION_UNIT and not _is_of_all(claim)
        is_open &= (
            claim is None or claim.scope.against not in _PARALLEL_RELATIONS
        )  # 道路49条，其他118条
        if is_open and (binding.slot.unit == "%" or other.slot.start < sentence_start):
            return _reject(binding, "")
        if _is_of_all(claim) or (figure and not figure.startswith(_RAISED)):
            break
        is_by_people |= claim is not None and _PEOPLE in claim.meanings
    return None


def reject_after_uncounted_occasion(place: NumberInPlace) -> Binding | None:
    """Reject opinions behind an occasion that has no number: 述职环节气氛热烈，选民提出意见30条."""
    binding = place.binding
    claim = binding.claim
    if binding.figure != _RECEIVED or claim is None or place.previous:
        return None
    is_there = not _is_gathered(binding) and any(
        words & _OCCASION_TERMS for words in claim.earlier_topics[:2]
    )
    applies = is_there or _OCCASION_CLAUSE.search(place.lead)
    return _reject(binding, "") if applies and not _is_of_all(binding.claim) else None


def _is_put_forward(binding: Binding, occasion: str) -> bool:
    """Whether deputies put them forward at all inspections of the year."""
    is_theirs = binding.claim is not None and _PUT_FORWARD.search(binding.claim.content)
    is_of_all = occasion.startswith("inspections.") and "@" not in occasion
    return bool(is_theirs) and is_of_all and binding.figure == _RECEIVED


def _is_of_all(claim: Claim | None) -> bool:
    return claim is None or bool(claim.hints & TOTAL_HINTS) or _LISTED in claim.content


def _reject(binding: Binding, figure: str) -> Binding:
    objection = Evidence(
        Reason.INHERITED_OCCASION, "前面说的是另一项工作，没有说清是那时提出的还是全年的"
    )
    alternatives = [_AT_INSPECTIONS] if figure.startswith("inspections.") else []
    codes = (*alternatives, binding.code)
    return binding.rejected(objection, alternatives=codes)


def _antecedents(place: NumberInPlace) -> Iterator[Binding]:
    """The number itself and those before it, the nearest first, as long as it hangs on them.

    整改10条 behind a full stop are of the problems in the sentence before, 提出意见 in a table
    of what the row above it counts.
    """
    last = place.binding
    for binding in reversed(place.bindings):
        is_new = binding.slot.start < sentence_boundary(place.text, last.slot)
        between = place.text[binding.slot.end : last.slot.start]
        is_row = between.count("\n") == 1 and "。" not in between and not _is_gathered(last)
        if is_new and not is_row and ("\n" in between or _has_own_noun(last)):
            return
        yield binding
        last = binding


def _is_gathered(binding: Binding) -> bool:
    return binding.claim is None or bool(binding.claim.meanings & _GATHERED)


def _has_own_noun(binding: Binding) -> bool:
    return binding.claim is None or bool(binding.claim.meanings & THINGS)
