"""Read a paper's own numbers as a town's are read in a report on its year.

The rules know the town's year best. So a claim of the paper's subject and period loses those words
before it is matched, and `narrowing/subject.py` narrows its figure afterwards.
"""

from __future__ import annotations

from dataclasses import replace

from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.frame import MYSELF, Frame
from daibiao.text.prose.claims.scope import THIS_YEAR, Time

_TAKING_PART = frozenset({"参加", "实到", "参训"})
_UNITS_OF_EVENTS = frozenset({"次", "场", "场次", "期"})
_TIMES_IN_A_TERM = {Time.YEARS: Time.YEAR} | dict.fromkeys(
    (Time.YEAR, Time.PART, Time.PAST), Time.ONE_YEAR
)


def in_frame(claim: Claim, frame: Frame) -> Claim:
    """Return the claim with the frame's period as the whole, and its owner as `is_own`."""
    is_counted_apart = claim.scope.months == THIS_YEAR
    if frame.years and not is_counted_apart and (time := _TIMES_IN_A_TERM.get(claim.scope.time)):
        claim = replace(claim, scope=replace(claim.scope, time=time, months=""))
    if not frame.owner or frame.owner not in claim.names:
        return claim
    unsaid = {frame.noun} if frame.owner != MYSELF else set()
    takes_part = frame.owner == MYSELF and claim.slot.unit in _UNITS_OF_EVENTS
    if takes_part:
        unsaid |= _TAKING_PART
    return replace(
        claim,
        names=tuple(name for name in claim.names if name != frame.owner),
        meanings=claim.meanings - unsaid or claim.meanings,
        is_own=True,
        takes_part=takes_part and bool(claim.meanings & _TAKING_PART),
    )
