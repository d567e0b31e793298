"""Reject bindings that the old numbers contradict, such as a whole smaller than its part.

举办代表培训班3期；组织实用技术培训15场次: the three were not all the courses of the year.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterable, Iterator, Sequence

from daibiao.figures.comparisons import AGAINST
from daibiao.prose.claims.scope import Against
from daibiao.prose.lexicon.vocabulary import THINGS
from daibiao.reports.renewing.matching.antecedents import OF_THAT, sentence_boundary
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding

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
    places = [_line_index(lines, binding) for binding in bindings]
    for place, binding in zip(places, bindings, strict=True):
        by_paragraph.setdefault(place, {})[binding.figure, binding.slot.text] = binding
    doubted = ("", -1)
    for place, binding, before in zip(places, bindings, (None, *bindings), strict=False):
        code = binding.figure or ""
        if before and _exceeds_part(text, binding, before):
            whole = code.partition("@")[0]
            yield binding.rejected(PART_OR_WHOLE, alternatives=(whole, code))
        elif code in _PART_CODES and any(
            _is_greater_part(other, binding) for other in by_paragraph[place].values()
        ):
            doubted = (code.partition(".")[0], sentence_boundary(text, binding.slot))
            yield binding.rejected(SMALLER_THAN_PART, alternatives=(code,))
        elif code and (code.partition(".")[0], sentence_boundary(text, binding.slot)) == doubted:
            # 举办代表培训班3期，培训代表210人次: of those three
            yield binding.rejected(OF_THAT, alternatives=(code,))
        else:
            yield binding


def _exceeds_part(text: str, binding: Binding, part: Binding) -> bool:
    """Whether more was done than the part before it holds: 66条，其中上半年28条，已办结50条."""
    narrowed = (part.figure or "").partition("@")[2]
    value, whole, claim = binding.slot.value, part.slot.value, binding.claim
    if not (narrowed and claim and (binding.figure or "").endswith(f"@{narrowed}")):
        return False
    is_more = isinstance(value, int | float) and isinstance(whole, int | float) and value > whole
    is_step = binding.slot.unit == part.slot.unit and not claim.meanings & THINGS
    is_near = sentence_boundary(text, binding.slot) == sentence_boundary(text, part.slot)
    return is_more and is_step and is_near and bool(part.claim and part.claim.is_part)


def _line_index(lines: Sequence[int], binding: Binding) -> int:
    return bisect(lines, binding.slot.start)


def _is_greater_part(binding: Binding, whole: Binding) -> bool:
    code, value, total = binding.figure or "", binding.slot.value, whole.slot.value
    if not (isinstance(value, int | float) and isinstance(total, int | float)):
        return False
    is_part = code.startswith(f"{whole.figure}@")
    is_part |= any(part in _PART_CODES[whole.figure or ""] for part in code.split("+"))
    return is_part and AGAINST not in code and value > total


def reject_foreign_parts(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Reject a part (其中培训8次) from another register than its whole (活动32次)."""
    whole: Binding | None = None
    first_values: dict[str, object] = {}
    reached = 0
    for binding in bindings:
        claim = binding.claim
        if "\n" in text[reached : binding.slot.start]:
            first_values = {}
        reached = binding.slot.end
        first_value = (
            first_values.setdefault(binding.figure, binding.slot.value) if binding.figure else None
        )
        if claim is None or not claim.is_part:
            is_change = claim is not None and claim.scope.against is Against.CHANGE
            is_rate = binding.slot.unit == "%"  # 化解31起，化解率81%，其中达成书面协议26起
            whole = whole if is_change or (is_rate and whole) else binding
        elif (
            binding.figure
            and whole
            and not (
                # 共查摆21条，整改17条，其中人大办自查的8条: the total was already given
                _can_be_part_of(binding.figure, whole) and first_value == binding.slot.value
            )
        ):
            objection = Evidence(Reason.PART_ONLY, "是前一个数的一部分，台账里分不出来")
            yield binding.rejected(objection, alternatives=(binding.figure,))
            continue
        yield binding


def _can_be_part_of(code: str, whole: Binding) -> bool:
    if whole.figure is None:
        return not (whole.claim and whole.claim.unknown_words)
    is_narrower = whole.figure.endswith(_WITH_DEPUTIES) and not code.endswith(_WITH_DEPUTIES)
    return not is_narrower and code.partition(".")[0] == whole.figure.partition(".")[0]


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
