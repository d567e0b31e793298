"""The result of matching one number to a figure."""

from __future__ import annotations

from dataclasses import dataclass, replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.fitting.reasons import Evidence, Reason


@dataclass(frozen=True, kw_only=True)
class Binding:
    """`figure` is None for a slot that stays open, and `objection` says why. `sure` is 0 to 1.

    `either` is a figure that the words may mean as well: that is asked where the two differ.
    With `is_all_done` the words say that they do not differ.
    `beside_it` is the number by which a difference, or last year's number, can be checked.
    With `is_settled` the figure stood there in an earlier report of the office; `per` is
    the 万 by which it is divided, where only the head of its column says so.
    With `is_weighed` the second reading has found the figure; `doubt` is why that reading would
    not put it in, and `offers` are the figures that it finds likeliest.
    With `is_by_pattern` its whole clause matched a pattern, which the weights know nothing of.
    """

    slot: Slot
    figure: str | None
    sure: float = 0.0
    objection: Evidence | None = None
    beside: tuple[str, ...] = ()
    claim: Claim | None = None
    beside_it: Slot | None = None
    either: str = ""
    is_all_done: bool = False
    is_settled: bool = False
    per: str = ""
    is_weighed: bool = False
    is_by_pattern: bool = False
    doubt: Evidence | None = None
    offers: tuple[str, ...] = ()

    @property
    def reason(self) -> Reason | None:
        return self.objection.reason if self.objection else None

    @property
    def why(self) -> str:
        """The objection in words, for display only."""
        return self.objection.message if self.objection else ""

    def rejected(self, objection: Evidence, beside: tuple[str, ...]) -> Binding:
        """Return the binding without its figure; `beside` are the figures to offer instead."""
        return replace(self, figure=None, sure=0.0, objection=objection, beside=beside)
