"""How far was done what the number before it asked for: 要求走访200户次，完成255户次."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.scope import Against, Mood
from daibiao.reports.fitting.bound import Binding

_DONE = frozenset({"完成"})
_TARGET_MOODS = frozenset({Mood.RULE, Mood.AIM, Mood.PLAN})


def inherit_target_terms(claim: Claim, last: Binding | None) -> Claim:
    """Give a bare 完成 claim the terms of the target before it."""
    target = last.claim if last else None
    if target is None or claim.meanings != _DONE or target.slot.unit != claim.slot.unit:
        return claim
    is_target = target.scope.mood in _TARGET_MOODS or target.scope.against is Against.LEAST
    return replace(claim, meanings=target.meanings) if is_target and not target.left else claim
