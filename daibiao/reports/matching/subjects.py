"""Numbers behind a particular subject: under 助力秸秆禁烧, 走访群众150户次 are not all visits."""

from __future__ import annotations

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.scope import Time
from daibiao.prose.claims.subjects import BODIES, CHANNELS, MATTERS, PLACES, SOME, TIMES, Subject
from daibiao.reports.matching.figure_words import CHOICE_TERMS
from daibiao.reports.matching.reasons import Evidence, Reason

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
