"""Bind each number to a figure, with its filters; a number that is not understood stays open.

Every nearby word must belong to the figure (`figure_words.txt`), be a name or time that filters it,
or be neutral.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile, zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.reader import read_claims
from daibiao.prose.claims.scope import Against, Mood
from daibiao.prose.lexicon.relative_years import shift_relative_years
from daibiao.prose.lexicon.vocabulary import NO_NAMES, THINGS, Names
from daibiao.prose.quantities.slots import Slot
from daibiao.prose.segmentation import strokes_to_stops
from daibiao.reports.renewing.binding.clause_patterns import bind_by_pattern
from daibiao.reports.renewing.binding.comparisons import bind_comparisons
from daibiao.reports.renewing.binding.completion import bind_all_done, inherit_target_terms
from daibiao.reports.renewing.binding.contradictions import (
    reject_contradicted,
    reject_foreign_parts,
    reject_foreign_totals,
)
from daibiao.reports.renewing.binding.derived_numbers import bind_sums
from daibiao.reports.renewing.binding.examples import without_examples
from daibiao.reports.renewing.gazetteer.index import as_town_names
from daibiao.reports.renewing.matching.antecedents import (
    OF_THAT,
    TOTAL_HINTS,
    depends_on_previous,
    is_of_an_event,
    sentence_boundary,
)
from daibiao.reports.renewing.matching.figure_words import CHOICE_TERMS, LEFT_OVER, RELATED_FIGURES
from daibiao.reports.renewing.matching.kind_filters import (
    TRAITS,
    continue_list_figure,
    drop_inherited_traits,
    expand_deputy_category,
    has_trait,
    kinds_of,
    resolve_kind_reference,
)
from daibiao.reports.renewing.matching.matcher import as_town_wide, bind_claim
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.matching.scoring import fits_of
from daibiao.reports.renewing.scope.duty_courses import flag_duty_courses
from daibiao.reports.renewing.scope.stage import judge_scope

# 座谈8场，纠纷排查3次: none of these is a step of the kind before it
_OWN_KIND = frozenset({"座谈联系", "纠纷排查", "志愿服务", "政策宣传", "走访慰问"})
TRAINING_PREFIX = "training."
_ITEM_END = lazy_re("[、。；！？]")
_CLAUSE_END = lazy_re("[，。；：、！？（(]")


def bind(text: str, slots: Sequence[Slot], names: Names = NO_NAMES) -> tuple[Binding, ...]:
    """Return one binding per slot, in order.

    `names` are the town's places and people; its own category words are tried only for slots that
    stay open without them.
    """
    names, text = as_town_names(names), shift_relative_years(strokes_to_stops(text))
    bindings = _run_passes(text, slots, names.plain)
    lines = list(_lines_with(text, names.sorting))
    near = [slot for slot in slots if any(start <= slot.start < end for start, end in lines)]
    retried = {b.slot.start: b for b in _run_passes(text, near, names) if b.figure} if near else {}
    return tuple(b if b.figure else retried.get(b.slot.start, b) for b in bindings)


def _lines_with(text: str, words: Iterable[str]) -> Iterator[tuple[int, int]]:
    words_there = [word for word in words if word in text]
    for line in re.finditer("[^\n]+", text) if words_there else ():
        if any(word in line[0] for word in words_there):
            yield line.span()


def _run_passes(text: str, slots: Sequence[Slot], names: Names) -> tuple[Binding, ...]:
    claims = read_claims(text, slots, names)
    bindings = list(reject_foreign_parts(text, _bind_in_order(text, claims, names)))
    bindings = judge_scope(text, bindings, names)
    bindings = list(reject_foreign_totals(text, bindings))
    bindings = list(_reject_conflicting_repeats(text, bindings))
    bindings = list(bind_sums(text, bindings))
    bindings = list(flag_duty_courses(text, reject_contradicted(text, bindings)))
    return tuple(bind_comparisons(text, bindings, lambda claim: bind_claim(claim, names)))


def _bind_in_order(text: str, claims: Sequence[Claim], names: Names) -> Iterator[Binding]:
    """Bind each claim in the context of the numbers before it."""
    before: Binding | None = None
    last: Binding | None = None
    bound: list[Binding] = []
    town_sentence: int | None = None  # the sentence that turned out to speak of the whole town
    for raw_claim, following in zip_longest(claims, claims[1:]):
        sentence = sentence_boundary(text, raw_claim.slot)
        claim = as_town_wide(raw_claim) if sentence == town_sentence else raw_claim
        near = before if before and "\n" not in text[before.slot.end : claim.slot.start] else None
        claim = inherit_target_terms(
            drop_inherited_traits(text, without_examples(text, claim), names), last
        )
        full_claim = expand_deputy_category(
            text, _inherit_kind(text, resolve_kind_reference(text, claim), near), near
        )
        full_claim = _drop_following_step(text, full_claim, following)
        binding = bind_all_done(text, bind_claim(full_claim, names, near), names, near)
        binding = _narrow_to_earlier_kind(text, binding, bound, names)
        if binding.figure and binding.claim and claim.names and not binding.claim.names:
            town_sentence = sentence if not claim.scope.is_owner_clear else town_sentence
        if binding.figure and near:
            code = continue_list_figure(binding.figure, claim, bound)
            binding = replace(binding, figure=code)
        bound += [binding] if binding.figure else []
        if binding.figure and (
            is_of_an_event(text, claim)
            or (last and depends_on_previous(text, claim, last, binding.figure))
        ):
            objection = OF_THAT
            binding = binding.rejected(objection, alternatives=(binding.figure,))
        binding = bind_by_pattern(text, binding, names)
        before, last = binding if binding.figure else before, binding
        yield binding


def _narrow_to_earlier_kind(
    text: str, binding: Binding, bound: Sequence[Binding], names: Names
) -> Binding:
    """Narrow a binding to the kind named earlier: 举办法律法规培训3场次，参加120人次."""
    claim, prefix = binding.claim, (binding.figure or "").partition(".")[0] + "."
    sentence = sentence_boundary(text, binding.slot)
    near = takewhile(lambda other: other.slot.start > sentence, reversed(bound))
    same_register = [other for other in near if (other.figure or "").startswith(prefix)][::-1]
    before = same_register[-1].claim if same_register else None
    if claim is None or before is None or _has_own_scope(claim) or has_trait(claim, names):
        return binding
    kinds, is_course = kinds_of(before), prefix == TRAINING_PREFIX
    if is_course and not kinds:  # 党员代表学习4次 were on the party
        sort = CHOICE_TERMS["category"].get((same_register[-1].figure or "").removeprefix(prefix))
        kinds = frozenset([sort] if sort else [])
    is_same = any(other.slot.unit == claim.slot.unit for other in same_register)
    parts = [other for other in same_register if other.claim and other.claim.is_part]
    if len(parts) > 1 and not (is_same or same_register[0] in parts or claim.is_part):
        return binding  # 培训21场次，其中实用技术13场次、法律法规3场次，参加820人次: of all 21
    if not kinds or (is_same if is_course else before.is_part or not _may_be_part(claim, before)):
        return binding
    if is_course and len({other.slot.unit for other in same_register}) < len(same_register):
        objection = Evidence(Reason.NARROWED_EARLIER, "前面说了几类培训，没有说清是哪几类的")
        return binding.rejected(objection, alternatives=(binding.figure or "",))
    narrowed = bind_claim(replace(claim, meanings=claim.meanings | kinds), names, same_register[-1])
    if narrowed.figure or is_same:
        return narrowed if narrowed.figure else binding
    objection = Evidence(
        Reason.NARROWED_EARLIER, f"前面说的是{'、'.join(sorted(kinds))}，没有说清是不是只数这些"
    )
    return replace(narrowed, objection=objection, alternatives=(binding.figure or "",))


def _has_own_scope(claim: Claim) -> bool:
    return bool(claim.hints & TOTAL_HINTS or kinds_of(claim) or claim.meanings & TRAITS)


def _may_be_part(claim: Claim, before: Claim) -> bool:
    """Whether the claim may be a part or a share of the earlier number."""
    value, whole = claim.slot.value, before.slot.value
    is_less = isinstance(value, int | float) and isinstance(whole, int | float) and value <= whole
    repeats_noun = bool(
        claim.meanings & before.meanings & THINGS
    )  # 接待日收集意见130条，有结果的意见95条
    return claim.slot.unit != before.slot.unit or (is_less and not repeats_noun)


def _inherit_kind(text: str, claim: Claim, before: Binding | None) -> Claim:
    """Add the preceding number's kind to the claim: 邻里纠纷23起调成20起."""
    kinds = kinds_of(before.claim) if before and before.claim else frozenset[str]()
    if (
        before is None
        or not (kinds and claim.meanings)
        or kinds_of(claim)
        or claim.meanings & _OWN_KIND
    ):
        return claim
    if kinds & LEFT_OVER and claim.meanings & LEFT_OVER:
        return claim  # 电话联系17户次，座谈联系9户次
    between = text[before.slot.end : claim.slot.start]
    inherits = not _CLAUSE_END.search(between) or _is_next_step(claim, before, between)
    return replace(claim, meanings=claim.meanings | kinds) if inherits else claim


