"""Decide the scope of each matched number by the table of cases."""

from __future__ import annotations

from collections.abc import Iterable

from daibiao.prose.document import parse
from daibiao.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.reports.renewing.matching.result import Binding
from daibiao.reports.renewing.scope.cases import CASES
from daibiao.reports.renewing.scope.position import NumberInPlace


def judge_scope(text: str, bindings: Iterable[Binding], names: Names = NO_NAMES) -> list[Binding]:
    """Return each binding as the cases leave it: unchanged, with another figure, or open.

    The cases are tried in order. Later ones see a changed figure; the first rejection is final.
    """
    matched: list[Binding] = []
    judged: list[Binding] = []
    for binding in bindings:
        matched.append(binding)
        sentence = parse(text).sentence_start(binding.slot.start)
        judged.append(_judge(NumberInPlace(text, matched, judged, sentence, names), matched))
    return judged


def _judge(place: NumberInPlace, matched: list[Binding]) -> Binding:
    """Return the verdict on the last of `matched`, and store there the figure that it gets."""
    for case in CASES if place.figure else ():
        if verdict := case.judge(place):
            if not verdict.figure:
                return verdict
            matched[-1] = verdict
    return place.binding
