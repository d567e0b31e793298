"""What a name settles that the other words leave open: which figure is meant, and when it was.

A matter is inspected, a station appraised on one occasion:
its name says which, whatever the season.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.scope import ClaimScope, Time
from daibiao.prose.lexicon.vocabulary import Names
from daibiao.reports.fitting.fit import Fit
from daibiao.reports.fitting.whose import apply_filters

_ONE_OFF_PREFIXES = ("appraisals.", "inspections.", "special_reports.")
_PRESIDIUM = "主席团"
_OCCASIONS = frozenset({"matter", "unit"})
# These are decided when the year begins, so with 年初 they are still the year's totals.
_YEAR_START_PREFIXES = (
    "plan.",
    *(f"livelihood.{k}" for k in ("collected", "candidates", "chosen", "budget")),
)


def prefer_filterable(fits: Sequence[Fit], claim: Claim, names: Names) -> Sequence[Fit]:
    """Return the fits that can be filtered by the claim's names, or all if none can."""
    if not claim.names or not fits or apply_filters(fits[0].code, claim, names)[0]:
        return fits
    return [fit for fit in fits if apply_filters(fit.code, claim, names)[0]] or fits


def drop_joint_body(claim: Claim, code: str) -> Claim:
    """Remove the claim's other body if it acted together with the presidium."""
    body, word_sets = claim.scope.body, (claim.meanings, *claim.earlier)
    is_ours = code.startswith("findings.") and any(
        {_PRESIDIUM, body} <= words for words in word_sets
    )
    return replace(claim, scope=replace(claim.scope, body="")) if body and is_ours else claim


def widen_period(claim: Claim, code: str, names: Names) -> Claim:
    """Widen the claim to the whole year if the figure cannot occur at another time.

    A matter is inspected, or a station appraised, once: its name identifies the occasion.
    """
    time = claim.scope.time
    is_outset = time is Time.OUTSET and code.startswith(_YEAR_START_PREFIXES)
    kinds = {named.kind for name in claim.names for named in names.get(name, ())}
    is_one_off = (
        time is Time.UNCLEAR and code.startswith(_ONE_OFF_PREFIXES) and bool(kinds & _OCCASIONS)
    )
    return (
        replace(claim, scope=_whole_year_scope(claim.scope)) if is_outset or is_one_off else claim
    )


def _whole_year_scope(scope: ClaimScope) -> ClaimScope:
    return replace(scope, time=Time.YEAR, months="", is_time_clear=True)
