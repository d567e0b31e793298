"""Choose the figure that a claim's own words name, or give the reason why none matches."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from daibiao.papers.reports.figure_matching.matching.candidates import (
    MIN_SCORE_LEAD,
    figures_of_two_verbs,
)
from daibiao.papers.reports.figure_matching.matching.figure_words import RELATED_FIGURES
from daibiao.papers.reports.figure_matching.matching.name_filters import (
    apply_filters,
)
from daibiao.papers.reports.figure_matching.matching.reasons import (
    NO_FIGURE,
    OF_THAT,
    Evidence,
    Reason,
)
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.matching.scoring import Fit, fits_of
from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.lexicon.vocabulary import Names

FULL_CONFIDENCE_SCORE = 12.0
_TWO_IN_ONE = Evidence(Reason.TWO_IN_ONE, "说的是两个数，台账里分开数，请选定")
_SEVERAL_FIGURES = Evidence(Reason.SEVERAL_FIGURES, "有几个指标都说得通，请选定")
# one word stands for several bodies: a 司法所 must not be called 派出所
_KINDS_OF_BODY = {
    "派出所": "政法单位",
    "卫生院": "医疗机构",
    "企业": "企业或其他单位",
    "镇村组织": "党群组织或村级组织",
}


def choose_figure(claim: Claim, fits: Sequence[Fit], names: Names) -> Binding:
    """Return the best of the figures that fit, with the claim's filters, or why there is none."""
    unbound = Binding(slot=claim.slot, figure=None, claim=claim)
    if not fits:
        both = figures_of_two_verbs(claim)
        return unbound.rejected(_TWO_IN_ONE if both else _mismatch_objection(claim), both)
    best, *others = fits
    close = [
        f.code for f in others if best.score - f.score < MIN_SCORE_LEAD and f.code != best.code
    ]
    if close:
        return unbound.rejected(_SEVERAL_FIGURES, (best.code, *close))
    code, objection = apply_filters(best.code, claim, names)
    if objection:
        return unbound.rejected(objection, (best.code,))
    confidence = round(min(1.0, best.score / FULL_CONFIDENCE_SCORE), 3)
    alternatives = RELATED_FIGURES.get(code, ())
    return replace(unbound, figure=code, confidence=confidence, alternatives=alternatives)


def body_label(meaning: str) -> str:
    return _KINDS_OF_BODY.get(meaning, meaning)


def _mismatch_objection(claim: Claim) -> Evidence:
    """What keeps the nearest figure from being the one."""
    nearest = max(fits_of(claim), default=None)
    if nearest is None or nearest.missing or not nearest.unexpected:
        return NO_FIGURE
    return OF_THAT if UNCLEAR in nearest.unexpected else NO_FIGURE
