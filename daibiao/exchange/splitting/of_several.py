"""A list of all that a congress did in a year: each line belongs to the register of its kind.

监督方式 says 听取专项工作报告 in one line and 视察 in the next: these are two books.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.catalogue import BY_SLUG, REGISTERS
from daibiao.exchange.columns.claims import Match
from daibiao.lib.tidy import squeezed
from daibiao.reading.known.happenings import is_congress
from daibiao.reading.lines import Line
from daibiao.reading.subjects import named_by

SESSIONS = "sessions"
_OF_OTHERS = "party-support"  # the meetings of the party's committee, whatever they are called
_MIXED = frozenset(register.slug for register in REGISTERS if register.mixed)
_FEWEST, _MOST_KINDS, _MOSTLY = 3, 8, 0.8


@dataclass(frozen=True)
class OfKind:
    """Those lines of a table under whose heading of kinds stands one of the words."""

    lines: Iterable[Line]
    rows: Sequence[Sequence[Any]]
    column: int
    words: frozenset[str]

    def __iter__(self) -> Iterator[Line]:
        return (
            line for line in self.lines if _word(self.rows[line.row - 1], self.column) in self.words
        )


def books_of(match: Match, rows: Sequence[Sequence[Any]]) -> tuple[int, dict[str, frozenset[str]]]:
    """The column that names the book of each line, and of each book (its code) the words for it.

    Nothing where all lines belong to the register that was found.
    """
    if match.kind.slug not in _MIXED - {_OF_OTHERS} or match.matrix:
        return -1, {}
    for heading in (*match.headings.values(), *match.rest):
        words = words_under(rows, heading.column)
        if len(words) < _FEWEST or len(set(words)) > min(_MOST_KINDS, len(words) - 1):
            continue
        books: dict[str, set[str]] = {}
        for word in set(words):
            slugs = {SESSIONS} if is_congress(word) else named_by(word) & _MIXED
            books.setdefault(min(slugs) if len(slugs) == 1 else "", set()).add(word)
        unnamed = sum(words.count(word) for word in books.pop("", ()))
        if len(books) > 1 and match.kind.slug in books and unnamed <= (1 - _MOSTLY) * len(words):
            return heading.column, {BY_SLUG[s].code: frozenset(w) for s, w in books.items()}
    return -1, {}


def words_under(rows: Sequence[Sequence[Any]], column: int) -> list[str]:
    """The words of one column, as often as they stand there."""
    return [word for row in rows if (word := _word(row, column))]


def _word(row: Sequence[Any], column: int) -> str:
    raw = row[column] if column < len(row) else ""
    return squeezed(raw) if isinstance(raw, str) else ""
