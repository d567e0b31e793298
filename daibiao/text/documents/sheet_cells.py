"""Store words in a workbook's cells as numbers, dates or text, and read them back."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from daibiao.lib.cell_names import cell_name
from daibiao.lib.date_text import format_day
from daibiao.lib.dates import read_text
from daibiao.lib.sheets import Sheet, read_bytes
from daibiao.lib.sheets.cell_writer import Percentage, Value, set_cells
from daibiao.lib.sheets.formats import displayed_text, shows_day
from daibiao.lib.sheets.references import references_in
from daibiao.lib.sheets.row_heights import grow_rows
from daibiao.lib.sheets.sheet_xml import STYLES, EditedWorkbook, sheet_data
from daibiao.text.documents.file_changes import ReadsOtherwise
from daibiao.text.documents.read_back import bare_words
from daibiao.text.documents.reader_xlsx import plain_text

MAX_CELL_CHARS = 32_767  # Excel asks to repair a file that has more
# 007, a telephone and 1968.10 would lose digits as numbers.
_NUMBER = re.compile(r"-?(?:0|[1-9][0-9]{0,8})(?:\.[0-9]{0,5}[1-9])?")
_RATE = re.compile(r"(-?[0-9]{1,6}(?:\.[0-9]{1,6})?)%?")
_PROPERTIES = ("docProps/core.xml", "docProps/app.xml")
_PEOPLE = ("{*}creator", "{*}lastModifiedBy", "{*}Manager", "{*}Company")
Address = tuple[str, str]  # a sheet, and a place such as B4


@dataclass(frozen=True)
class SheetCell:
    """The `words` that a cell is to show. One that is not `is_changed` has them already.

    Only a table's cell `may_wrap`; a title or a note runs on over its empty neighbours.
    """

    sheet: str
    row: int  # from 1
    column: int
    words: str
    is_changed: bool = True
    is_highlighted: bool = False
    may_wrap: bool = False

    @property
    def address(self) -> Address:
        return self.sheet, cell_name(self.row, self.column)


def write_cells(workbook: EditedWorkbook, cells: Sequence[SheetCell]) -> set[Address]:
    """Write the cells and drop the file's authors. Return the cells that keep their formulas."""
    formats, kept = _number_formats(workbook), set[Address]()
    percent_styles = {style for style, (_, code) in formats.items() if "%" in code}
    percent_styles |= {*map(str, workbook.package.display_styles.percentages)}
    day_styles = {style for style, (number, code) in formats.items() if shows_day(number, code)}
    for sheet in workbook.sheet_parts:
        data = sheet_data(workbook.sheet(sheet))
        formulas = {str(next(one.iterancestors()).get("r")) for one in data.iter("{*}f")}
        styles = {one.get("r"): one.get("s") for one in data.iter("{*}c")}
        own = {one.address[1]: one for one in cells if one.sheet == sheet}
        values = {
            place: _typed_value(
                one.words,
                is_percent=styles.get(place) in percent_styles,
                is_day=styles.get(place) in day_styles,
            )
            for place, one in own.items()
            if place not in formulas
        }
        set_cells(workbook, sheet, values, {at for at, one in own.items() if one.is_highlighted})
        texts = {at: one for at, one in values.items() if isinstance(one, str) and own[at].may_wrap}
        grow_rows(workbook, sheet, texts)
        _rename_table_columns(workbook, sheet, values)
        kept |= {(sheet, place) for place in formulas}
    for name in (one for one in _PROPERTIES if one in workbook.package.names):
        for person in workbook.part(name).iter(*_PEOPLE):
            person.text = None
    return kept


def _number_formats(workbook: EditedWorkbook) -> dict[str, tuple[int, str]]:
    """Return the id and the custom code of each style's number format, by the style's index."""
    if STYLES not in workbook.package.names:
        return {}
    styles = workbook.package.tree(STYLES)
    custom = styles.iterfind("{*}numFmts/{*}numFmt")
    codes = {one.get("numFmtId"): one.get("formatCode", "") for one in custom}
    used = enumerate(one.get("numFmtId") or "0" for one in styles.iterfind("{*}cellXfs/{*}xf"))
    return {str(style): (int(number), codes.get(number, "")) for style, number in used}


