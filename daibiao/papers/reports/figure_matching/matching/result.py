"""The result of matching one number to a figure."""

from __future__ import annotations

from dataclasses import dataclass, replace

from daibiao.papers.reports.figure_matching.matching.reasons import GUESSED, Evidence, Reason
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.quantities.slots import Slot

TOTAL_HINTS = frozenset({"全镇", "今年", "累计", "合计"})


def register_of(code: str | None) -> str:
    return (code or "").partition(".")[0]


@dataclass(frozen=True, kw_only=True)
class Binding:
    """A number with its `figure`, or with None and the `objection` that keeps it open.

    `confidence` runs from 0 to 1, and `alternatives` lists other figures that may fit.
    `second_reading` is a second reading of the words; the clerk is asked if the two values differ.
    With `is_all_done` the text claims that they are equal. `compared_slot` is the old number
    against which a comparison is checked. `per` is a 万 stated only in the column's heading.

    The figure may come from an earlier report (`is_settled`) or a clause pattern (`is_by_pattern`).
    `doubt` keeps a number open that has its figure, unless the counts remove it.

    One that `is_cell` was read by its table's headings. `wider` is the binding as it was before a
    session or a subset narrowed it, and `session_parts` are the codes of each session's share.
    `same_rows` are figures of which a later one must equal the first, or the doubt stands.
    A written number that equals the figure `also_true` is no error, and a filled one is offered
    that figure. The figure of a blank that `is_guess` is offered, and not filled in.
    """

    slot: Slot
    figure: str | None
    confidence: float = 0.0
    objection: Evidence | None = None
    alternatives: tuple[str, ...] = ()
    claim: Claim | None = None
    compared_slot: Slot | None = None
    second_reading: str = ""
    is_all_done: bool = False
    is_settled: bool = False
    per: str = ""
    is_by_pattern: bool = False
    doubt: Evidence | None = None
    is_cell: bool = False
    wider: Binding | None = None
    session_parts: tuple[str, ...] = ()
    same_rows: tuple[str, ...] = ()
    also_true: str = ""
    is_guess: bool = False

    @property
    def code(self) -> str:
        """The figure, or "" if the number is open."""
        return self.figure or ""

    @property
    def register(self) -> str:
        return register_of(self.figure)

    @property
    def is_bare_cell(self) -> bool:
        """Whether it is a cell without a measure word, which running text does not read."""
        return self.is_cell and not self.slot.unit

    @property
    def says_total(self) -> bool:
        """Whether its own clause has 全镇, 今年, 累计 or 合计."""
        return bool(self.claim and self.claim.hints & TOTAL_HINTS)

    @property
    def reason(self) -> Reason | None:
        return self.objection.reason if self.objection else None

    @property
    def why(self) -> str:
        """The objection in words, for display only. A guess is not worded as a fact."""
        message = self.objection.message if self.objection else ""
        return f"只是猜测：{message}" if self.reason in GUESSED else message

    def rejected(self, objection: Evidence, alternatives: tuple[str, ...]) -> Binding:
        """Return the binding without its figure; `alternatives` are offered instead."""
        return replace(
            self, figure=None, confidence=0.0, objection=objection, alternatives=alternatives
        )