def _is_next_step(claim: Claim, before: Binding, between: str) -> bool:
    """Whether the claim is an outcome of the previous number: no larger, and with no new noun."""
    value, whole = claim.slot.value, before.slot.value
    is_less = isinstance(value, int | float) and isinstance(whole, int | float) and value <= whole
    is_step = not claim.meanings & THINGS and claim.slot.unit == before.slot.unit
    is_part = before.claim is not None and before.claim.is_part
    return is_step and is_less and not is_part and not _ITEM_END.search(between)


def _drop_following_step(text: str, claim: Claim, following: Claim | None) -> Claim:
    """Drop inherited verbs that belong to the next number: …调成20起，征地纠纷调成4起."""
    if following is None or following.slot.unit != claim.slot.unit:
        return claim
    done = following.meanings - THINGS - claim.meanings
    if not done or _CLAUSE_END.search(text, claim.slot.end, following.slot.start):
        return claim
    return replace(claim, earlier_topics=tuple(words - done for words in claim.earlier_topics))


def suggest_for_slots(
    text: str, slots: Sequence[Slot], wanted: Iterable[int], names: Names = NO_NAMES
) -> dict[int, tuple[str, ...]]:
    """Return the candidate figure codes, best first, for each slot index in `wanted`."""
    claims = read_claims(text, slots, names)
    return {number: suggest_figures(claims[number]) for number in wanted}


def suggest_figures(claim: Claim) -> tuple[str, ...]:
    """Return the codes of all figures that might match the claim, best first."""
    fits = sorted(fits_of(claim), reverse=True)
    codes = (code for fit in fits for code in (fit.code, *RELATED_FIGURES.get(fit.code, ())))
    return tuple(dict.fromkeys(codes))


def _reject_conflicting_repeats(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Reject bindings of one paragraph that share a figure but had different values."""
    values: dict[tuple[int, str], set[str]] = {}
    keys = [(text.rfind("\n", 0, b.slot.start), b.figure or "") for b in bindings]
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
