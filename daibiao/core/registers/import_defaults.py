"""Defaults that an import derives for empty cells."""

import datetime as dt
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any, Protocol

from django.db.models import TextChoices

OTHER_COLUMNS = "@other"  # as evidence: the cells under headings that match no field


class Basis(Enum):
    """What an imported value rests on."""

    CELL = auto()  # one or more cells of its row, with no word of them left unread
    PART = auto()  # some words of a cell
    TITLE = auto()  # the text above the rows: a title, a heading or a section's line
    ANSWER = auto()  # a user's answer or plan
    ASSUMPTION = auto()


class ParsedLineView(Protocol):
    """Read access to one row of an imported table."""

    @property
    def until(self) -> dt.date:
        """The last day that the table covers."""

    @property
    def unmapped_cells(self) -> Sequence[str]:
        """The cells of unmapped columns, each prefixed with its heading."""

    @property
    def table_words(self) -> str:
        """The table's title and headings, with the names of its sheet and file."""

    def has(self, field: str) -> bool:
        """Whether the table has that column, filled here or not."""

    def is_stated(self, field: str) -> bool:
        """Whether the row's own cell gives the value, and not a rule for empty cells."""

    def value(self, field: str) -> Any:
        """Return the parsed value, or None if the cell is empty or unreadable."""

    def likely(self, field: str) -> Any:
        """Return the parsed value, or else the one that would be suggested."""

    def text(self, field: str) -> str:
        """Return the cell's text."""

    def last_day(self, field: str) -> dt.date | None:
        """Return the date, or the last day of a month or range."""

    def exact_choice(self, choices: type[TextChoices], field: str) -> str | None:
        """Return the only choice that the cell's text denotes, or None."""

    def mentioned_choice(self, choices: type[TextChoices], field: str) -> str | None:
        """Return the only choice with a keyword anywhere in the cell, or None."""

    def unread_clauses(self, field: str, choices: Sequence[type[TextChoices]]) -> list[str]:
        """Return the clauses that are no result and, apart from a date, none of the choices."""

    def first_mentioned(self, choices: Sequence[TextChoices], field: str) -> str | None:
        """Return the first of `choices` that the cell mentions, or None."""

    def is_in_a_village(self, field: str) -> bool:
        """Whether the words name one of the town's villages."""

    def level(self, field: str) -> str:
        """Return the level of the named unit: "village", "township", "county" or "city"."""


@dataclass(frozen=True)
class ImportDefault:
    """`value(line)` gives the default of an empty `field`, or None for no default.

    It also replaces the value `replaces`. The clerk reads `explanation` once for each table.
    An assumption that moves a figure is asked about. It is accepted in bulk only if one of the
    `evidence` fields is filled.
    """

    field: str
    value: Callable[[ParsedLineView], Any]
    explanation: str
    replaces: Any = None
    basis: Basis = Basis.ASSUMPTION
    evidence: tuple[str, ...] = ()
