"""Trackers that follow one line's clauses and end a temporary time, plan or aside."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.event import UMBRELLA_EVENTS
from daibiao.prose.claims.scope import ClaimScope, Time
from daibiao.prose.claims.telling import meanings_of
from daibiao.prose.lexicon.vocabulary import THINGS

_BETWEEN_SESSIONS = "闭会"


class TrailingTimeTracker:
    """Ends, with its sentence, a time that follows the annual count.

    In 全年接待178人次，其中第四季度79人次。代表中有带头人9名 the nine belong to no quarter. `above`
    is the headings' scope.
    """

    def __init__(self, above: ClaimScope) -> None:
        self._base_time = above.time, above.months
        self._began_in_base_time: bool | None = None  # of the sentence's first number
        self._before = self._since = frozenset[str]()

    def adjust(self, clause: Clause, scope: ClaimScope) -> ClaimScope:
        """Return the scope to use for the clause."""
        meanings = meanings_of(clause.words)
        if not clause.begins_sentence:
            self._before |= meanings
            self._since = meanings if self._is_base_time(scope) else self._since | meanings
            return scope
        if (
            clause.follows_a_semicolon
            and self._began_in_base_time
            and not self._is_base_time(scope)
        ):
            self._before |= meanings  # the same sentence goes on
            return scope
        is_over = self._began_in_base_time and not self._is_base_time(scope)
        is_new = bool(meanings & THINGS - self._before) and not self._since & UMBRELLA_EVENTS
        is_new |= _BETWEEN_SESSIONS in meanings
        self._began_in_base_time, self._before, self._since = None, meanings, meanings
        if not (is_over and (is_new or scope.time is Time.PAST)):
            return scope
        return replace(
            scope, time=self._base_time[0], months=self._base_time[1], is_time_clear=True
        )

    def record(self, claim: Claim) -> None:
        if self._began_in_base_time is None:
            self._began_in_base_time = claim.scope.is_time_clear and self._is_base_time(claim.scope)

    def _is_base_time(self, scope: ClaimScope) -> bool:
        return (scope.time, scope.months) == self._base_time
