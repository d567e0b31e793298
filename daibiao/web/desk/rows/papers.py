"""A suggestion's handlings, rounds and commitments, for its page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.entries.book_row import BookRow
from daibiao.matters.models import Commitment, Handling, Suggestion
from daibiao.matters.selectors import RoundRecord, load_handlings, load_rounds


@dataclass(frozen=True)
class RowPaper:
    parts: Sequence[Handling]
    turns: Sequence[RoundRecord]
    promises: Sequence[Commitment]


def paper_of(entry: BookRow) -> RowPaper | None:
    """Return None unless the row is a suggestion."""
    row = entry.row
    if not isinstance(row, Suggestion):
        return None
    return RowPaper(load_handlings(row), load_rounds(row), list(row.commitments.all()))
