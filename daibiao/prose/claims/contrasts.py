"""Another year that a number is only held against ends again: …7次，比往年多2次。组织视察5次."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.scope import ClaimScope, Time

_COMPARING = ("比", "较", "低于", "高于", "少于", "多于")


class ComparisonTracker:
    """Ends a year that is named only for comparison: …7次，比往年多2次。组织视察5次.

    After a number of this year it lasts to the full stop; after 比 and the like, to the end of the
    clause.
    """

    def __init__(self, text: str) -> None:
        self.text = text
        self._last_scope: ClaimScope | None = None  # at the last number of this sentence
        self._compares = False

    def adjust(self, clause: Clause, scope: ClaimScope) -> ClaimScope:
        """Return the scope to use for the clause."""
        previous, is_new = (
            self._last_scope,
            clause.begins_sentence and not clause.follows_a_semicolon,
        )
        if previous and scope.time is Time.PAST and (is_new or self._compares):
            scope = replace(
                scope,
                time=previous.time,
                months=previous.months,
                is_time_clear=previous.is_time_clear,
            )
        self._last_scope = None if is_new else previous
        self._compares = any(self.text.startswith(_COMPARING, w.start) for w in clause.words[:1])
        return scope

    def record(self, scope: ClaimScope) -> None:
        """Remember the scope of a number, unless it is a past year's."""
        self._last_scope = self._last_scope if scope.time is Time.PAST else scope
