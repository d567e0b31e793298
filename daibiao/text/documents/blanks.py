"""The blanks that only a file's layout shows: underlined gaps, and empty cells under a heading."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from daibiao.text.documents.ooxml import Node

BLANK = "__"
MAX_GAP_CHARS = 8  # longer lines of underscores would not be read as a cell's number
_REMARKS = re.compile(r"备\s*注|说\s*明")
_VALUE = re.compile(r"[\d.]+|[xX×]+")
_EXAMPLE = re.compile(r"[（(]?(?:填[写表]|[示样举范])*例如?(?:[\d：:）)]|$)")
_SERIAL = re.compile(r"[0-9]{1,4}[.．、]?")
_TOTAL = re.compile(r"(?:本页)?[合总小]\s*计[：:]?")
_HEADING = re.compile(r"[\u4e00-\u9fff]\D*")
_UNFILLED = re.compile(r"[_＿…⋯.\s]*|[xX×]{2,}")
Cells = Sequence[str | None]  # None stands for a place that a merged cell covers


@dataclass(eq=False)
class Source:
    """Characters of a Word file's text, with the element that they were read from.

    Automatic numbering has no `node`. One that `is_blank` reads as underscores, although its
    element holds spaces, or is the paragraph of an empty cell.
    """

    node: Node | None
    text: str
    is_underlined: bool = False
    is_in_field: bool = False
    is_blank: bool = False

    @property
    def is_on_a_line(self) -> bool:
        """Whether it is underlined or in a form field, so that its spaces are a gap to fill."""
        return self.is_underlined or self.is_in_field


def mark_gaps(sources: Sequence[Source]) -> Iterator[str]:
    """Yield a paragraph's words, with underscores for spaces on a line or in a form field.

    A number on such a line loses the spaces around it, which would part it from its measure word.
    """
    for is_underlined, group in groupby(
        (one for one in sources if one.text), key=lambda one: one.is_on_a_line
    ):
        stretch = [*group]
        words = "".join(one.text for one in stretch)
        if is_underlined and words.isspace() and "\n" not in words:
            for one in stretch:
                one.text, one.is_blank = "_" * min(max(2, len(one.text)), MAX_GAP_CHARS), True
            yield from (one.text for one in stretch)
        elif is_underlined and _VALUE.fullmatch(words.strip()):
            yield words.strip()
        else:
            yield words


def is_spare_row(cells: Sequence[str]) -> bool:
    """Whether a row waits for a record: it has at most a serial number, blanks or an ellipsis."""
    first, *others = [cell.strip() for cell in cells] or [""]
    is_unnamed = _SERIAL.fullmatch(first) or _UNFILLED.fullmatch(first)
    return bool(is_unnamed) and all(map(_UNFILLED.fullmatch, others))


def is_example_row(cells: Cells) -> bool:
    """Whether a row only shows how the list is to be filled in."""
    return bool(_EXAMPLE.match(next((cell.strip() for cell in cells if cell), "")))


def is_total_row(cells: Cells) -> bool:
    """Whether a row has 合计, 总计 or 小计 and is no row of headings: 小计, 男, 女."""
    label, *others = [cell.strip() for cell in cells if cell] or [""]
    return bool(_TOTAL.fullmatch(label)) and not (others and all(map(_HEADING.fullmatch, others)))


def find_blank_cells(rows: Sequence[Cells]) -> Iterator[tuple[int, int]]:
    """Yield the row and column of each empty cell that has a heading above it or a label before it.

    A column of remarks may stay empty. So may a first cell that continues the one above, and the
    spare rows below a list.
    """
    if not rows or (len(rows) == 1 and rows[0][1::2].count("") <= 1):  # it only positions words
        return
    heads, later_heads, has_entry = rows[0], rows[0], False
    for number, row in enumerate(rows):
        is_spare = not any(cell and cell.strip() for cell in row)
        if (is_spare and has_entry) or is_example_row(row):
            continue
        is_total_above = is_total_row(row) and not has_entry
        has_entry = not (is_total_above or _is_heading(rows, number))
        for column, cell in enumerate(row):
            if cell is None or cell.strip() or not (column or is_spare):
                continue
            # A list below a card has headings where the card's first row has gaps.
            head = (_words_at(heads, column) or _words_at(later_heads, column)) if number else ""
            label = _words_at(row, column - 1) if column else ""
            if (head or label) and not _REMARKS.fullmatch(head or label):
                yield number, column
        later_heads = later_heads if has_entry or is_total_above else row


def _is_heading(rows: Sequence[Cells], number: int) -> bool:
    """A later row is one if it has only words, and divides a merged cell or follows a title."""
    if number == 0:
        return True
    above, row = rows[number - 1], rows[number]
    has_only_words = all(cell is None or (cell.strip() and not _VALUE.match(cell)) for cell in row)
    divides = len(row) == 1 or any(
        over is None and cell for over, cell in zip(above, row, strict=False)
    )
    is_below_card = any(cell is not None and not cell.strip() for cell in above)
    return has_only_words and (divides or is_below_card)


def _words_at(row: Cells, column: int) -> str:
    """Return the words of a cell, which a merged one has in its first place."""
    if column >= len(row):
        return ""
    return next((cell.strip() for cell in reversed(row[: column + 1]) if cell is not None), "")


def mark_empty_cells(text: str) -> str:
    """Return a plain text with a blank in each such cell of its tables, whose rows have tabs."""
    lines: list[str] = []
    for is_table, group in groupby(text.split("\n"), key=lambda line: "\t" in line.lstrip()):
        rows = [line.split("\t") for line in group]
        if is_table and all(map(str.strip, rows[0][1:])):
            for row in (row for row in rows if not row[-1].strip()):
                row.extend([""] * (len(rows[0]) - len(row)))
            for number, column in [*find_blank_cells(rows)]:
                if column < len(rows[0]):
                    rows[number][column] = BLANK
        lines += map("\t".join, rows)
    return "\n".join(lines)
