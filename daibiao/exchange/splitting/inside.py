"""Books kept inside the table of another: groups in the roster, inspections among the activities.

They are read from there where the table has columns that only they know, 组内分工 or 部门回复日期,
and where no book of their own comes with it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.catalogue import HAPPENINGS
from daibiao.exchange.columns.claims import Match
from daibiao.exchange.columns.matching import match_as
from daibiao.exchange.splitting.of_several import OfKind, words_under
from daibiao.reading.books import by_code
from daibiao.reading.choosing import choose
from daibiao.reading.headings import Heading
from daibiao.reading.lines import Line
from daibiao.registers.columns import Kind

ROSTER, GROUPS = "G01", "G06"
_KIND, _DISSOLVED = "kind", "dissolved_on"


@dataclass(frozen=True)
class NamedLines:
    """Those lines that name the thing of which the book is; the rest of the table asks its own."""

    lines: Iterable[Line]
    name: str

    def __iter__(self) -> Iterator[Line]:
        for line in self.lines:
            if line.values.get(self.name):
                line.problems = []
                yield line


def kept_inside(
    outer: Match, headings: Sequence[Heading], rows: Sequence[Sequence[Any]]
) -> Iterator[tuple[Match, frozenset[str]]]:
    """Each such book as the columns of the same table, and the words of the lines it has."""
    if outer.matrix:
        return
    if outer.kind.code == ROSTER and "group" in outer.columns:
        groups = _of_a_roster(_without_guesses(match_as(by_code()[GROUPS], headings, rows), outer))
        if groups.columns.get("part", -1) not in {-1, *outer.columns.values()}:
            yield groups, frozenset()
    field = outer.kind.field(_KIND)
    if field is None or _KIND not in outer.columns:
        return
    words_there = words_under(rows, outer.columns[_KIND])
    for book in HAPPENINGS.values():
        if book.second and book.second.slug == outer.kind.slug:
            words = {
                word for word in words_there if choose(field.choices, word) == (book.second.kind,)
            }
            again = match_as(by_code()[book.code], headings, rows) if words else None
            match = _without_guesses(again, outer) if again else None
            if match and _tells_more(match, outer) and not any(f.required for f in match.open):
                _sort_by(match, outer.headings[_KIND], words)
                yield match, frozenset(words)


def _without_guesses(match: Match, outer: Match) -> Match:
    """The match without guessed columns that the table around it reads: 出生年月."""
    taken = {*outer.columns.values()}
    for name in [name for name in match.guessed if match.columns.get(name) in taken]:
        match.free(name)
    return match


def _of_a_roster(groups: Match) -> Match:
    """The match without 终止日, which in a roster ends a mandate and not the whole group."""
    if _DISSOLVED in groups.columns and "组" not in groups.headings[_DISSOLVED].text:
        groups.free(_DISSOLVED)
    return groups


def _tells_more(match: Match, outer: Match) -> bool:
    return bool({*match.columns.values()} - {*outer.columns.values()})


def _sort_by(match: Match, heading: Heading, words: set[str]) -> None:
    """Give the column of kinds to the choice of the book inside that knows all its words."""
    for field in match.open:
        if field.kind is Kind.CHOICE and all(choose(field.choices, word) for word in words):
            match.give(field, heading, 0.0)
            return


def lines_inside(
    lines: Iterable[Line], rows: Sequence[Sequence[Any]], outer: Match, words: frozenset[str]
) -> Iterable[Line]:
    """The lines of a table that belong to the book inside it."""
    if not words:
        return NamedLines(lines, "name")
    return OfKind(lines, rows, outer.columns[_KIND], words)
