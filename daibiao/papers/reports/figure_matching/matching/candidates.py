"""Rank the figures that a claim may mean, by its own words and by the preceding number."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace

from daibiao.papers.reports.figure_matching.matching.figure_words import (
    SYNONYMS,
    TOTALS,
    WEAK_VERBS,
    WORDINGS,
)
from daibiao.papers.reports.figure_matching.matching.kind_filters import fits_by_kind, total_fits
from daibiao.papers.reports.figure_matching.matching.name_filters import SUM_HINTS
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.matching.scoring import (
    OWN_TERM_SCORE,
    RECENT_CONTEXTS,
    Fit,
    fits_in_register,
    fits_of,
    fits_without_context,
    matches_several_registers,
)
from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.lexicon.vocabulary import THINGS

MIN_ADDENDS = 2
TOTAL_CODES = frozenset(code for code, *_ in TOTALS)
MIN_SCORE_LEAD = 0.4
_BOTH = re.compile("视察调研|调研视察")  # one word for two
_AND = "和"
# 视察、调研9次, 惠农政策、实用技术培训15场次, B、C类8件 can only be the sum of both
_DISJOINT_CODES = {"inspections.tours", "inspections.studies", "inspections.enforcement"}
_DISJOINT_CODES |= {
    f"training.{kind}" for kind in ("law", "policy", "practical", "home_rules", "party")
}
_DISJOINT_CODES |= {f"suggestions.class_{sign}" for sign in "abcd"}
_COURSES = frozenset({"培训", "参训", "学习"})  # without them, 群众46人参加 is of no course
_CLASSES = frozenset({"A类", "B类", "C类", "D类"})


def candidates(claim: Claim, before: Binding | None) -> list[Fit]:
    """Return the matching figures, best first; ties go to the previous number's register."""
    return _candidates(claim, before) or _without_weak_verbs(claim, before)


def _without_weak_verbs(claim: Claim, before: Binding | None) -> list[Fit]:
    """Match again without verbs that only lead up to the main one: 研究确定后交办21件."""
    plain = replace(
        claim,
        meanings=claim.meanings - WEAK_VERBS,
        later_meanings=claim.later_meanings - WEAK_VERBS,
    )
    has_other_verb = plain != claim and plain.meanings - THINGS and UNCLEAR not in claim.meanings
    return _candidates(plain, before) if has_other_verb else []


def _candidates(claim: Claim, before: Binding | None) -> list[Fit]:
    fits = (
        _exact_fits(claim)
        or _sum_fits(claim)
        or fits_by_kind(claim, _exact_fits)
        or _near_fits(claim, before)
    )
    if before is None or before.figure is None:
        if fits:
            return fits
        # 有代表146人次参加 may be of courses or of inspections: no other word decides it
        context = claim.earlier_topics[0] if claim.earlier_topics else frozenset[str]()
        is_clear = not matches_several_registers(claim) or any(
            word in claim.meanings and synonym in context for word, synonym in SYNONYMS
        )
        alike = _synonym_fits(
            claim,
            lambda synonym: _exact_fits(synonym) or fits_without_context(synonym),
            is_near=False,
        )
        is_clear &= not (alike and alike[0].code.startswith("sessions.")) or _is_at_a_session(claim)
        return (alike if is_clear else []) or total_fits(claim)
    register = before.figure.partition(".")[0] + "."
    if fits:
        best = [fit for fit in fits if fits[0].score - fit.score < MIN_SCORE_LEAD]
        same = {fit.code: fit for fit in best if fit.code.startswith(register)}
        return list(same.values()) if len(same) == 1 else fits

    def match_in_register(plain: Claim) -> list[Fit]:
        whole = [fit for fit in _exact_fits(plain) if fit.code.startswith(register)]
        return whole or _fits_in_previous_register(plain, before)

    fits_in_register = (
        _fits_in_previous_register(claim, before)
        or fits_by_kind(claim, match_in_register)
        or _synonym_fits(claim, match_in_register)
    )
    return fits_in_register or total_fits(claim)


def _is_at_a_session(claim: Claim) -> bool:
    return bool(
        claim.meanings.union(claim.hints, *claim.earlier_topics[:RECENT_CONTEXTS])
        & {"人代会", "会上"}
    )


