"""A time that a sentence names only behind its count of the year ends with that sentence.

全年接待178人次，其中第四季度79人次。代表中有带头人9名: the nine are of no quarter.
"""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.event import HOLDS_ALL
from daibiao.prose.claims.scope import ClaimScope, Time
from daibiao.prose.claims.telling import says_of
from daibiao.prose.lexicon.vocabulary import THINGS

_BETWEEN_SESSIONS = "闭会"


class Afterthoughts:
    """Follows the sentences of one line; `above` is what its headings say."""

    def __init__(self, above: ClaimScope) -> None:
        self._time = above.time, above.months
        self._began_so: bool | None = None  # whether its first number was of that time
        self._before = self._since = frozenset[str]()

    def at(self, clause: Clause, scope: ClaimScope) -> ClaimScope:
        """The scope as the clause finds it."""
        begun = says_of(clause.words)
        if not clause.begins_sentence:
            self._before |= begun
            self._since = begun if self._is_of_all(scope) else self._since | begun
            return scope
        if clause.follows_a_semicolon and self._began_so and not self._is_of_all(scope):
            self._before |= begun  # the same sentence goes on
            return scope
        is_over = self._began_so and not self._is_of_all(scope)
        is_new = bool(begun & THINGS - self._before) and not self._since & HOLDS_ALL
        is_new |= _BETWEEN_SESSIONS in begun
        self._began_so, self._before, self._since = None, begun, begun
        if not (is_over and (is_new or scope.time is Time.PAST)):
            return scope
        return replace(scope, time=self._time[0], months=self._time[1], is_said=True)

    def told(self, claim: Claim) -> None:
        if self._began_so is None:
            self._began_so = claim.scope.is_said and self._is_of_all(claim.scope)

    def _is_of_all(self, scope: ClaimScope) -> bool:
        return (scope.time, scope.months) == self._time
