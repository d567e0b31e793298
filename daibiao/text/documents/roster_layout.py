"""Arrange a board's deputies as cards, or as tables on as many boards as they need.

Lengths are millimetres of the 80 × 120 cm board. No text is set smaller than `MIN_SIZE`, so a long
one gets a higher row.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import batched, count, groupby
from math import ceil

from daibiao.text.documents.boards import Deputy
from daibiao.text.documents.printed_register import text_length

MIN_SIZE = 12
LINE_HEIGHT = 15
ROW_PADDING = 7
HEADER_HEIGHT = 35
TABLE_HEIGHT = 770
MAX_WIDE_CARDS = 2
MAX_LARGE_CARDS = 8
MAX_CARDS = 18
MAX_CARD_CHARS = 16
MAX_ROWS_IN_ONE_COLUMN = 24
CONTINUED = "（续）"
# In a table of half the board's width: name, seats and role, post, village, households.
WIDTHS = (66, 52, 102, 64, 39)
CELL_GAP = 3

Cells = tuple[str, ...]


@dataclass
class TableColumn:
    """Sections of a group's name and its rows, each row with the least height that it needs."""

    sections: list[tuple[str, list[tuple[Cells, int]]]] = field(default_factory=list)
    height: int = 0


def cards_across(deputies: Sequence[Deputy]) -> int:
    """Return how many cards stand side by side, or 0 if the deputies need a table."""
    texts = (text for one in deputies for text in (one.name, one.post, f"联系{one.village}00户"))
    if len(deputies) > MAX_CARDS or max(map(text_length, texts)) > MAX_CARD_CHARS:
        return 0
    return 1 if len(deputies) <= MAX_WIDE_CARDS else 2 if len(deputies) <= MAX_LARGE_CARDS else 3


def lay_out_tables(deputies: Sequence[Deputy]) -> list[tuple[TableColumn, ...]]:
    """Return the columns of each board: as few boards as hold the rows, and filled evenly."""
    if len(deputies) <= MAX_ROWS_IN_ONE_COLUMN and len(alone := _fill(deputies, TABLE_HEIGHT)) == 1:
        return [tuple(alone)]
    wanted = 2 * ceil(len(_fill(deputies, TABLE_HEIGHT)) / 2)
    filled = (_fill(deputies, min(height, TABLE_HEIGHT)) for height in count(200, 10))
    return list(batched(next(one for one in filled if len(one) <= wanted), 2, strict=False))


def _fill(deputies: Sequence[Deputy], height: int) -> list[TableColumn]:
    columns = [TableColumn()]
    for group, members in groupby(deputies, key=lambda deputy: deputy.group):
        for number, deputy in enumerate(members):
            cells = _cells(deputy)
            needed = ROW_PADDING + LINE_HEIGHT * max(map(_count_lines, cells, WIDTHS, strict=True))
            if columns[-1].height + needed + (0 if number else HEADER_HEIGHT) > height:
                columns.append(TableColumn())
            column = columns[-1]
            if not number or not column.sections:
                column.sections.append(((group or "人大代表") + (CONTINUED if number else ""), []))
                column.height += HEADER_HEIGHT
            column.sections[-1][1].append((cells, needed))
            column.height += needed
    return [column for column in columns if column.sections]


def _cells(deputy: Deputy) -> Cells:
    return (
        deputy.name,
        "\n".join(filter(None, (deputy.role, deputy.upper))),
        "\n".join(filter(None, (deputy.post, deputy.phone))),
        deputy.village,
        f"{deputy.households}户" if deputy.households else "",
    )


def _count_lines(text: str, width: int) -> int:
    """A text that wraps may lose a character to each line's punctuation."""
    capacity = (width - CELL_GAP) // MIN_SIZE
    lengths = map(text_length, text.splitlines())
    return sum(
        1 if length * MIN_SIZE <= width - CELL_GAP else ceil(length / (capacity - 1))
        for length in lengths
    )
