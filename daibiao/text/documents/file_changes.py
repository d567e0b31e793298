"""What is to be written into somebody's Word or Excel file."""

from collections.abc import Sequence, Set
from dataclasses import dataclass


class NotFillable(Exception):
    """The file cannot hold these words, or it is damaged."""


@dataclass(frozen=True)
class Replacement:
    """`text` takes the place of `start:end`. One that `drops_line` also removes its paragraph."""

    start: int
    end: int
    text: str
    drops_line: bool = False
    is_highlighted: bool = False


@dataclass(frozen=True)
class ListRows:
    """The `rows` for the spare rows of a table, of which the first has a character at `start`.

    The table gets as many more as it needs. `highlighted` has the row and column of yellow cells.
    """

    start: int
    rows: Sequence[Sequence[str]]
    highlighted: Set[tuple[int, int]] = frozenset()

    def is_highlighted(self, row: int, column: int) -> bool:
        return (row, column) in self.highlighted
