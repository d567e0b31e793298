"""Trackers that follow one line's clauses and end a temporary time, plan or aside."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.clause import Clause
from daibiao.text.prose.claims.content import meanings_of
from daibiao.text.prose.claims.occasions import UMBRELLA_EVENTS
from daibiao.text.prose.claims.scope import ClaimScope, Mood, Time
from daibiao.text.prose.lexicon.vocabulary import THINGS

_BETWEEN_SESSIONS = "闭会"

_Context = tuple[ClaimScope, list[frozenset[str]]]

_COMPARING = ("比", "较", "低于", "高于", "少于", "多于")

_WHOLE_YEAR_SENTENCE = re.compile(
    r"[^。；\d]{0,16}(?:全年|年内|一年间|今年|本年度|20\d\d年)[^。；]*"
)
_FUTURE_CUE = re.compile("[要将拟再]|争取|力争|确保|不[少低]于|至少|以上|[明来]年|计划|打算")

_ITEM = re.compile(f"[{ONE_TO_TEN}]是")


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


class BracketTracker:
    """Restores the context after brackets that follow a number:
    收集意见66条（上年58条），办结50条.
    """

    def __init__(self, text: str) -> None:
        self.text = text
        self._before: _Context | None = None
        self._reached = self._number_ends = -1

    def adjust(self, clause: Clause, scope: ClaimScope, memory: list[frozenset[str]]) -> _Context:
        """Return the scope and the earlier topics to use for the clause."""
        spans = [(word.start, word.end) for word in clause.words]
        spans += [(part.slot.start, part.slot.end) for part in clause.parts]
        if not spans:
            return scope, memory
        between = self.text[max(self._reached, 0) : min(spans)[0]]
        context = scope, memory
        if self._before and ("）" in between or ")" in between):
            context, self._before = self._before, None
        elif between.startswith(("（", "(")) and self._reached == self._number_ends:
            self._before = context
        self._reached = max(end for _, end in spans)
        self._number_ends = clause.parts[-1].slot.end if clause.parts else -1
        return context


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


@dataclass
class PlanMentionTracker:
    """Ends a plan that is only mentioned in passing: 列为下年度项目。全年办结42件.

    A plan lasts to the end of its paragraph, unless it arose mid-sentence and a later sentence
    returns to the whole year. `is_outlook` is set once a sentence has started with a plan.
    """

    text: str
    above: ClaimScope
    is_outlook: bool = False
    has_counted: bool = False

    def adjust(self, clause: Clause, scope: ClaimScope) -> ClaimScope:
        """Return the scope to use at the start of a sentence."""
        if scope.mood is not Mood.PLAN or self.is_outlook or not self.has_counted:
            return scope
        sentence = (
            _WHOLE_YEAR_SENTENCE.match(self.text, clause.words[0].start) if clause.words else None
        )
        is_account = sentence and not _FUTURE_CUE.search(sentence[0])
        return replace(scope, mood=self.above.mood) if is_account else scope

    def record(self, clause: Clause, scope: ClaimScope) -> None:
        self.is_outlook |= clause.begins_sentence and scope.mood is Mood.PLAN
        self.has_counted |= bool(clause.parts) and scope.mood is Mood.DONE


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
