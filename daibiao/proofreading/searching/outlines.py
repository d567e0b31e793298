"""Where a match of a pattern may begin, told for all places of a long text at once.

The outline of a pattern is followed from its end: each piece is given the places at which the rest
matches, and tells those at which it matches with the rest. It leaves out words that must not
stand somewhere, and lets long repetitions go on: so it tells too many places, never too few.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence

from daibiao.proofreading.searching.bits import Bits, Member

# a set that may stand more often than this is followed as far as it goes, in one step
_FEW = 6


class Outline(ABC):
    # how many characters it takes at least
    least = 0

    @abstractmethod
    def before(self, text: Bits, rest: int) -> int:
        """The places from which it leads to one of `rest`."""


class Words(Outline):
    """One of some words of the same length."""

    def __init__(self, *words: str) -> None:
        self.words, self.least = words, len(words[0])

    def before(self, text: Bits, rest: int) -> int:
        return text.words(self.words, rest)


class OneOf(Outline):
    """A set of characters."""

    least = 1

    def __init__(self, *members: Member, is_negated: bool = False) -> None:
        self._members, self._is_negated = members, is_negated

    def places(self, text: Bits) -> int:
        found = text.one_of(self._members)
        return found ^ text.characters if self._is_negated else found

    def before(self, text: Bits, rest: int) -> int:
        return self.places(text) & rest << 1


class Row(Outline):
    """One behind the other."""

    def __init__(self, pieces: Sequence[Outline] = ()) -> None:
        self._pieces, self.least = pieces[::-1], sum(piece.least for piece in pieces)

    def before(self, text: Bits, rest: int) -> int:
        for piece in self._pieces:
            if not rest:
                break
            rest = piece.before(text, rest)
        return rest


class Either(Outline):
    def __init__(self, parts: Sequence[Outline]) -> None:
        self._parts, self.least = parts, min(part.least for part in parts)

    def before(self, text: Bits, rest: int) -> int:
        found = 0
        for part in self._parts:
            if places := part.before(text, rest):
                found |= places
        return found


class Repeated(Outline):
    """`most` is None where there is no end of it."""

    def __init__(self, piece: Outline, times: int, most: int | None) -> None:
        self._piece, self._times, self.least = piece, times, piece.least * times
        self._more = None if most is None else most - times

    def before(self, text: Bits, rest: int) -> int:
        if rest != text.everywhere:
            rest = self._perhaps_more(text, rest)
        for _ in range(self._times):
            rest = self._piece.before(text, rest)
        return rest

    def _perhaps_more(self, text: Bits, rest: int) -> int:
        piece, more = self._piece, self._more
        if isinstance(piece, OneOf) and (more is None or more > _FEW):
            # the carry of an addition runs through each row of such characters
            behind = piece.places(text) >> 1
            return ((rest & behind) + behind) ^ behind | rest
        done = 0
        while done != more and (further := rest | piece.before(text, rest)) != rest:
            rest, done = further, done + 1
        return rest


class Beside(Outline):
    """What must stand behind a place, or before it; the match does not take it."""

    def __init__(self, inner: Outline, *, looks_back: bool) -> None:
        self._inner, self._back = inner, inner.least if looks_back else 0

    def before(self, text: Bits, rest: int) -> int:
        return rest & self._inner.before(text, text.everywhere) >> self._back


class NotBeside(Outline):
    """A set of which none may stand behind a place, or before it.

    Breaks are left out of it: a line that is read alone has none at its ends.
    """

    def __init__(self, inner: OneOf, *, looks_back: bool) -> None:
        self._inner, self._back = inner, int(looks_back)

    def before(self, text: Bits, rest: int) -> int:
        barred = self._inner.places(text) & text.in_lines
        return rest ^ rest & barred >> self._back


class Again(Outline):
    """The same characters as the last so many."""

    def __init__(self, size: int) -> None:
        self.least = size

    def before(self, text: Bits, rest: int) -> int:
        same = text.as_before(self.least)
        for _ in range(self.least):
            rest = same & rest << 1
        return rest


class Edge(Outline):
    """The beginning of a line, or its end."""

    def __init__(self, *, is_end: bool) -> None:
        self._is_end = is_end

    def before(self, text: Bits, rest: int) -> int:
        return rest & (text.line_ends if self._is_end else text.line_begins)
