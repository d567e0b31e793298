"""Reject numbers that others of their paragraph contradict, such as a whole below its part.

举办代表培训班3期；组织实用技术培训15场次: the three were not all the courses of the year.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterator, Sequence

from daibiao.figures.comparisons import AGAINST
from daibiao.papers.reports.figure_matching.matching.antecedents import (
    in_one_statement,
    sentence_boundary,
)
from daibiao.papers.reports.figure_matching.matching.reasons import OF_THAT, Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding, register_of
from daibiao.text.prose.claims.scope import Against, Mood
from daibiao.text.prose.lexicon.vocabulary import THINGS

SMALLER_THAN_PART = Evidence(
    Reason.CONFLICTING_NUMBERS, "旧报告里这个数比它的一部分还小，可能只数了其中一种，请核对"
)
PART_OR_WHOLE = Evidence(Reason.AMBIGUOUS, "没有说清是前面那一部分的，还是全部的")
# Each total with its parts. A filtered figure (`@village=`) is a part too.
_PARTS = {
    "training.sessions": "law policy practical home_rules party seed_sentence",
    "training.attendances": "attendances_deputies attendances_residents practical_attendances",
    "opinions.received": "on_spot out_of_scope became_suggestion became_topic open concluded"
    " cannot_do to_villages to_township to_county told_back resulted at_reception",
    "suggestions.received": "in_session intersession assigned replied consulted concluded class_a"
    " class_b class_c class_d evaluated satisfied basically",
    "activities.held": "visit forum service policy_talk mediation own",
    "homes.built": "new accepted village equipped",
    "households.linked": "lifted monitored general surveyed",
    "findings.listed": "closed open overdue",
    "livelihood.collected": "candidates chosen completed",
    "livelihood.chosen": "completed",
    "deputies.persons": "township county city women party_members grassroots no_fixed_wage",
}
_PART_CODES = {
    whole: tuple(f"{whole.partition('.')[0]}.{part}" for part in parts.split())
    for whole, parts in _PARTS.items()
}

MAX_PARTS = 8
_WITH_DEPUTIES = "_deputies"  # 代表参与化解58起，其中邻里纠纷23起: of these, not of all


def reject_contradicted(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Reject each total that is smaller than one of its parts in the same paragraph."""
    lines = [match.start() for match in re.finditer("\n", text)]
    by_paragraph: dict[int, dict[tuple[str | None, str], Binding]] = {}
    places = [bisect(lines, binding.slot.start) for binding in bindings]
    for place, binding in zip(places, bindings, strict=True):
        by_paragraph.setdefault(place, {})[binding.figure, binding.slot.text] = binding
    doubted = ("", -1)
    for place, binding, before in zip(places, bindings, (None, *bindings), strict=False):
        code = binding.code
        if before and _exceeds_part(text, binding, before):
            whole = code.partition("@")[0]
            yield binding.rejected(PART_OR_WHOLE, alternatives=(whole, code))
        elif code in _PART_CODES and any(
            _is_greater_part(other, binding) for other in by_paragraph[place].values()
        ):
            doubted = (binding.register, sentence_boundary(text, binding.slot))
            yield binding.rejected(SMALLER_THAN_PART, alternatives=(code,))
        elif code and (binding.register, sentence_boundary(text, binding.slot)) == doubted:
            # 举办代表培训班3期，培训代表210人次: of those three
            yield binding.rejected(OF_THAT, alternatives=(code,))
        else:
            yield binding


def _exceeds_part(text: str, binding: Binding, part: Binding) -> bool:
    """Whether more was done than the part before it holds: 66条，其中上半年28条，已办结50条."""
    narrowed, claim = part.code.partition("@")[2], binding.claim
    if not (narrowed and claim and part.claim and binding.code.endswith(f"@{narrowed}")):
        return False
    is_step = binding.slot.unit == part.slot.unit and not claim.meanings & THINGS
    is_more = part.claim.is_part and binding.slot.exceeds(part.slot)
    return is_more and is_step and in_one_statement(text, binding, part)


def _is_greater_part(binding: Binding, whole: Binding) -> bool:
    code = binding.code
    is_part = code.startswith(f"{whole.figure}@") or {*code.split("+")} & {*_PART_CODES[whole.code]}
    return bool(is_part) and AGAINST not in code and binding.slot.exceeds(whole.slot)


