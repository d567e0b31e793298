"""A bound number in its sentence, as the cases see it."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from daibiao.papers.reports.figure_matching.matching.reasons import Evidence
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.document import MAX_LOOKBACK
from daibiao.text.prose.lexicon.vocabulary import Names


@dataclass(frozen=True)
class NumberInPlace:
    """The last of `bindings`, in the sentence that starts at offset `sentence`.

    In `bindings` an earlier number keeps its figure even if a case has left it open, because it
    still says what the sentence is about. `judged` has the earlier numbers as they were decided.
    `written` is its claim without what was borrowed from them, for the dependent cases.
    """

    text: str
    bindings: Sequence[Binding]
    judged: Sequence[Binding]
    sentence: int
    names: Names
    written: Claim | None = None

    @property
    def binding(self) -> Binding:
        return self.bindings[-1]

    @property
    def previous(self) -> Binding | None:
        """The number before it in the same sentence."""
        last = self.bindings[-2] if len(self.bindings) > 1 else None
        return last if last and last.slot.start >= self.sentence else None

    @property
    def lead(self) -> str:
        return self.text[self.sentence : self.binding.slot.start]

    @property
    def sentence_before(self) -> str:
        """In the same paragraph."""
        first = max(self.text.rfind(stop, 0, max(0, self.sentence - 1)) for stop in "。！？\n") + 1
        before = self.text[max(first, self.sentence - MAX_LOOKBACK) : self.sentence]
        return "" if before.endswith("\n") else before

    @property
    def rest(self) -> str:
        end = self.binding.slot.end
        return re.split("[。！？\n]", self.text[end : end + MAX_LOOKBACK], maxsplit=1)[0]

    @property
    def marked_sentence(self) -> str:
        """The sentence with # in the place of the number, before its unit."""
        return f"{self.lead.replace('#', '')}#{self.binding.slot.unit}{self.rest.replace('#', '')}"

    @property
    def figure(self) -> str:
        return self.binding.code

    @property
    def says_total(self) -> bool:
        return self.binding.says_total

    @property
    def base(self) -> str:
        """Its figure without what narrows it."""
        return self.figure.partition("@")[0]

    def reject(self, objection: Evidence, *offered: str) -> Binding:
        """Return the binding left open, with the `offered` figures or else its own."""
        return self.binding.rejected(objection, offered or (self.figure,))

    def rebind(self, code: str) -> Binding:
        """Return the binding with another figure, and its own as the alternative."""
        return replace(self.binding, figure=code, alternatives=(self.figure,))


Judge = Callable[[NumberInPlace], Binding | None]


class Case(NamedTuple):
    """`papers/reports/tests/scope_cases.txt` has an example under each `name`."""

    name: str
    judge: Judge
