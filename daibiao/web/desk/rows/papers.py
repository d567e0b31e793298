"""A suggestion's handlings, rounds and commitments, for its page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.entries.book_row import RegisterRow
from daibiao.matters.models import Commitment, Handling, Suggestion
from daibiao.matters.selectors import RoundRecord, load_handlings, load_rounds


@dataclass(frozen=True)
class SuggestionDetails:
    parts: Sequence[Handling]
    turns: Sequence[RoundRecord]
    promises: Sequence[Commitment]


def suggestion_context(entry: RegisterRow) -> SuggestionDetails | None:
    """Return None unless the row is a suggestion."""
    row = entry.row
    if not isinstance(row, Suggestion):
        return None
    return SuggestionDetails(load_handlings(row), load_rounds(row), list(row.commitments.all()))
