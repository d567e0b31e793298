"""Numbers that may count only the part named before them: some deputies, one kind, one topic."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import takewhile

from daibiao.prose.lexicon.vocabulary import KNOWN
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.matching.antecedents import OF_A_PART
from daibiao.reports.renewing.matching.figure_words import CHOICE_TERMS
from daibiao.reports.renewing.matching.kind_filters import filter_by_kinds
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope_rules.deputies import ALL_DEPUTIES
from daibiao.reports.renewing.scope_rules.position import NumberInPlace

IN_SESSION = "suggestions.in_session"
NEW_HOMES = "homes.new"
SETTLED = "disputes.settled"
VISITORS = "reception.visitors"
WITH_DEPUTIES = "_deputies"
SETTLEMENT_RATE = "disputes.settlement_rate"
# Numbers after these figures may count only that part.
PARTS = frozenset(
    {IN_SESSION, "suggestions.intersession"}
    | {f"activities.{kind}" for kind in ("visit", "forum", "service", "policy_talk", "mediation")}
)
_DEPUTIES_TAKE_PART = re.compile(
    r"代表(?:[^，；\d]{0,8}参[与加][^；\d全]*|[^；\d]{0,20}会同[^；全]*)$"
)
TOPICS = frozenset(word for field in ("topic", "kind") for word in CHOICE_TERMS[field].values())
_DONE_BY_DEPUTIES = frozenset(
    {
        "reception",
        "visits",
        "households",
        "opinions",
        "activities",
        "suggestions",
        "disputes",
        "deputy_reports",
    }
)


def reject_deputy_participation(place: NumberInPlace) -> Binding | None:
    """Reject counts of deputies on duty (值班的代表130人次), and rates of some matters only."""
    binding, before = place.binding, place.previous
    if place.base == VISITORS and binding.claim and binding.claim.content.endswith("代表"):
        return place.reject(Evidence(Reason.DIFFERENT_MEASURE, "数的是代表，不是来访的群众"))
    follows_deputies = before is not None and (before.figure or "").endswith(WITH_DEPUTIES)
    if follows_deputies and place.base == SETTLED and not _has_total_hint(binding):
        return place.reject(
            Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个数可能只是那一部分的")
        )
    if place.base == SETTLED and _DEPUTIES_TAKE_PART.search(place.lead):
        rejected = place.reject(Evidence(Reason.AMBIGUOUS, "没有说清是代表参与的，还是全镇的"))
        return replace(rejected, alternatives=(SETTLED + "_with_deputies", *rejected.alternatives))
    follows_deputies &= not (binding.claim and "全镇" in binding.claim.hints)
    objection = Evidence(Reason.NARROWED_EARLIER, "前面说的是代表参与的，这个率可能只是那一部分的")
    return place.reject(objection) if follows_deputies and place.base == SETTLEMENT_RATE else None


def reject_after_deputy_subset(place: NumberInPlace) -> Binding | None:
    """Reject what only the deputies before it may have done: 女代表16名，全年接待选民62人次."""
    before, claim = place.previous, place.binding.claim
    figure = (before.figure or "") if before else ""
    is_some = (
        figure.startswith(("deputies.", "leaders.deputies", NEW_HOMES))
        and figure not in ALL_DEPUTIES
    )
    if not is_some or claim is None or "全镇" in claim.hints or claim.names:
        return None
    if (place.binding.figure or "").partition(".")[0] not in _DONE_BY_DEPUTIES:
        return None
    return place.reject(OF_A_PART)


def reject_after_part(place: NumberInPlace) -> Binding | None:
    """Reject what may be only of the part before it: 会上提出建议32件，答复32件."""
    code, slot = place.binding.figure or "", place.binding.slot
    prefix = code.partition(".")[0] + "."
    near = takewhile(lambda binding: binding.slot.start >= place.sentence, reversed(place.bindings))
    same_register = [binding for binding in near if (binding.figure or "").startswith(prefix)][
        :0:-1
    ]
    if (
        not same_register
        or same_register[0].figure not in PARTS
        or code in PARTS
        or _has_total_hint(place.binding)
    ):
        return None
    whole = same_register[0].slot
    is_more = slot.unit == whole.unit and _is_greater(slot, whole)
    is_list = any(binding.figure in PARTS for binding in same_register[1:])
    return None if is_more or is_list else place.reject(OF_A_PART)


def _is_greater(slot: Slot, whole: Slot) -> bool:
    number, most = slot.value, whole.value
    return isinstance(number, int | float) and isinstance(most, int | float) and number > most


def _has_total_hint(binding: Binding) -> bool:
    return bool(binding.claim and binding.claim.hints & {"全镇", "今年", "累计", "合计"})


def reject_after_topic(place: NumberInPlace) -> Binding | None:
    """Reject what may be only of the topic before it: 修路的事最牵动人心，42条意见里办好30条."""
    claim, code = place.binding.claim, place.binding.figure or ""
    claims = [
        binding.claim
        for binding in place.bindings
        if binding.slot.start >= place.sentence and binding.claim
    ]
    if claim is None or "+" in code or any(other.meanings & TOPICS for other in claims):
        return None
    topics = frozenset[str]().union(*claim.earlier_topics[len(claims) - 1 : len(claims)]) & TOPICS
    kinds = frozenset(kind for kind in topics if _is_mentioned(kind, place.lead))
    part = filter_by_kinds(code, kinds) if kinds else ""
    rejected = place.reject(
        Evidence(
            Reason.NARROWED_EARLIER,
            f"前面说的是{'、'.join(sorted(kinds))}，没有说清是不是只数这一类",
        )
    )
    return replace(rejected, alternatives=(part, code)) if part and part != code else None


def _is_mentioned(kind: str, words: str) -> bool:
    return any(means == kind and word in words for word, (_, means) in KNOWN.items())
