"""Cases for numbers that match the roster but count only some of the deputies."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope.position import NumberInPlace

TOWNSHIP = "镇代表"
_AMONG = re.compile("[镇乡]级?(?:人大)?代表[当之]?[中里]")
# of the township's deputies, and of all those who live there
OF_TOWNSHIP = {
    "deputies.township_party_members": "deputies.party_members",
    "deputies.township@person__sex=female": "deputies.women",
    "deputies.township@person__sex=male": "deputies.persons@person__sex=male",
}
ALL_DEPUTIES = frozenset({"deputies.persons", "deputies.township"})
_ROLLS = ("deputies.", "homes.built", "groups.count")
_BEING_THERE = frozenset({"建成", "有", "编组", "合计"})


def reject_shared_verb(place: NumberInPlace) -> Binding | None:
    """Reject the second of a list, which is no count of all: 补选副镇长1名、镇人大代表2名."""
    before, claim = place.previous, place.binding.claim
    if not (before and before.claim and claim and place.base.startswith(_ROLLS)):
        return None
    between = place.text[before.slot.end : place.binding.slot.start]
    acts = before.claim.meanings - THINGS - _BEING_THERE
    is_listed = "、" in between and not {"，", "；"} & {*between} and claim.meanings <= THINGS
    if not (is_listed and acts) or (before.figure or "").startswith(_ROLLS):
        return None
    return place.reject(
        Evidence(Reason.NARROWED_EARLIER, f"前面说的是{'、'.join(sorted(acts))}，这个数不是总数")
    )


def resolve_deputy_level(place: NumberInPlace) -> Binding | None:
    figure, before = place.binding.figure or "", place.previous
    township_code = next((code for code, of_all in OF_TOWNSHIP.items() if of_all == figure), "")
    follows_township = before and before.figure == "deputies.township" and not place.says_total
    if township_code and before and follows_township and not _is_one_of_the_levels(place, before):
        return replace(
            place.binding, figure=township_code, alternatives=(figure,)
        )  # 47名，里面妇女有12名
    if figure not in OF_TOWNSHIP or _AMONG.search(place.lead) or _is_township_counted(place):
        return None
    rejected = place.reject(Evidence(Reason.AMBIGUOUS, "没有说清是镇人大代表还是各级代表"))
    return replace(rejected, alternatives=(OF_TOWNSHIP[figure], figure))


def _is_one_of_the_levels(place: NumberInPlace, township: Binding) -> bool:
    """各级代表68名，其中县代表8名、镇代表60名，女代表20名: the women are of all 68."""
    is_listed = "其中" in place.text[place.sentence : township.slot.start]
    return is_listed and not re.search(
        "[中里（(]", place.lead[township.slot.end - place.sentence :]
    )


def _is_township_counted(place: NumberInPlace) -> bool:
    """Whether the sentence has counted the township's deputies: 镇人大代表58名，其中党员38名."""
    start = place.sentence
    if place.lead.startswith("其中"):
        start = max(place.text.rfind(stop, 0, start - 1) for stop in "。\n") + 1
    claims = (binding.claim for binding in place.bindings if binding.slot.start >= start)
    return any(TOWNSHIP in claim.meanings for claim in claims if claim)