def _typed_value(words: str, *, is_percent: bool, is_day: bool) -> Value:
    """Return a number, or a day in a date's cell, for the form's formulas to take; else text."""
    bare = words.strip()
    if is_percent and (rate := _RATE.fullmatch(bare)):
        return Percentage(rate[1])
    if is_day:  # here a number would be shown as some day in 1900
        return _whole_day(bare) or (words if bare else None)
    if _NUMBER.fullmatch(bare):
        return Decimal(bare)
    return words if bare else None


def _whole_day(words: str) -> date | None:
    """Return the day of 2026年3月4日; None for 6月中旬, which would gain a day that nobody gave."""
    written = read_text(words)
    if len(written.days) != 1 or written.rest or written.impossible:
        return None
    year, month, day = written.days[0][:3]
    return date(year, month, day) if year and month and day else None


def _rename_table_columns(workbook: EditedWorkbook, sheet: str, values: dict[str, Value]) -> None:
    """An Excel table repeats its headings in a part of its own, and the two must agree."""
    for part in workbook.package.relations(workbook.sheet_parts[sheet]).values():
        if part in workbook.package.names and part.startswith("xl/tables/"):
            table = workbook.part(part)
            corner = next(references_in(table.get("ref", ""))).corners[0]
            columns = table.iter("{*}tableColumn") if table.get("headerRowCount") != "0" else ()
            for index, column in enumerate(columns, corner.column or 0):
                if heading := values.get(cell_name(corner.row, index)):
                    column.set("name", str(heading))


def require_shown(package: bytes, cells: Sequence[SheetCell]) -> None:
    """Raise ReadsOtherwise unless each of the cells can be seen in the file with its words."""
    for sheet in read_bytes(package).sheets:
        own = [cell for cell in cells if cell.sheet == sheet.name]
        covered = {*_covered_spots(sheet)} if own else set()
        for cell in own:
            spot = cell.row - 1, cell.column
            is_unseen = spot in covered or spot[0] in sheet.hidden_rows
            spellings = [""] if is_unseen else _spellings(sheet, spot)
            is_shown = any(_is_same(cell.words, spelling) for spelling in spellings)
            if not is_shown or len(cell.words) > MAX_CELL_CHARS:
                raise ReadsOtherwise(f"工作表“{sheet.name}”的{cell.address[1]}格")


def _covered_spots(sheet: Sheet) -> Iterator[tuple[int, int]]:
    width = max(map(len, sheet.rows), default=0)
    for top, left, bottom, right in sheet.merged:
        for row in range(top, min(bottom + 1, len(sheet.rows))):
            yield from ((row, at) for at in range(left + (row == top), min(right + 1, width)))


def _spellings(sheet: Sheet, spot: tuple[int, int]) -> Iterator[str]:
    """Yield the cell's value as it is stored, and as its format shows it."""
    row, column = spot
    cells = sheet.rows[row] if row < len(sheet.rows) else ()
    value = cells[column] if column < len(cells) else ""
    yield plain_text(value)
    if value != "":
        yield displayed_text(sheet, spot) or plain_text(value)
    if spot in sheet.percentages:
        yield f"{value * 100:.10g}"


def _is_same(words: str, shown: str) -> bool:
    """A format may round a number, or add a unit to it, and a day may be typed in another way."""
    if words == shown or bare_words(words) == bare_words(shown):
        return True
    written, read = _RATE.fullmatch(words.strip()), _RATE.match(shown)
    if written and read:
        places = len(read[1].partition(".")[2])
        return abs(Decimal(written[1]) - Decimal(read[1])) <= Decimal("0.5").scaleb(-places)
    day = _whole_day(words.strip())
    return day is not None and format_day(day) == shown
