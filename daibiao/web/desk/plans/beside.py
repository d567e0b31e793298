"""What the year's plan says on the page of a row: done by it, or perhaps meant by it."""

from __future__ import annotations

from daibiao.catalogue.planned import match_register
from daibiao.entries.book_row import BookRow
from daibiao.entries.queries import standing_of
from daibiao.plans.fitting import Beside, beside, deed_of
from daibiao.registers.standing import Standing


def plan_beside(entry: BookRow) -> Beside | None:
    """None for books that no plan speaks of, and for rows without a day."""
    if not entry.register.planned or standing_of(entry) != Standing.CONFIRMED:
        return None
    if entry.value(entry.register.day) is None:
        return None
    return beside(deed_of(entry.row, entry.register), entry.township.pk, match_register)
