"""What is to be written into somebody's Word or Excel file.

Offsets and line numbers are those of the file's text as it is read with its blanks.
"""

from collections.abc import Sequence, Set
from dataclasses import dataclass

Spans = Sequence[tuple[int, int]]


class NotFillable(Exception):
    """The file cannot hold these words, or it is damaged."""


class ReadsOtherwise(NotFillable):
    """The written file does not show what was asked for. `place` names the first such cell."""

    def __init__(self, place: str) -> None:
        super().__init__(place)
        self.place = place


@dataclass(frozen=True)
class Replacement:
    """`text` takes the place of `start:end`. One that `drops_line` also removes its paragraph.

    An empty cell has no characters to replace, so its words name their `column` in that line. A
    line feed in the `text` splits a Word file's paragraph.
    """

    start: int
    end: int
    text: str
    drops_line: bool = False
    is_highlighted: bool = False
    column: int | None = None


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


@dataclass(frozen=True)
class AddedLine:
    """A new paragraph or row behind the line `after` (-1: at the top), formatted like `model`.

    One that `is_moved` is the model itself, which leaves its old place; then replacements give its
    words, and `text` only tells a row from a paragraph.
    """

    after: int
    model: int
    text: str = ""
    highlighted: Spans = ()
    is_moved: bool = False

    @property
    def is_row(self) -> bool:
        return "\t" in self.text

    def is_highlighted(self, column: int) -> bool:
        return any(self.text.count("\t", 0, start) == column for start, _ in self.highlighted)
