"""Classify a table's rows and give access to its columns, before the rows are parsed."""

import datetime as dt
import itertools
import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from operator import itemgetter
from typing import Any

from daibiao.lib import dates
from daibiao.lib.cell_text import is_ditto
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier, is_column_numbering
from daibiao.office.parsing.lines import RowKind
from daibiao.office.parsing.years import (
    YearGuide,
    to_calendar_date,
    with_turn_of_year,
    with_written_autumn,
)

MAX_STRAY_BLANKS = 3
MIN_SUMS = 2
MIN_ABOVE = 3
NUMBERED_SECTION_CELLS = (
    2  # beside its sums a total has a name, and perhaps how many lines there are
)
TOLERANCE = 0.005
_CARRIED_FORWARD = ("承前", "承上")
_SUMMED = (RowKind.TOTAL, RowKind.SUBTOTAL)
_NUMBER_TEXT = re.compile(r"-?\d[\d,]*(?:\.\d+)?")
_A_CHAPTER = re.compile(r"[（(]?[一二三四五六七八九十]{1,2}[)）、.．]?")
CHUNK_ROWS = 1000  # rows that are searched together


@dataclass
class TableBody:
    """The rows under a header; `kinds` classifies the non-data rows, by index from 0."""

    sheet: Sheet
    header: TableHeader
    end: int
    kinds: dict[int, RowKind] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.rows = self.sheet.rows
        self.start = self.header.row + self.header.height
        self._classify()

    def data(self) -> Iterator[tuple[int, Sequence[Any]]]:
        """Yield each data row with its index, counted from 0."""
        for at in range(self.start, self.end):
            if at not in self.kinds:
                yield at, self.rows[at]

    def cells(self, index: int) -> Iterator[tuple[int, Any]]:
        """Yield each data row's index and its cell in one column; short rows give empty cells."""
        rows, kinds = self.rows, self.kinds
        for at in range(self.start, self.end):  # asked often: no generator stands between
            if at not in kinds:
                row = rows[at]
                yield at, row[index] if index < len(row) else ""

    def column(self, index: int) -> list[Any]:
        """Return a column's data cells as a list; ten times faster than `cells`."""
        rows, begun = [], self.start
        for at in sorted(self.kinds):
            if self.start <= at < self.end:
                rows += self.rows[begun:at]
                begun = at + 1
        rows += self.rows[begun : self.end]
        try:
            return [*map(itemgetter(index), rows)]
        except IndexError:
            return [row[index] if index < len(row) else "" for row in rows]

    def empty(self, index: int) -> int:
        """Return the number of empty cells in a column."""
        column = self.column(index)
        return column.count("") + column.count(None)

    def mentions(self, word: str) -> bool:
        """Whether any data cell contains the word; a cheap test before a rare rule."""
        return any(_contains_word(word, values) for _, values in self._chunks())

    def _chunks(self) -> Iterator[tuple[range, set[Any]]]:
        """Yield each chunk's row range and distinct values, which are few in a long table."""
        for begin in range(self.start, self.end, CHUNK_ROWS):
            chunk = range(begin, min(begin + CHUNK_ROWS, self.end))
            rows = self.rows[begin : chunk.stop]
            for at in filter(chunk.__contains__, self.kinds):
                rows[at - begin] = []
            yield chunk, set(itertools.chain.from_iterable(rows))

    def _classify(self) -> None:
        # only what is no data is kept: a table of 200,000 lines keeps a short list
        classifier = RowClassifier(self.header)
        if self.start < self.end and is_column_numbering(self.rows[self.start]):
            self.kinds[self.start] = RowKind.HEADER
        # a single cell beside merged ones is one more of what they name
        covered = {at for top, _, last, _ in self.sheet.merged for at in range(top + 1, last + 1)}
        for chunk, values in self._chunks():
            classifier.scan_for_examples(values)
            self._classify_chunk(classifier, chunk, covered)
        self._find_chapters()
        self._keep_opening_balance()
        self._mark_unlabelled_total()
        self._mark_trailing_totals()

    def _classify_chunk(self, classifier: RowClassifier, chunk: range, covered: set[int]) -> None:
        for at in chunk:
            if at in self.kinds:
                continue
            row = self.rows[at]
            if classifier.is_surely_data(row):
                continue
            if classifier.repeats(row):
                last = min(at + self.header.height, self.end)
                self.kinds |= dict.fromkeys(range(at, last), RowKind.REPEATED_HEADER)
                continue
            kind = classifier.kind(row)
            if kind is RowKind.DATA:
                classifier.learn(row)
            elif kind is not RowKind.SECTION or at not in covered:
                self.kinds[at] = kind

    def _find_chapters(self) -> None:
        """Classify as section titles the rows with only a chapter numeral (一) and a few words."""
        seq = self.header.seq
        numbers = {str(raw) for raw in self.column(seq)[:CHUNK_ROWS]} if seq is not None else set()
        chapters = {*filter(_A_CHAPTER.fullmatch, numbers)}
        if seq is None or not chapters or len(chapters) >= len(numbers - chapters - {""}):
            return
        for at, row in [*self.data()]:
            if len(_filled(row)) == NUMBERED_SECTION_CELLS and str(row[seq]) in chapters:
                self.kinds[at] = RowKind.SECTION

    def _keep_opening_balance(self) -> None:
        """Treat a first row that only carries a balance forward as data: the opening balance."""
        first = next((at for at in range(self.start, self.end) if any(self.rows[at])), -1)
        alone = first >= 0 and len(_numbers(self.rows[first])) == 1  # else it adds up a page
        if (
            alone
            and self.kinds.get(first) is RowKind.TOTAL
            and any(
                isinstance(cell, str) and cell.startswith(_CARRIED_FORWARD)
                for cell in self.rows[first]
            )
        ):
            del self.kinds[first]

    def _mark_trailing_totals(self) -> None:
        """Classify short rows with numbers below the last total as totals too."""
        sums = [at for at, kind in self.kinds.items() if kind in _SUMMED]
        below = range(max(sums, default=self.end) + 1, self.end)
        rest = [at for at in below if at not in self.kinds]
        if rest and all(len(_filled(self.rows[at])) == NUMBERED_SECTION_CELLS for at in rest):
            self.kinds |= {at: RowKind.TOTAL for at in rest if _numbers(self.rows[at])}

    def _mark_unlabelled_total(self) -> None:
        """Class the last row as a total if its numbers are the sums of the rows above."""
        last = next((at for at in reversed(range(self.start, self.end)) if self._is_data(at)), -1)
        numbers = _numbers(self.rows[last]) if last >= 0 else {}
        if (
            len(numbers) < MIN_SUMS
            or len(_filled(self.rows[last])) > len(numbers) + NUMBERED_SECTION_CELLS
        ):
            return
        sums = dict.fromkeys(numbers, 0.0)
        above = 0
        for at, row in self.data():
            if at != last:
                above += 1
                for index in sums:
                    if index < len(row):
                        sums[index] += _number(row[index])
        if above >= MIN_ABOVE and all(abs(sums[i] - numbers[i]) < TOLERANCE for i in numbers):
            self.kinds[last] = RowKind.TOTAL

    def _is_data(self, at: int) -> bool:
        return at not in self.kinds

    def merged_down(self) -> set[int]:
        """The indexes of the columns in which cells are merged over several rows."""
        return {c for r1, c, r2, c2 in self.sheet.merged if r2 > r1 >= self.start and c == c2}

    def leaves_blanks(self, index: int) -> bool:
        """Whether blanks in the column mean "as above"; ditto marks count as blanks."""
        texts = self.column(index)
        if not texts or texts[0] in ("", None):
            return False
        if signs := {text for text in {*texts} if isinstance(text, str) and is_ditto(text)}:
            texts = ["" if text in signs else text for text in texts]
        filled = [text for text in texts if text not in ("", None)]
        if not filled or texts[0] in ("", None) or len(filled) > 0.7 * len(texts):
            return False
        # after a repeated header the name stands once more
        return _count_adjacent_repeats(filled) <= 0.4 * len(filled)

    def leaves_days_blank(self, index: int) -> bool:
        """Whether blanks in a date column mean "as above": many blanks, few repeated dates."""
        texts = self.column(index)
        filled = [text for text in texts if text not in ("", None)]
        if not filled or texts[0] in ("", None) or len(filled) > 0.85 * len(texts):
            return False
        return len(texts) - len(filled) > MAX_STRAY_BLANKS and _count_adjacent_repeats(
            filled
        ) <= 0.1 * len(filled)

    def merged_below(self, columns: Collection[int]) -> dict[tuple[int, int], int]:
        """Return the top row for each cell of these columns that is merged with one above."""
        tops: dict[tuple[int, int], int] = {}
        for top, left, bottom, right in self.sheet.merged:
            is_value = left == right or self._is_data(top)  # a wide block may be a note or a total
            if bottom > top >= self.start and left in columns and is_value:
                tops |= {(at, left): top for at in range(top + 1, min(bottom + 1, self.end))}
        return tops

    def filled_down(self, columns: Collection[int]) -> dict[tuple[int, int], Any]:
        """Return, by (row, column), the top value for each lower cell of a vertical merge."""
        return {
            (at, column): cell_at(self.rows[top], column) if top < len(self.rows) else ""
            for (at, column), top in self.merged_below(columns).items()
        }

    def writes_years(self, index: int | None) -> bool:
        column = self.cells(index) if index is not None else ()
        parsed = (dates.read(raw).days for _, raw in column if raw != "")
        return any(days and days[0].year for days in parsed)

    def guide(self, index: int | None, year: int) -> YearGuide:
        """Return a guide for completing the years of the table's main date column.

        If years are written only where they differ, the other dates are in `year`.
        """
        written: list[tuple[int, dt.date]] = []
        bare: list[tuple[int, dt.date]] = []
        cache: dict[Any, tuple[list[tuple[int, dt.date]], dt.date | None]] = {}
        if index is not None:
            for at, raw in self.cells(index):
                if raw not in cache:  # the same day stands in many rows
                    days = dates.read(raw).days if raw != "" else ()
                    day = to_calendar_date(days[0], year) if days and days[0].month else None
                    cache[raw] = (written if days and days[0].year else bare), day
                bucket, day = cache[raw]
                if day:
                    bucket.append((at, day))
        all_dates = sorted(written + (bare if written else with_turn_of_year(bare, year)))
        all_dates = with_written_autumn(all_dates, dict(bare), year)
        if len(bare) > 2 * sum(day.year == year for _, day in written):
            written = all_dates
        return YearGuide.of(year, written, all_dates)


def _contains_word(word: str, values: set[Any]) -> bool:
    return word in "\n".join([cell for cell in values if type(cell) is str])


def _count_adjacent_repeats(filled: Sequence[Any]) -> int:
    return sum(a == b for a, b in itertools.pairwise(filled))


def _filled(row: Sequence[Any]) -> list[Any]:
    return [value for value in row if value not in ("", None)]


def _numbers(row: Sequence[Any]) -> dict[int, float]:
    """Return the row's non-zero numbers by column."""
    return {i: number for i, value in enumerate(row) if (number := _number(value))}


def _number(value: Any) -> float:
    """Return a cell's number, also if it is written as text, as in a CSV file; else 0."""
    if isinstance(value, str) and _NUMBER_TEXT.fullmatch(value):
        return float(value.replace(",", ""))
    return value if isinstance(value, int | float) else 0
