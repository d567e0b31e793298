"""The plan items that a row fulfils or may fulfil, for the row's page."""

from __future__ import annotations

from daibiao.catalogue.planned import match_register
from daibiao.entries.book_row import BookRow
from daibiao.entries.queries import standing_of
from daibiao.plans.fitting import Beside, beside, deed_of
from daibiao.registers.standing import Standing


def plan_beside(entry: BookRow) -> Beside | None:
    """Return None for a register without plans, and for an unconfirmed or undated row."""
    if not entry.register.planned or standing_of(entry) != Standing.CONFIRMED:
        return None
    if entry.value(entry.register.day) is None:
        return None
    return beside(deed_of(entry.row, entry.register), entry.township.pk, match_register)