def reject_foreign_parts(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Reject a part (其中培训8次) from another register than its whole (活动32次)."""
    whole: Binding | None = None
    first_values: dict[str, object] = {}
    reached = 0
    for binding in bindings:
        claim = binding.claim
        if "\n" in text[reached : binding.slot.start]:
            first_values = {}
        reached = binding.slot.end
        if binding.figure:
            first_values.setdefault(binding.figure, binding.slot.value)
        if claim is None or not claim.is_part:
            if _is_a_new_whole(binding, whole):
                whole = binding
            yield binding
        elif not binding.figure or not whole:
            yield binding
        elif _is_foreign_part(binding, binding.figure, whole, first_values[binding.figure]):
            objection = Evidence(Reason.PART_ONLY, "是前一个数的一部分，台账里分不出来")
            yield binding.rejected(objection, alternatives=(binding.figure,))
        else:
            yield binding


def _is_a_new_whole(binding: Binding, whole: Binding | None) -> bool:
    """Whether a later 其中 refers to this number instead of `whole`."""
    if binding.claim is not None and binding.claim.scope.against is Against.CHANGE:
        return False
    is_rate = binding.slot.unit == "%"  # 化解31起，化解率81%，其中达成书面协议26起
    return not (is_rate and whole)


def _is_foreign_part(part: Binding, code: str, whole: Binding, first_value: object) -> bool:
    if not _can_be_part_of(code, whole):
        return True
    # 共查摆21条，整改17条，其中人大办自查的8条: the total was already given
    return first_value != part.slot.value


def _can_be_part_of(code: str, whole: Binding) -> bool:
    if whole.figure is None:
        return not (whole.claim and whole.claim.unknown_words)
    is_narrower = whole.figure.endswith(_WITH_DEPUTIES) and not code.endswith(_WITH_DEPUTIES)
    return not is_narrower and register_of(code) == whole.register


def reject_foreign_totals(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Reject a total whose parts, which add up to it, all belong to another register."""
    for index, total in enumerate(bindings):
        following = bindings[index + 1 : index + MAX_PARTS]
        parts = [
            part
            for part in following
            if part.reason is Reason.PART_ONLY
            and sentence_boundary(text, part.slot) < total.slot.start
        ]
        codes = {"".join(part.alternatives[:1]) for part in parts}
        meant = next(
            (whole for whole, own in _PART_CODES.items() if codes and codes <= {*own}), None
        )
        values = [part.slot.value for part in parts if isinstance(part.slot.value, int | float)]
        if (
            total.figure
            and meant
            and not _can_be_part_of(meant, total)
            and sum(values) == total.slot.value
        ):
            objection = Evidence(
                Reason.CONFLICTING_NUMBERS, "从后面的分项看，说的是另一本台账的数，请选定"
            )
            yield total.rejected(objection, alternatives=(meant, total.figure))
        else:
            yield total


def reject_conflicting_repeats(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Reject bindings of one paragraph that share a figure but had different values."""
    values: dict[tuple[int, str], set[str]] = {}
    keys = [(text.rfind("\n", 0, b.slot.start), b.code) for b in bindings]
    for key, binding in zip(keys, bindings, strict=True):
        if binding.figure and not binding.slot.is_placeholder:
            values.setdefault(key, set()).add(str(binding.slot.value))
        elif _is_additional_count(binding):
            # 集中视察3次，另有持证视察2次: the three were not all
            values.setdefault((key[0], binding.alternatives[0]), set()).add("")
    for key, binding in zip(keys, bindings, strict=True):
        if binding.figure and len(values.get(key, ())) > 1:
            objection = Evidence(
                Reason.CONFLICTING_NUMBERS, "同一段里有两个不同的数都像这个指标，请选定"
            )
            yield binding.rejected(objection, alternatives=(binding.figure,))
        else:
            yield binding


def _is_additional_count(binding: Binding) -> bool:
    """Whether the number reports further completed items of the same thing."""
    claim = binding.claim
    if claim is None or not binding.alternatives or claim.scope.mood is not Mood.DONE:
        return False
    return (
        claim.scope.against is Against.REST
        and bool(claim.meanings & THINGS)
        and not claim.unknown_words
    )