def _near_fits(claim: Claim, before: Binding | None) -> list[Fit]:
    """Return approximate matches; a rate must be in the previous number's register."""
    fits = fits_without_context(claim)
    register = (before.figure or "").partition(".")[0] if before else ""
    is_rate = claim.slot.unit == "%" and register and not claim.hints & {*SUM_HINTS, "全镇", "今年"}
    return [fit for fit in fits if not is_rate or fit.code.startswith(f"{register}.")]


def figures_of_two_verbs(claim: Claim) -> tuple[str, ...]:
    """The figures of both acts, where two are named for one number: 接收和交办代表建议44件."""
    verbs = sorted(claim.meanings - THINGS)
    if len(verbs) != MIN_ADDENDS:
        return ()
    each = (
        _exact_fits(replace(claim, meanings=claim.meanings - {other}))[:1]
        for other in reversed(verbs)
    )
    codes = tuple(dict.fromkeys(fit.code for fits in each for fit in fits))
    return codes if len(codes) == MIN_ADDENDS else ()


def _exact_fits(claim: Claim) -> list[Fit]:
    """Return the exact matches, except counts of homes if the claim only names a village."""
    only_named = not claim.meanings and bool(claim.names)
    whole = (fit for fit in fits_of(claim) if fit.is_whole)
    return sorted(
        (f for f in whole if not (only_named and f.code.startswith("homes."))), reverse=True
    )


def _synonym_fits(
    claim: Claim, find_fits: Callable[[Claim], list[Fit]], *, is_near: bool = True
) -> list[Fit]:
    """Match through a synonym (发出去 for 发放), if that gives exactly one figure."""
    words = claim.meanings if is_near else claim.meanings - THINGS
    synonyms = [
        (word, synonym)
        for word, synonym in SYNONYMS
        if word in words and synonym not in claim.meanings
    ]
    context = claim.earlier_topics[0] if claim.earlier_topics else frozenset[str]()
    if UNCLEAR in context:
        return []
    synonyms = [both for both in synonyms if both[1] in context] or synonyms
    others = (
        replace(claim, meanings=claim.meanings - {word} | {synonym}) for word, synonym in synonyms
    )
    fits = {fit.code: fit for other in others for fit in find_fits(other)[:1]}
    is_taught = _COURSES & claim.meanings.union(*claim.earlier_topics[:RECENT_CONTEXTS])
    is_guessed = not is_taught and any(code.startswith("training.") for code in fits)
    return list(fits.values()) if len(fits) == 1 and not is_guessed else []


def _fits_in_previous_register(claim: Claim, before: Binding) -> list[Fit]:
    claim_before = before.claim
    things = (
        claim_before.meanings.union(*claim_before.earlier_topics[:RECENT_CONTEXTS]) & THINGS
        if claim_before
        else frozenset[str]()
    )
    return fits_in_register(claim, (before.figure or "").partition(".")[0], things)


def _sum_fits(claim: Claim) -> list[Fit]:
    """The sum of the figures that its words name: 视察、调研和执法检查共9次."""
    are_classes = claim.meanings <= _CLASSES  # 正在解决或列入计划解决的（B、C类）8件
    if not (claim.hints & {*SUM_HINTS, _AND} or _BOTH.search(claim.content) or are_classes):
        return []
    single = (
        wording
        for wording in WORDINGS
        if len(wording.near) == 1 and _has_matching_unit(claim.slot.unit, wording.units)
    )
    parts = {wording.code: wording for wording in single if wording.near[0] & claim.meanings}
    if len(parts) > MIN_ADDENDS:  # 道路和饮水问题共117条 adds up two kinds, not all there are
        parts = {code: wording for code, wording in parts.items() if code not in TOTAL_CODES}
    registers = {code.partition(".")[0] for code in parts}
    known = frozenset[str]().union(*(wording.allowed for wording in parts.values()))
    are_disjoint = parts.keys() <= _DISJOINT_CODES
    named = (wording.near[0] & claim.meanings for wording in parts.values())
    words = frozenset[str]().union(
        *(near_words if are_disjoint else near_words & THINGS for near_words in named)
    )
    if min(len(parts), len(words)) < MIN_ADDENDS or len(registers) > 1 or claim.meanings - known:
        return []
    if not (claim.hints & SUM_HINTS or are_disjoint):
        return []
    return [Fit(OWN_TERM_SCORE * len(parts), "+".join(parts))]


def _has_matching_unit(unit: str, units: tuple[str, ...]) -> bool:
    """视察调研6场次 are as many 次."""
    return unit in units or (unit.startswith("场") and "次" in units)
