"""Which figure a number speaks of, whoever's it is: what speaks for each.

A clue is a letter for where something stood, then what stood there. Its weight goes to a figure
(`reception.visitors`), to all of one book (`reception.`), or to all of one name (`.satisfied`).
"""

from __future__ import annotations

from collections.abc import Iterable
from collections.abc import Set as AbstractSet
from functools import cache

from daibiao.figures.narrowing import figure_of
from daibiao.reports.fitting.figure_words import wordings_for_unit
from daibiao.reports.fitting.fit import fits_of
from daibiao.reports.weighing.around import (
    NEW_CLAUSE,
    NEW_LINE,
    NO_FIGURE,
    SAME_CLAUSE,
    Around,
    book_of,
    first_read,
    pieces,
    whole_of,
)

UNIT = "u"
SAYS = "s"
# clues that speak for a book alone, and those that also speak for a name
OF_A_BOOK = frozenset("SHRTqN2")
OF_A_NAME = frozenset("bsaeEf")
# what `Likeness.of` measures
LIKENESSES = (
    *("measure", "asked_words", "fits", "behind_the_best", "lacks", "strange", "fits_wholly"),
    *("fits_best", "signs_in_the_clause", "name_at_it", "name_behind_it", "name_in_the_sentence"),
    *("name_above", "book_in_the_line", "book_in_the_sentence", "book_above", "same_again"),
    *("taken", "read_so", "nearly_read_so", "offered"),
)


def clues(around: Around, before: str, following: str) -> list[str]:
    """`before` is the figure last spoken of, `following` that of the next number in the line."""
    binding, own, after = around.binding, around.own, around.after
    unit, claim, size = binding.slot.unit, binding.claim, around.size
    found = [
        *("=", UNIT + unit, f"m{size and int(size * 1.5)}"),
        *pieces("b", own[-14:], 1, 2, 3),
        *("e" + own[-n:] for n in (1, 2, 3, 4)),
        *("E" + own[-n:] + unit for n in (1, 2)),
        *pieces("a", after, 1, 2),
        *("f" + unit + after[:n] for n in (0, 1, 2, 4)),
        *pieces("c", around.clause.removesuffix(own)[-20:], 2),
        *pieces("v", around.clause_before[-20:], 2),
        *("p" + before, "P" + book_of(before) + around.link, "n" + following),
        *("F" + whole_of(binding.figure), "B" + whole_of("".join(binding.beside[:1]))),
        *pieces("S", around.sentence[-60:], 2),
        *pieces("H", f"{around.heading}|{around.opening}", 2),
        *pieces("R", around.rest, 2),
        *pieces("T", around.title[-14:], 2),
        *("q" + book_of(before), "N" + book_of(following)),
    ]
    if claim:
        found += [f"L{bool(claim.left)}", f"Q{claim.is_part}"]
        found += sorted(SAYS + word for word in claim.says | claim.near)
        found += sorted("h" + word for word in claim.hints)
        found += sorted("1" + word for words in claim.earlier[:1] for word in words)
        found += sorted("2" + word for words in claim.earlier[:5] for word in words)
    return [*dict.fromkeys(found)]


@cache
def keys_of(code: str) -> tuple[str, str, str]:
    """The figure, its book and its name."""
    return code, book_of(code) + ".", "." + code.rpartition(".")[2]


class Likeness:
    """How like each figure a number is, by measures that are the same for all figures."""

    def __init__(self, around: Around, before: str, taken: AbstractSet[str | None]) -> None:
        self.around, self.before, self.taken = around, before, taken
        claim = around.binding.claim
        self.says = claim.says if claim else frozenset[str]()
        self.fits = {whole_of(fit.code): fit for fit in sorted(fits_of(claim))} if claim else {}
        self.best = max((fit.score for fit in self.fits.values()), default=0.0)

    @property
    def suspected(self) -> set[str]:
        """What the first reading makes of it, and that it may be no figure at all."""
        codes = {*self.fits, first_read(self.around.binding)}
        return {NO_FIGURE, *filter(is_a_figure, codes)}

    def of(self, code: str) -> tuple[float, ...]:
        """In the order of `LIKENESSES`."""
        if code == NO_FIGURE:
            return (0.0,) * len(LIKENESSES)
        around, binding, fit = self.around, self.around.binding, self.fits.get(code)
        measure, words = counted_so(binding.slot.unit).get(code, (0.0, frozenset()))
        signs, pairs = _of_its_name(code)
        is_same_book = book_of(code) == book_of(self.before)
        beside = [*map(whole_of, binding.beside)]
        return (
            measure / 3,
            len(words & self.says),
            fit is not None,
            (fit.score - self.best) / 3 if fit else 0,
            fit.missing if fit else 0,
            len(fit.unexpected) if fit else 0,
            fit is not None and fit.is_whole,
            fit is not None and fit.score == self.best,
            _share(signs, around.clause + around.after),
            _share(pairs, around.own + around.after),
            0 if around.own[1:] and around.link != SAME_CLAUSE else _share(signs, around.after),
            _share(pairs, around.sentence),
            _share(pairs, around.heading + around.paragraph),
            is_same_book and around.link != NEW_LINE,
            is_same_book and around.link in {NEW_CLAUSE, SAME_CLAUSE},
            is_same_book and around.link == NEW_LINE,
            code == self.before,
            code in self.taken and code != binding.figure,
            code == whole_of(binding.figure),
            code in beside[:1],
            code in beside[1:],
        )


@cache
def is_a_figure(code: str) -> bool:
    """Whether it is one figure as it is declared: no sum, no part, nothing held against another."""
    return code.replace(".", "").replace("_", "").isalpha() and figure_of(code) is not None


@cache
def counted_so(unit: str) -> dict[str, tuple[float, frozenset[str]]]:
    """Each figure of that measure: how well the measure fits, and the words that ask for it."""
    figures: dict[str, tuple[float, frozenset[str]]] = {}
    for wording, measure in wordings_for_unit(unit):
        if is_a_figure(wording.code):
            best, words = figures.get(wording.code, (0.0, frozenset()))
            figures[wording.code] = max(best, measure), words | wording.asked
    return figures


@cache
def _of_its_name(code: str) -> tuple[frozenset[str], frozenset[str]]:
    name = figure.name if (figure := figure_of(code)) else ""
    return frozenset(name), frozenset(pieces("", name, 2))


def _share(parts: Iterable[str], words: str) -> float:
    """From 0 to 2."""
    there = [part in words for part in parts]
    return 2 * sum(there) / max(1, len(there))
