"""Which lines of an import wait for something that another book may still bring."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from daibiao.catalogue import BY_SLUG, REGISTERS
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.drafts import Source
from daibiao.exchange.examining.line import Examined
from daibiao.exchange.examining.questions import ROUGHLY
from daibiao.exchange.examining.verdicts import RowState
from daibiao.reading.lines import Problem, Severity

# somebody or something is named that is not known
UNKNOWN = frozenset({"deputy_unknown", "home_unknown", "signer_not_deputy"})
# what another book may tell; nothing is waited for where there is a suggestion already
UNTOLD = frozenset(
    {"approximate_number", "not_a_number", "same_name_deputies", "deputy_name_unclear"}
)
# a list of leave is understood as a whole or not at all
TOGETHER = frozenset(register.slug for register in REGISTERS if register.is_roll)
LEAN = frozenset(register.slug for register in REGISTERS if register.leans_on)
MAY_WAIT = LEAN | {"deputies"}


@dataclass(slots=True)
class WaitingLine:
    """``written``: it has been written already, and only what it lacked may be filled in.

    ``book`` is the place among the books read along, None for a book that is given now.
    """

    source: Source
    register: str
    written: bool
    book: int | None = None


@dataclass(slots=True)
class Waiting:
    """Remembers while an import runs; says at its end who still waits."""

    lines: list[WaitingLine] = field(default_factory=list)
    _groupless: list[tuple[str, str, WaitingLine]] = field(default_factory=list)
    _lean: list[tuple[str, WaitingLine]] = field(default_factory=list)

    def note(
        self, register: str, examined: Examined, state: RowState, book: int | None = None
    ) -> None:
        if state is RowState.IGNORED:
            return
        open_problems = [problem for problem, answered in examined.problems if not answered]
        waits = examined.lost or any(map(_may_be_told, open_problems))
        if not waits and register not in MAY_WAIT:
            return
        written = state not in (RowState.DOUBTFUL, RowState.WRONG)
        line = WaitingLine(examined.source, register, written, book)
        if waits:
            self.lines.append(line)
        elif register == "deputies" and (group := examined.line.values.get("group")):
            self._groupless.append(
                (str(group), str(examined.line.values.get("person__name")), line)
            )
        elif register in LEAN:
            self._lean.append((register, line))

    def at_the_end(self, context: ImportContext) -> list[WaitingLine]:
        """All that wait, a book of leave lists as a whole."""
        lean = [line for register, line in self._lean if _nothing_known(register, context)]
        groupless = [
            line
            for group, name, line in self._groupless
            if not context.knows_group(group) and context.people.has_namesakes(name)
        ]
        waiting = [*self.lines, *lean, *groupless]
        pages = {(w.source.file, w.source.sheet) for w in waiting if w.register in TOGETHER}
        pages |= {(source.file, source.sheet) for source in context.incomplete}
        listed = {w.source for w in waiting}
        for register, line in self._lean:
            where = (line.source.file, line.source.sheet)
            if register in TOGETHER and where in pages and line.source not in listed:
                waiting.append(line)
        return waiting


def _may_be_told(problem: Problem) -> bool:
    if problem.kind is Severity.REPAIRED:
        return False
    return problem.code in UNKNOWN or (
        problem.code in UNTOLD and (problem.suggestion is None or problem.evidence == ROUGHLY)
    )


def _nothing_known(register: str, context: ImportContext) -> bool:
    """Whether the book is still empty on which the lines of the register lean."""
    known = {
        "homes": context.has_homes,
        "households": context.households,
        "deputies": context.seats,
    }
    return not known[BY_SLUG[register].leans_on]


def by_book(lines: Iterable[WaitingLine]) -> dict[str | int, list[list[Any]]]:
    """As it is stored: of each book the sheet, register, row and whether the row is written.

    A book read along is named by its place, one that is given now by its file.
    """
    books: dict[str | int, list[list[Any]]] = {}
    for line in lines:
        entry = [line.source.sheet, line.register, line.source.line, line.written]
        book = line.source.file if line.book is None else line.book
        books.setdefault(book, []).append(entry)
    return books
