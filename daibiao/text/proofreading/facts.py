"""The facts that a text is checked against: counted numbers, town name, year and cut-off day."""

from collections.abc import Container
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

Number = int | float | Decimal


@dataclass(frozen=True)
class BoundNumber:
    """A stretch of the text that states a counted figure; `end` is exclusive."""

    start: int
    end: int
    code: str
    name: str
    value: Number
    unit: str = ""


@dataclass(frozen=True)
class Mismatch:
    """A stretch that the check against the records found wrong, and the words to put there.

    One that `is_question` rests on a guess.
    """

    start: int
    end: int
    message: str
    correction: str = ""
    is_question: bool = False


@dataclass(frozen=True)
class HouseStyle:
    """An office's own choices: rules it does not want, words that are right, words to replace."""

    disabled_rules: frozenset[str] = frozenset()
    accepted_words: tuple[str, ...] = ()
    corrections: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True)
class Facts:
    """Without facts (`NO_FACTS`) only the text itself is judged.

    `last_year` is the text of last year's report.
    """

    numbers: tuple[BoundNumber, ...] = ()
    town: str | None = None
    year: int | None = None
    last_year: str = ""
    cut_off: date | None = None
    style: HouseStyle = HouseStyle()
    confirmed: Container[str] = frozenset()  # the figures whose totals the clerk has stated
    mismatches: tuple[Mismatch, ...] = ()


NO_FACTS = Facts()
