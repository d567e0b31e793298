"""Write changes into somebody's Excel file, add rows to its lists, and change nothing else."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import groupby

from daibiao.lib.sheets import UnreadableFile
from daibiao.lib.sheets.row_insertion import RowInsertion, extend_totals, insert_rows
from daibiao.lib.sheets.sheet_xml import edit_workbook
from daibiao.lib.word_changes import starts_of
from daibiao.text.documents.blanks import BLANK, is_spare_row
from daibiao.text.documents.file_changes import AddedLine, ListRows, NotFillable, Replacement
from daibiao.text.documents.read_back import edited_lines
from daibiao.text.documents.reader_xlsx import workbook_lines
from daibiao.text.documents.sheet_cells import SheetCell, require_shown, write_cells
from daibiao.text.documents.sheet_layout import SheetLine

_read_once = lru_cache(maxsize=1)(workbook_lines)  # all copies of a template share its lines


def fill_workbook(
    package: bytes,
    replacements: Sequence[Replacement],
    lists: Sequence[ListRows] = (),
    added: Sequence[AddedLine] = (),
) -> bytes:
    """Return the file with the changes, and without its authors.

    The result is read again, so that a file never shows anything but what was asked for.
    Raises NotFillable, UnreadableDocument.
    """
    plan = _SheetPlan(_read_once(package), lists, added)
    cells = [*plan.own_cells(replacements), *plan.listed_cells(), *plan.added_cells()]
    try:
        with edit_workbook(package) as workbook:
            for insertion in sorted(plan.insertions, key=lambda one: (-one.last, one.is_of_list)):
                insert_rows(workbook, insertion)
            for sheet, rows in plan.rows_of_lists():
                extend_totals(workbook.sheet(sheet), rows)
            formulas = write_cells(workbook, [cell for cell in cells if cell.is_changed])
            filled = workbook.pack()
        require_shown(filled, [cell for cell in cells if cell.address not in formulas])
    except UnreadableFile as error:
        raise NotFillable from error
    return filled


class _SheetPlan:
    """Where the `lines` of a workbook, the rows of its lists and the added lines come to stand."""

    def __init__(
        self, lines: Sequence[SheetLine], lists: Sequence[ListRows], added: Sequence[AddedLine]
    ) -> None:
        self.lines, starts = lines, starts_of([line.text for line in lines])
        self.lists = [
            (self._spare_lines(bisect_right(starts, one.start) - 1), one) for one in lists
        ]
        self.added = [(after, [*own]) for after, own in groupby(added, lambda one: one.after)]
        if any(after < 0 or any(one.is_moved for one in own) for after, own in self.added):
            raise NotFillable
        self.insertions = [*self._list_insertions(), *self._line_insertions()]

    def _spare_lines(self, first: int) -> range:
        """Return the run of lines that wait for a record, which begins with that line."""
        top, end = self.lines[first], first + 1
        for line in self.lines[end:]:
            is_of_table = (line.sheet, line.columns) == (top.sheet, top.columns)
            if not (is_of_table and is_spare_row(line.cells)):
                break
            end += 1
        return range(first, end)

    def _list_insertions(self) -> Iterator[RowInsertion]:
        for spare, listed in self.lists:
            top, last = self.lines[spare[0]], self.lines[spare[-1]]
            if (lacking := len(listed.rows) - len(spare)) > 0:
                count = lacking * last.height
                yield RowInsertion(top.sheet, top.row + 1, _bottom(last), count, last.height)

    def _line_insertions(self) -> Iterator[RowInsertion]:
        """New rows of a table are copies of the one above them. Other lines get empty rows."""
        for after, own in self.added:
            line, rows = self.lines[after], sum(one.is_row for one in own)
            if rows:
                count = rows * line.height
                yield RowInsertion(line.sheet, line.row + 1, _bottom(line), count, line.height)
            if others := len(own) - rows:
                last = self._bottom_of_block(after)
                yield RowInsertion(line.sheet, last, last, others, is_of_list=False)

    def _bottom_of_block(self, number: int) -> int:
        """Return the last row of a line, and of the empty rows that end its table."""
        line, bottom = self.lines[number], _bottom(self.lines[number])
        for below in self.lines[number + 1 :]:
            if below.sheet != line.sheet or below.text.strip():
                break
            bottom = _bottom(below)
        return bottom

    def _new_row(self, sheet: str, row: int) -> int:
        """Return where a row, counted from 1, stands after all insertions above it."""
        return row + sum(
            one.count for one in self.insertions if one.sheet == sheet and one.last < row
        )

    def rows_of_lists(self) -> Iterator[tuple[str, range]]:
        for spare, listed in self.lists:
            top, last = self.lines[spare[0]], self.lines[spare[-1]]
            first = self._new_row(top.sheet, top.row + 1)
            added = max(0, len(listed.rows) - len(spare)) * last.height
            yield top.sheet, range(first, first + _bottom(last) - top.row + added)

    def own_cells(self, replacements: Sequence[Replacement]) -> Iterator[SheetCell]:
        """Yield the cells of each line that no list takes. Raises NotFillable for a further one."""
        edited = edited_lines([line.text for line in self.lines], replacements)
        starts, marked = starts_of([line.text for line in self.lines]), set()
        for one in (one for one in replacements if one.is_highlighted):
            number = bisect_right(starts, one.start) - 1
            column = self.lines[number].text.count("\t", 0, one.start - starts[number])
            marked.add((number, column if one.column is None else one.column))
        taken = {number for spare, listed in self.lists for number in spare[: len(listed.rows)]}
        for number, line in enumerate(self.lines):
            if number not in taken:
                row, texts = self._new_row(line.sheet, line.row + 1), edited.get(number, line.cells)
                yellow = {column for column in range(len(texts)) if (number, column) in marked}
                words = [*map(_without_blank, texts)]
                yield from _cells_of(line, row, words, yellow, line.cells)

    def listed_cells(self) -> Iterator[SheetCell]:
        for spare, listed in self.lists:
            for index, texts in enumerate(listed.rows):
                own = min(index, len(spare) - 1)
                line = self.lines[spare[own]]
                row = self._new_row(line.sheet, line.row + 1) + (index - own) * line.height
                yellow = {at for at in range(len(texts)) if listed.is_highlighted(index, at)}
                # A new row is a copy of another, whose own number it must not keep.
                yield from _cells_of(
                    line, row, texts, yellow, line.cells if index < len(spare) - 1 else None
                )

    def added_cells(self) -> Iterator[SheetCell]:
        for after, own in self.added:
            line = self.lines[after]
            row = self._new_row(line.sheet, line.row + 1)
            for one in (one for one in own if one.is_row):
                row, texts = row + line.height, one.text.split("\t")
                yellow = {at for at in range(len(texts)) if one.is_highlighted(at)}
                yield from _cells_of(line, row, [*map(_without_blank, texts)], yellow, None)
            others = [one for one in own if not one.is_row]
            below = self._new_row(line.sheet, self._bottom_of_block(after) + 1) - len(others)
            for row, one in enumerate(others, below):
                column = self.lines[one.model].columns[0]
                yield SheetCell(
                    line.sheet, row, column, one.text, is_highlighted=bool(one.highlighted)
                )


def _bottom(line: SheetLine) -> int:
    """Return the last row of a line, from 1."""
    return line.row + line.height


def _without_blank(text: str) -> str:
    """Return "" for the mark that an empty cell is read as."""
    return "" if text == BLANK else text


def _cells_of(
    line: SheetLine, row: int, texts: Sequence[str], yellow: set[int], old: Sequence[str] | None
) -> Iterator[SheetCell]:
    """Yield the cells of a line at its new `row`. Without the `old` texts, all are written."""
    if any(map(str.strip, texts[len(line.columns) :])):
        raise NotFillable
    padded = (*texts, *[""] * (len(line.columns) - len(texts)))
    for at, (column, text) in enumerate(zip(line.columns, padded, strict=False)):
        is_same = old is not None and text == _without_blank(old[at])
        is_changed = not (is_same or at in line.joins)
        yield SheetCell(
            line.sheet, row, column, text, is_changed, at in yellow, bool(line.columns[1:])
        )
