"""Finds the unknown numeric column that counts the completed items of a list."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.lib import amounts, items
from daibiao.reading.books import SEQ
from daibiao.reading.headings import Heading

_MEASURES = "measures"
_MEASURES_DONE = "measures_done"
MIN_PAIRS = 5


def assign_completed_count(match: Match, rows: Sequence[Sequence[Any]]) -> None:
    """Assign the one column whose numbers never exceed the measures listed: 已做到（项）."""
    done = next((field for field in match.open if field.name == _MEASURES_DONE), None)
    listed = match.columns.get(_MEASURES)
    if done is None or listed is None:
        return
    unknown = [h for h in match.unknown_headings if h.spellings[-1] not in SEQ]
    counting = [heading for heading in unknown if _counts_listed_items(rows, listed, heading)]
    if len(counting) == 1:
        match.find(done, counting[0])


def _counts_listed_items(rows: Sequence[Sequence[Any]], listed: int, heading: Heading) -> bool:
    pairs = [
        (number, len(items.split(str(row[listed]))))
        for row in rows
        if max(listed, heading.column) < len(row) and row[listed] not in ("", None)
        if (number := amounts.read(row[heading.column]).value) is not None
    ]
    is_never_more = all(0 <= number <= most for number, most in pairs)
    return (
        len(pairs) >= MIN_PAIRS and is_never_more and any(number == most for number, most in pairs)
    )
