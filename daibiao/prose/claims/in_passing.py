"""A plan that an account only mentions: 列为下年度项目。全年办结42件.

A plan lasts to the end of its paragraph, unless it came up late in a sentence and a later one
speaks of the whole year again.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.scope import ClaimScope, Mood

_WHOLE_YEAR_SENTENCE = re.compile(
    r"[^。；\d]{0,16}(?:全年|年内|一年间|今年|本年度|20\d\d年)[^。；]*"
)
_FUTURE_CUE = re.compile("[要将拟再]|争取|力争|确保|不[少低]于|至少|以上|[明来]年|计划|打算")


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
