"""A time or a plan that one item of a paragraph told of ends with it: 一是……4月……。二是……."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.scope import ClaimScope, Mood, Time

_ITEM = re.compile("[一二三四五六七八九十]是")


class ListItemTracker:
    """Ends a time or a plan with the list item that introduced it: 一是……4月……。二是……."""

    def __init__(self, text: str) -> None:
        self.text = text
        self._is_begun = self._has_completed_work = False
        self._shared_scope: ClaimScope | None = None

    def adjust(self, clause: Clause, scope: ClaimScope) -> ClaimScope:
        """Return the scope to use for the sentence; the first one's may apply to all items."""
        is_an_item = bool(clause.words and _ITEM.match(self.text, clause.words[0].start))
        is_plan_or_past = scope.mood is not Mood.DONE or scope.time is Time.PAST
        if not is_an_item and self._is_begun and self._shared_scope is None:
            self._shared_scope = scope
        self._is_begun |= is_an_item
        shared = self._shared_scope
        if not is_an_item or shared is None or (is_plan_or_past and not self._has_completed_work):
            return scope
        return replace(
            scope,
            time=shared.time,
            months=shared.months,
            mood=shared.mood,
            is_time_clear=shared.is_time_clear,
        )

    def record(self, claim: Claim) -> Claim:
        """Note and return the claim.

        Only a line that has counted this year's work can leave a plan.
        """
        self._has_completed_work |= (
            claim.scope.mood is Mood.DONE and claim.scope.time is not Time.PAST
        )
        return claim
