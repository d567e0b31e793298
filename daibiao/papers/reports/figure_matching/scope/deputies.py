"""Cases for numbers that match the roster but count only some of the deputies."""

from __future__ import annotations

import re

from daibiao.papers.reports.figure_matching.matching.reasons import OF_A_PART, Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.position import NumberInPlace
from daibiao.text.prose.lexicon.vocabulary import THINGS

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
_AMONG_THEM = re.compile(r"[^，。；、\d]{0,6}代表[当之]?[中里]")
_DONE_BY_SOME = frozenset({"述职", "视察", "调研", "执法检查", "培训", "参加", "走访", "接待"})
_VISITED = re.compile("(?:慰问|看望|探望|走访|帮扶|资助|救助|关爱|关心)(?!的代表)[^。；]*$")


def reject_shared_verb(place: NumberInPlace) -> Binding | None:
    """Reject the second of a list, which is no count of all: 补选副镇长1名、镇人大代表2名."""
    before, claim = place.previous, place.binding.claim
    if not (before and before.claim and claim and place.base.startswith(_ROLLS)):
        return None
    between = place.text[before.slot.end : place.binding.slot.start]
    acts = before.claim.meanings - THINGS - _BEING_THERE
    is_listed = "、" in between and not {"，", "；"} & {*between} and claim.meanings <= THINGS
    if not (is_listed and acts) or before.code.startswith(_ROLLS):
        return None
    return place.reject(
        Evidence(Reason.NARROWED_EARLIER, f"前面说的是{'、'.join(sorted(acts))}，这个数不是总数")
    )


def resolve_deputy_level(place: NumberInPlace) -> Binding | None:
    figure, before = place.figure, place.previous
    township_code = next((code for code, of_all in OF_TOWNSHIP.items() if of_all == figure), "")
    follows_township = before and before.figure == "deputies.township" and not place.says_total
    if township_code and before and follows_township and not _is_one_of_the_levels(place, before):
        return place.rebind(township_code)  # 47名，里面妇女有12名
    if figure not in OF_TOWNSHIP or _AMONG.search(place.lead) or _is_township_counted(place):
        return None
    objection = Evidence(Reason.AMBIGUOUS, "没有说清是镇人大代表还是各级代表")
    return place.reject(objection, OF_TOWNSHIP[figure], figure)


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


def reject_trait_of_subset(place: NumberInPlace) -> Binding | None:
    """Reject a trait of some deputies only: 述职的21名代表中，党员14名."""
    before = place.previous
    if before is None or not place.base.startswith("deputies."):
        return None
    is_of_all = before.figure in ALL_DEPUTIES
    is_among = _AMONG_THEM.match(place.text, before.slot.end) and not is_of_all
    is_among = is_among or _is_part_of_participants(place)
    return place.reject(OF_A_PART) if is_among else None


def _is_part_of_participants(place: NumberInPlace) -> bool:
    """组织15名代表述职，其中县人大代表3名，镇人大代表12名."""
    at = place.text.rfind("其中", place.sentence, place.binding.slot.start)
    wholes = (b for b in reversed(place.bindings) if place.sentence <= b.slot.start < at)
    whole = next(wholes, None)
    is_roll = whole and whole.code.startswith(("deputies.", "groups.members"))
    return bool(whole and whole.claim and not is_roll and whole.claim.meanings & _DONE_BY_SOME)


def reject_people_visited(place: NumberInPlace) -> Binding | None:
    """Reject a trait of those who were visited: 走访慰问困难群众45户、老党员12名."""
    claim = place.binding.claim
    if not place.base.startswith("deputies.") or (claim and "代表" in claim.content):
        return None
    objection = Evidence(Reason.DIFFERENT_MEASURE, "数的是走访慰问的人，不是代表")
    return place.reject(objection) if _VISITED.search(place.lead) else None
