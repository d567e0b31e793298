"""Picks the column most likely to hold a row's subject: the longest, most varied text."""

import re

from daibiao.office.importing.detect.scoring.misplaced_columns import Cells
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import EQUIPMENT

MIN_PHRASE_LENGTH = 5  # characters on average
MIN_CELLS = 8
MIN_LONG_COLUMN_CELLS = 30
MIN_REPEATS = 4
MIN_FILLED_SHARE = 0.9
_WHEN = re.compile(r"(?:时间|日期)$")
_DIGITS = re.compile(r"\d+")


def has_varied_text(sample: ColumnSample) -> bool:
    """Whether a column's Chinese text varies between rows, ignoring digits (第7页, 第11页)."""
    texts = {_DIGITS.sub("", str(cell)) for cell in sample.cells}
    same = len(sample.cells) >= MIN_CELLS and len(texts) * MIN_REPEATS <= len(sample.cells)
    return sample.has_chinese and not same


def is_date_or_equipment(match: RegisterMatch, heading: ColumnHeading) -> bool:
    """Whether the heading is that of a date, or of one of several pieces of equipment."""
    word = heading.spellings[-1]
    things = sum(other.spellings[-1] in EQUIPMENT for other in match.rest)
    return _WHEN.search(word) is not None or (word in EQUIPMENT and things > 1)


def longest_text_columns(headings: list[ColumnHeading], cells: Cells) -> list[ColumnHeading]:
    """Return the column with clearly the longest text, or else all, longest first."""

    def length(heading: ColumnHeading) -> float:
        values = cells[heading.column].cells
        return sum(len(str(cell)) for cell in values) / len(values)

    ranked = sorted(headings, key=length, reverse=True)
    if len(ranked) < 2 or length(ranked[0]) > max(MIN_PHRASE_LENGTH, 1.5 * length(ranked[1])):
        return ranked[:1]
    return ranked


def subject_candidates(headings: list[ColumnHeading], cells: Cells) -> list[ColumnHeading]:
    """Return the columns that could hold a row's subject.

    That is the one with clearly the longest text, or else all well-filled text columns, however
    short their cells (打印装订, 误餐).
    """
    most = max((len(cells[h.column].cells) for h in headings), default=0)
    headings = [h for h in headings if len(cells[h.column].cells) * MIN_REPEATS > most]
    longest = longest_text_columns([h for h in headings if has_varied_text(cells[h.column])], cells)
    return longest if len(longest) == 1 else [h for h in headings if _is_full(cells[h.column])]


def _is_full(sample: ColumnSample) -> bool:
    filled = len(sample.cells)
    return sample.has_chinese and filled >= MIN_FILLED_SHARE * (
        filled + sample.blank_count + sample.denied
    )


def is_mostly_unique(texts: ColumnSample) -> bool:
    """Whether a long column has mostly distinct values, unlike a column of choices."""
    return len(texts.cells) >= MIN_LONG_COLUMN_CELLS and len(set(texts.cells)) * 2 > len(
        texts.cells
    )
