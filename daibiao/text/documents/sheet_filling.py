"""Replace words in somebody's Excel file and add rows to its lists, and change nothing else."""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from daibiao.lib.cell_names import cell_name
from daibiao.lib.sheets import UnreadableFile
from daibiao.lib.sheets.cell_writer import Number, Percentage, set_cells
from daibiao.lib.sheets.row_insertion import RowInsertion, insert_rows
from daibiao.lib.sheets.sheet_xml import STYLES, EditedWorkbook, edit_workbook, sheet_data
from daibiao.lib.word_changes import starts_of
from daibiao.text.documents.blanks import BLANK, is_spare_row
from daibiao.text.documents.file_changes import ListRows, NotFillable, Replacement
from daibiao.text.documents.reader_xlsx import workbook_lines
from daibiao.text.documents.sheet_layout import SheetLine

# 007, a telephone and 1968.10 would lose digits as numbers.
_NUMBER = re.compile(r"(-?(?:0|[1-9][0-9]{0,8})(?:\.[0-9]{0,5}[1-9])?)(%?)")
_PROPERTIES = ("docProps/core.xml", "docProps/app.xml")
_PEOPLE = ("{*}creator", "{*}lastModifiedBy", "{*}Manager", "{*}Company")


@dataclass(frozen=True)
class _NewCell:
    sheet: str
    row: int  # from 1
    column: int
    words: str
    is_highlighted: bool = False


def fill_workbook(
    package: bytes, replacements: Sequence[Replacement], lists: Sequence[ListRows] = ()
) -> bytes:
    """Return the file with the replacements and the rows of its lists, and without its authors.

    Offsets are in its text as `read_workbook` gives it. Raises NotFillable, UnreadableDocument.
    """
    lines = workbook_lines(package)
    starts = starts_of([line.text for line in lines])
    by_line = defaultdict(list)
    for one in replacements:
        by_line[bisect_right(starts, one.start) - 1].append(one)
    runs = [(_spare_rows(lines, bisect_right(starts, one.start) - 1), one) for one in lists]
    insertions = [
        RowInsertion(run[0].sheet, run[0].row + 1, run[-1].row + 1, len(one.rows) - len(run))
        for run, one in runs
        if len(one.rows) > len(run)
    ]

    def moved(line: SheetLine) -> int:
        above = (one for one in insertions if one.sheet == line.sheet and one.last <= line.row)
        return line.row + 1 + sum(one.count for one in above)

    cells = [
        cell
        for index, own in by_line.items()
        for cell in _replaced_cells(lines[index], moved(lines[index]), starts[index], own)
    ]
    for run, listed in runs:
        cells += _listed_cells(run, [*map(moved, run)], listed)
    try:
        with edit_workbook(package) as workbook:
            for insertion in sorted(insertions, key=lambda one: -one.last):
                insert_rows(workbook, insertion)
            _write(workbook, cells)
            return workbook.pack()
    except UnreadableFile as error:
        raise NotFillable from error


def _spare_rows(lines: Sequence[SheetLine], first: int) -> list[SheetLine]:
    """Return the run of rows that wait for a record, which begins with that line."""
    run = [lines[first]]
    for line in lines[first + 1 :]:
        is_of_table = (line.sheet, line.columns) == (run[0].sheet, run[0].columns)
        if not (is_of_table and is_spare_row(line.cells)):
            break
        run.append(line)
    return run


def _replaced_cells(
    line: SheetLine, row: int, start: int, replacements: Sequence[Replacement]
) -> Iterator[_NewCell]:
    text, marked = line.text, set()
    for one in sorted(replacements, key=lambda one: -one.start):
        first, end = one.start - start, one.end - start
        if one.is_highlighted:
            marked.add(line.text.count("\t", 0, first))
        # Words that are deleted across cells leave those cells where they are.
        tabs = "\t" * (text.count("\t", first, end) - one.text.count("\t"))
        text = text[:first] + one.text + tabs + text[end:]
    cells = text.split("\t")
    if any(map(str.strip, cells[len(line.cells) :])):
        raise NotFillable
    for at, (old, new) in enumerate(zip(line.cells, cells, strict=False)):
        if new != old and (new.strip() or old != BLANK):
            if at in line.joins:
                raise NotFillable
            yield _NewCell(line.sheet, row, line.columns[at], new, at in marked)


def _listed_cells(
    run: Sequence[SheetLine], numbers: Sequence[int], listed: ListRows
) -> Iterator[_NewCell]:
    for index, cells in enumerate(listed.rows):
        own = min(index, len(run) - 1)
        line, row = run[own], numbers[own] + index - own
        for at, (column, words) in enumerate(zip(line.columns, cells, strict=False)):
            old = line.cells[at] if line.cells[at] != BLANK else ""
            # A new row is a copy of another, whose own number it must not keep.
            is_due = words != old or (old and index >= len(run) - 1)
            if is_due and at not in line.joins:
                yield _NewCell(line.sheet, row, column, words, listed.is_highlighted(index, at))


def _write(workbook: EditedWorkbook, cells: Sequence[_NewCell]) -> None:
    """A cell that has a formula keeps it."""
    percent_styles = _styles_with_percent_sign(workbook)
    for sheet in workbook.sheet_parts:
        data = sheet_data(workbook.sheet(sheet))
        formulas = {next(one.iterancestors()).get("r") for one in data.iter("{*}f")}
        percents = {one.get("r") for one in data.iter("{*}c") if one.get("s") in percent_styles}
        own = {cell_name(one.row, one.column): one for one in cells if one.sheet == sheet}
        values = {
            place: _value_of(one.words, is_percent=place in percents)
            for place, one in own.items()
            if place not in formulas
        }
        set_cells(workbook, sheet, values, {at for at, one in own.items() if one.is_highlighted})
    for name in (one for one in _PROPERTIES if one in workbook.package.names):
        for person in workbook.part(name).iter(*_PEOPLE):
            person.text = None


def _styles_with_percent_sign(workbook: EditedWorkbook) -> set[str]:
    """Return the styles that show a %, be it of a fraction or only appended."""
    found = {*map(str, workbook.package.display_styles.percentages)}
    if STYLES not in workbook.package.names:
        return found
    styles = workbook.package.tree(STYLES)
    formats = styles.iterfind("{*}numFmts/{*}numFmt")
    signed = {one.get("numFmtId") for one in formats if "%" in one.get("formatCode", "")}
    used = enumerate(styles.iterfind("{*}cellXfs/{*}xf"))
    return found | {str(number) for number, one in used if one.get("numFmtId") in signed}


def _value_of(words: str, *, is_percent: bool) -> Number | str | None:
    """Return a plain number as one, so that the form's sums take it, and all else as text."""
    if is_percent and (rate := re.fullmatch(r"(-?[0-9]{1,6}(?:\.[0-9]{1,6})?)%?", words.strip())):
        return Percentage(rate[1])
    number = _NUMBER.fullmatch(words.strip())
    if number and not number[2]:
        return Decimal(number[1])
    return words if words.strip() else None
