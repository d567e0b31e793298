"""Decide the scope of each matched number: by the cases, then against its paragraph."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.papers.reports.figure_matching.matching.derived_numbers import bind_sums
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope import contradictions
from daibiao.papers.reports.figure_matching.scope.cases import CASES, DEPENDENT_CASES
from daibiao.papers.reports.figure_matching.scope.duty_courses import flag_duty_courses
from daibiao.papers.reports.figure_matching.scope.position import Case, NumberInPlace
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Names

# These need the numbers behind a number too. A sum is of figures that stand, and is checked itself.
_PARAGRAPH_STEPS = (
    contradictions.reject_foreign_totals,
    contradictions.reject_conflicting_repeats,
    bind_sums,
    contradictions.reject_contradicted,
    flag_duty_courses,
)


class ScopeStage:
    """Takes the matches of one text in reading order, and then gives their verdicts."""

    def __init__(self, text: str, names: Names) -> None:
        self._text, self._names = text, names
        self._dependents = _Pass(text, names)

    def add(self, match: Binding, written: Claim) -> Binding:
        """Return the match as the next number may build on it: open if it is of something else."""
        # A clause pattern has accounted for what stands before its number.
        return self._dependents.judge(
            match, () if match.is_by_pattern else DEPENDENT_CASES, written
        )

    def verdicts(self) -> list[Binding]:
        """Return each match unchanged, with another figure, or open."""
        own_parts = contradictions.reject_foreign_parts(self._text, self._dependents.judged)
        one_pass = _Pass(self._text, self._names)
        bindings = [one_pass.judge(binding, CASES) for binding in own_parts]
        for step in _PARAGRAPH_STEPS:
            bindings = list(step(self._text, bindings))
        return bindings


class _Pass:
    def __init__(self, text: str, names: Names) -> None:
        self.text, self.names = text, names
        self.matched: list[Binding] = []
        self.judged: list[Binding] = []

    def judge(
        self, binding: Binding, cases: Sequence[Case], written: Claim | None = None
    ) -> Binding:
        """Try the cases in order. Later ones see a changed figure; the first rejection is final."""
        self.matched.append(binding)
        sentence = parse(self.text).sentence_start(binding.slot.start)
        place = NumberInPlace(self.text, self.matched, self.judged, sentence, self.names, written)
        if binding.figure:
            for case in cases:
                binding = case.judge(place) or binding
                if not binding.figure:
                    break
                self.matched[-1] = binding
        self.judged.append(binding)
        return binding
