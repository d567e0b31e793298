"""The clues of each number, added up: its likeliest figures, and whether it is their whole."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from heapq import nlargest
from math import exp
from operator import mul

from daibiao.reports.fitting.bound import Binding
from daibiao.reports.weighing import which
from daibiao.reports.weighing.around import NEW_LINE, NO_FIGURE, Around, arounds, first_read
from daibiao.reports.weighing.weights import LIKENESS, USUAL, Weights
from daibiao.reports.weighing.whole import SIZE, WholeClues

Figures = dict[str, float]
_LOOKED_AT = 10  # figures; the likeness of the others would not make up for their clues


@dataclass(frozen=True)
class Odds:
    """`figures` are how likely each is meant, the likeliest first; `code` is the one in question.

    `is_whole` runs from 0 to 1: that this figure, of the town and the year, may be put in.
    `at_usual_size` is the same, had the number been as large as in most towns.
    """

    figures: Figures
    code: str
    is_whole: float
    at_usual_size: float


def odds_of(text: str, bindings: Sequence[Binding], weights: Weights) -> Iterator[Odds]:
    """Whether a number is a whole hangs on whether the one before it was."""
    around = [*arounds(text, bindings)]
    figures = [*figures_of(around, weights)]
    meant = [*map(in_question, bindings, figures)]
    clues, whole, usual = WholeClues(text, around, meant, weights.which[USUAL]), 0.0, 0.0
    for number, (code, _) in enumerate(meant):
        if code == NO_FIGURE:
            whole = usual = 0.0
        else:
            own = clues.of(number)
            behind = [_added(clues.behind(number, is_whole=was), weights) for was in (True, False)]
            told = _added(own, weights)
            sized = (weights.whole.get(clue, 0.0) for clue in own if clue.startswith(SIZE))
            unusual = sum(weight - weights.whole[SIZE + "0"] for weight in sized)
            whole, usual = _chained(whole, told, *behind), _chained(usual, told - unusual, *behind)
        yield Odds(figures[number], code, whole, usual)


def _chained(before: float, own: float, if_so: float, if_not: float) -> float:
    return before / (1 + exp(-own - if_so)) + (1 - before) / (1 + exp(-own - if_not))


def in_question(binding: Binding, figures: Figures) -> tuple[str, float]:
    """What the first reading put in, else the likeliest; and how likely it is."""
    code = first_read(binding) if binding.figure else next(iter(figures))
    return code, figures.get(code, 0.0)


def figures_of(around: Sequence[Around], weights: Weights) -> Iterator[Figures]:
    taken, before = {one.binding.figure for one in around}, ""
    for number, one in enumerate(around):
        clues = which.clues(one, before, following(around, number))
        figures = _figures(clues, which.Likeness(one, before, taken), weights)
        before = before if (code := next(iter(figures))) == NO_FIGURE else code
        yield figures


def following(around: Sequence[Around], number: int) -> str:
    """What the first reading makes of the next number in the line."""
    behind = around[number + 1 : number + 2]
    return "".join(first_read(one.binding) for one in behind if one.link != NEW_LINE)


def _figures(clues: Sequence[str], likeness: which.Likeness, weights: Weights) -> Figures:
    by_key: defaultdict[str, float] = defaultdict(float)
    for clue in clues:
        for key, weight in weights.which[clue].items():
            by_key[key] += weight
    unit, suspected = likeness.around.binding.slot.unit, likeness.suspected
    seen = filter(which.is_a_figure, weights.which[which.UNIT + unit])
    codes = sorted({*suspected, *which.counted_so(unit), *seen})
    scores = {code: sum(by_key[key] for key in which.keys_of(code)) for code in codes}
    alike = [weights.which[LIKENESS][name] for name in which.LIKENESSES]
    odds = {
        code: exp(scores[code] + sum(map(mul, alike, likeness.of(code))))
        for code in sorted({*nlargest(_LOOKED_AT, scores, scores.__getitem__), *suspected})
    }
    total = sum(odds.values())
    return {code: odds[code] / total for code in sorted(odds, key=lambda code: -odds[code])}


def _added(clues: Sequence[str], weights: Weights) -> float:
    return sum(weights.whole.get(clue, 0.0) for clue in clues)
