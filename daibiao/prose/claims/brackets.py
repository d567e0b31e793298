"""What is said in brackets behind a number ends there: 收集意见66条（上年58条），办结50条."""

from __future__ import annotations

import re

from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.scope import ClaimScope

_Context = tuple[ClaimScope, list[frozenset[str]]]
# （C类） is excluded because it restates the words before it.
_REMARK = re.compile(r"[（(][^（()）\d类\n]{1,20}[）)][^，。；：\n]{0,20}\d")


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


def continues_after_brackets(text: str, clause: Clause) -> bool:
    """Return whether the words are only the beginning of their clause:
    第一小组（集镇片）有代表17名.
    """
    return bool(clause.words and _REMARK.match(text, clause.end))
