"""A verb, place, requirement or doubt that carries over to the later numbers of a sentence."""

from __future__ import annotations

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.renewing.matching.antecedents import OF_THAT, TOTAL_HINTS
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope_rules.position import NumberInPlace

_ROLLS = ("deputies.", "homes.built", "groups.count")
_BEING_THERE = frozenset({"建成", "有", "编组", "合计"})
_BY_A_RULE = lazy_re("(?:按照?|根据|依照|对照|落实|执行)[^，；]*$")
_NAME = lazy_re("“([^“”]{2,12})”[^，；“”]{0,4}$")
_WHERE = lazy_re(
    "[在到对为向给]([^，；、\\d]{2,12}?)(?:安排|组织|开展|举办|召开|进行|举行)[^，；\\d]*$"
)
_OF_ALL = TOTAL_HINTS - {"今年"}
_NEXT_ITEM = lazy_re("[^，；、]{0,4}[、和及][^，；、]{2,8}")
_THE_RULE = lazy_re("[^，；]*的(?:[\u4e00-\u9fff]{2})?(?:要求|规定|目标|任务|标准)")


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


def reject_shared_place(place: NumberInPlace) -> Binding | None:
    """Reject the second of a list, where the first is open for where it was done.

    在那里安排接待日6次、培训2场.
    """
    before, claim = place.previous, place.binding.claim
    if not (before and before.claim and claim) or before.figure or claim.hints & _OF_ALL:
        return None
    where = _WHERE.search(place.text, place.sentence, before.slot.start)
    is_listed = _NEXT_ITEM.fullmatch(place.text, before.slot.end, place.binding.slot.start)
    unknown = (*before.claim.unknown_words, *before.claim.names)
    if not (where and is_listed) or claim.names or not any(w in where[1] for w in unknown):
        return None
    return place.reject(
        Evidence(Reason.NARROWED_EARLIER, f"前面说的是“{where[1]}”的，这个数可能也只是那里的")
    )


def reject_requirement(place: NumberInPlace) -> Binding | None:
    """Reject a required number: 按照每年召开2次人代会、4次主席团会议的要求."""
    applies = _BY_A_RULE.search(place.lead) and _THE_RULE.match(place.rest)
    return (
        place.reject(Evidence(Reason.REQUIREMENT, "说的是要求，不是做了多少")) if applies else None
    )


def reject_after_doubt(place: NumberInPlace) -> Binding | None:
    """Reject the outcome of an open number: 院坝会10场，收集意见30条，解决问题20个."""
    before, claim = place.previous, place.binding.claim
    if not (before and claim) or claim.hints & TOTAL_HINTS or claim.names:
        return None
    if before.reason is not Reason.OF_THAT and not _has_a_name(place, before):
        return None
    prefix = place.base.partition(".")[0] + "."
    return (
        place.reject(OF_THAT)
        if any(code.startswith(prefix) for code in before.alternatives)
        else None
    )


def _has_a_name(place: NumberInPlace, before: Binding) -> bool:
    """Whether it is open for a word in its name: 开展“屋场接待日”6次."""
    name = _NAME.search(place.text, place.sentence, before.slot.start)
    left = before.claim.unknown_words if before.claim and not before.figure else ()
    return bool(name) and any(word in name[1] for word in left if name)
