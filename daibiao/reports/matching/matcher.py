"""The figure of one claim by its own words, or why it has none; `bind.py` reads them in order."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.claim import UNCLEAR, Claim
from daibiao.prose.lexicon.vocabulary import KNOWN, Names, Role
from daibiao.reports.matching.antecedents import (
    NEAR_FIGURE,
    NO_FIGURE,
    OF_THAT,
)
from daibiao.reports.matching.candidates import MIN_SCORE_LEAD, candidates, figures_of_two_verbs
from daibiao.reports.matching.figure_words import RELATED_FIGURES
from daibiao.reports.matching.name_filters import (
    apply_filters,
    drop_joint_body,
    prefer_filterable,
    widen_period,
)
from daibiao.reports.matching.objections import body_label, claim_objection
from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.matching.scoring import fits_of
from daibiao.reports.matching.subjects import subject_objection

FULL_CONFIDENCE_SCORE = 12.0


def bind_claim(claim: Claim, names: Names, before: Binding | None = None) -> Binding:
    """Return the claim's binding. `before` is the previous bound number, if any."""
    fits = prefer_filterable(candidates(claim, before), claim, names)
    is_known = all(name in names for name in claim.names)
    has_unclear_owner = fits and is_known and not claim.scope.is_owner_clear
    if has_unclear_owner and not apply_filters(fits[0].code, claim, names)[0]:
        claim = as_town_wide(claim)
    claim = (
        widen_period(drop_joint_body(claim, fits[0].code), fits[0].code, names) if fits else claim
    )
    objection = claim_objection(claim)
    if not (objection or fits) and (both := figures_of_two_verbs(claim)):
        objection = Evidence(Reason.TWO_IN_ONE, "说的是两个数，台账里分开数，请选定")
        return Binding(
            slot=claim.slot, figure=None, objection=objection, alternatives=both, claim=claim
        )
    if objection or not fits:
        alternatives = tuple(
            apply_filters(fit.code, claim, names)[0] or fit.code for fit in fits[:1]
        )
        return Binding(
            slot=claim.slot,
            figure=None,
            objection=objection or _mismatch_objection(claim),
            alternatives=alternatives,
            claim=claim,
        )
    best = fits[0]
    close = [
        fit.code
        for fit in fits[1:]
        if best.score - fit.score < MIN_SCORE_LEAD and fit.code != best.code
    ]
    if close:
        objection, both = (
            Evidence(Reason.SEVERAL_FIGURES, "有几个指标都说得通，请选定"),
            (best.code, *close),
        )
        return Binding(
            slot=claim.slot, figure=None, objection=objection, alternatives=both, claim=claim
        )
    code, objection = apply_filters(best.code, claim, names)
    if objection := objection or subject_objection(claim, code):
        alternatives = (code or best.code,)
        return Binding(
            slot=claim.slot,
            figure=None,
            objection=objection,
            alternatives=alternatives,
            claim=claim,
        )
    alternatives = RELATED_FIGURES.get(code, ())
    confidence = round(min(1.0, best.score / FULL_CONFIDENCE_SCORE), 3)
    return Binding(
        slot=claim.slot, figure=code, confidence=confidence, alternatives=alternatives, claim=claim
    )


def as_town_wide(claim: Claim) -> Claim:
    """The claim as one of the whole town, unless its sentence says whose it is."""
    if claim.scope.is_owner_clear:
        return claim
    return replace(claim, names=(), scope=replace(claim.scope, owner=(), is_owner_clear=True))


def _mismatch_objection(claim: Claim) -> Evidence:
    """What keeps the nearest figure from being the one."""
    nearest = max(fits_of(claim), default=None)
    if nearest is None or nearest.missing or not nearest.unexpected:
        return NO_FIGURE
    if UNCLEAR in nearest.unexpected:
        return OF_THAT
    bodies = [
        body_label(word) for word in nearest.unexpected if KNOWN.get(word) == (Role.BODY, word)
    ]
    message = f"{NEAR_FIGURE.message}：这个数还涉及{'、'.join(bodies)}"
    return Evidence(Reason.NEAR_FIGURE, message) if bodies else NEAR_FIGURE
