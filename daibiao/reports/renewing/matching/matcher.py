"""Match one claim to a figure by its own words, or give the reason why none matches."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.claim import UNCLEAR, Claim
from daibiao.prose.claims.scope import Time
from daibiao.prose.claims.subjects import BODIES, CHANNELS, MATTERS, PLACES, SOME, TIMES, Subject
from daibiao.prose.lexicon.vocabulary import KNOWN, Names, Role
from daibiao.reports.renewing.matching.antecedents import NEAR_FIGURE, NO_FIGURE, OF_THAT
from daibiao.reports.renewing.matching.candidates import (
    MIN_SCORE_LEAD,
    candidates,
    figures_of_two_verbs,
)
from daibiao.reports.renewing.matching.figure_words import CHOICE_TERMS, RELATED_FIGURES
from daibiao.reports.renewing.matching.name_filters import (
    apply_filters,
    drop_joint_body,
    prefer_filterable,
    widen_period,
)
from daibiao.reports.renewing.matching.objections import body_label, claim_objection
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.matching.scoring import fits_of

# what a town has, or does once for all: it is the same whatever the paragraph is about
_TOWN_WIDE_REGISTERS = frozenset(
    {"deputies", "groups", "villages", "town", "homes", "boards", "sessions", "attendance"}
    | {"elections", "party", "plan", "livelihood", "appraisals"}
)
# no way of reaching people leads to these
_CHANNEL_FREE_REGISTERS = frozenset({"suggestions", "presidium", "special_reports", "funds"})
# All reception days may fall on market days, so these do not narrow them.
_MARKET_DAYS = frozenset({"赶集", "赶场", "赶圩", "赶街", "逢集", "逢场", "圩日", "墟日", "街天"})
_RECEIVING = frozenset({"接待", "接待日"})
_KINDS = frozenset(
    word for field in ("topic", "kind", "category") for word in CHOICE_TERMS[field].values()
)

FULL_CONFIDENCE_SCORE = 12.0


# A particular subject narrows a number: under 助力秸秆禁烧, 走访群众150户次 is not all visits.


def subject_objection(claim: Claim, code: str) -> Evidence | None:
    """Return an objection if the claim's subject may narrow the figure `code`, else None."""
    subject = claim.subject
    if subject is None:
        return None
    if subject.kind == BODIES and not claim.names:
        return Evidence(
            Reason.OTHER_BODY, f"前面说的是“{subject.words}”，这个数可能不是全镇人大工作的"
        )
    if not _may_narrow(subject, code.partition(".")[0]) or _overrides_subject(claim, subject):
        return None
    question = f"“{subject.words}”，没有说清是只数这一项，还是全部的"
    if subject.is_a_label:
        return Evidence(Reason.UNDER_HEADING, f"小标题是{question}")
    return Evidence(Reason.INHERITED_SUBJECT, f"前面有{question}")


def _may_narrow(subject: Subject, register: str) -> bool:
    if subject.kind == SOME:
        return True
    return register not in _TOWN_WIDE_REGISTERS and (
        subject.kind != CHANNELS or register not in _CHANNEL_FREE_REGISTERS
    )


def _overrides_subject(claim: Claim, subject: Subject) -> bool:
    """Whether the number names its own kind, or the subject only describes its place or time."""
    if subject.kind == TIMES and claim.scope.time is Time.PART:
        return True  # 第二季度正值农忙，代表仍走访群众33户次
    if (
        subject.words in _MARKET_DAYS
        and claim.meanings.union(*claim.earlier_topics[:2]) & _RECEIVING
    ):
        return bool(claim.hints & {"今年"}) or claim.scope.subject != subject
    if subject.kind in {PLACES, BODIES} and claim.names:
        return True  # 沙坝村代表之家设在村文化大院。今年开展接待日6次
    is_a_heading = subject == claim.scope.subject
    return subject.kind in {MATTERS, SOME} and not is_a_heading and bool(claim.meanings & _KINDS)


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
