"""Read an Excel form as the text of a paper, and remember which cell each part came from."""

import zipfile
from collections.abc import Iterator, Sequence
from datetime import date
from io import BytesIO
from typing import Any

from daibiao.lib.date_text import format_day
from daibiao.lib.sheets import Sheet, UnreadableFile, read_bytes
from daibiao.lib.sheets.formats import displayed_text
from daibiao.lib.sheets.sheet_xml import (
    STYLES,
    WORKBOOK,
    EditedWorkbook,
    column_number,
    edit_workbook,
    row_number,
    sheet_data,
)
from daibiao.lib.sheets.zipped import CORRUPTION_ERRORS
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.parsed_document import Inset, ParsedDocument, origins_of
from daibiao.text.documents.sheet_layout import SheetLine, ShownSheet, Spot, lines_of_sheet

MAX_WORKBOOK_BYTES = 5_000_000
MAX_UNPACKED_BYTES = 40_000_000
MAX_SHEETS = 30
MAX_ROWS = 2000
MAX_COLUMNS = 100
MAX_CELLS = 40_000  # of all tables together, empty ones too
_ON_ONE_LINE = str.maketrans("\n\r\u2028\u2029", "    ")


def is_workbook(data: bytes) -> bool:
    """Whether the bytes are an .xlsx file, sound or not."""
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            return WORKBOOK in archive.namelist()
    except CORRUPTION_ERRORS:
        return False


def read_workbook(data: bytes) -> ParsedDocument:
    """Return the visible sheets as one text. Raises UnreadableDocument."""
    lines, at = workbook_lines(data), 0
    insets: list[Inset] = []
    for line in lines:
        for index, cell in enumerate(line.cells):
            if index in line.joins:
                insets.append(Inset(at, None, line.joins[index]))
            at += len(cell) + 1
    with edit_workbook(data) as workbook:
        rows = [(workbook.sheet_parts[line.sheet], line.row) for line in lines]
    origins = origins_of([line.text for line in lines], rows)
    return ParsedDocument(text_of_lines(lines), insets=tuple(insets), package=data, origins=origins)


def text_of_lines(lines: Sequence[SheetLine]) -> str:
    """Return the text, in which a line break inside a cell is a space."""
    return "".join(f"{line.text.translate(_ON_ONE_LINE)}\n" for line in lines)


def workbook_lines(data: bytes) -> list[SheetLine]:
    """Return the lines of the visible sheets, in order. Raises UnreadableDocument."""
    if len(data) > MAX_WORKBOOK_BYTES:
        raise UnreadableDocument("表格超过5兆，请删去图片和用不着的工作表后再试。")
    try:
        with edit_workbook(data) as workbook:
            _refuse_large_file(workbook)
            sheets = [one for one in read_bytes(data) if not one.hidden]
            shown = [_shown(one, workbook) for one in sheets if one.name in workbook.sheet_parts]
    except UnreadableFile as error:
        raise UnreadableDocument(str(error)) from error
    lines: list[SheetLine] = []
    cells = 0
    for line in (line for sheet in shown for line in lines_of_sheet(sheet)):
        lines.append(line)
        cells += len(line.cells)
        if cells > MAX_CELLS:
            raise UnreadableDocument(f"表格超过{MAX_CELLS}格，不能填全。请拆成几个文件再试。")
    return lines


def formula_results(data: bytes, lines: Sequence[SheetLine]) -> Iterator[tuple[int, int, str]]:
    """Yield the index of its line, that of its cell, and the result of each formula that has one.

    `lines` are the workbook's own, in which such a cell is empty.
    """
    texts = {sheet.name: dict(_texts(sheet)) for sheet in read_bytes(data)}
    for number, line in enumerate(lines):
        for index, (column, words) in enumerate(zip(line.columns, line.cells, strict=True)):
            result = texts[line.sheet].get((line.row, column), "").strip()
            if result and not words and index not in line.joins:
                yield number, index, result


def _refuse_large_file(workbook: EditedWorkbook) -> None:
    if sum(part.file_size for part in workbook.package.archive.infolist()) > MAX_UNPACKED_BYTES:
        raise UnreadableFile("表格解开后太大。请删去空白的行列和用不着的工作表后再试。")
    if len(workbook.sheet_parts) > MAX_SHEETS:
        raise UnreadableFile(f"工作表超过{MAX_SHEETS}张。请删去用不着的再试。")


def _shown(sheet: Sheet, workbook: EditedWorkbook) -> ShownSheet:
    boxed, formulas, bordered = _styles_with_borders(workbook), set[Spot](), set[Spot]()
    for cell in sheet_data(workbook.sheet(sheet.name)).iterfind("{*}row/{*}c"):
        has_formula = len(cell) > 0 and cell.find("{*}f") is not None
        if has_formula or cell.get("s") in boxed:
            spot = row_number(cell) - 1, column_number(cell)
            if has_formula:
                formulas.add(spot)
            if cell.get("s") in boxed and _is_within_limits(spot):
                bordered.add(spot)
    texts = {spot: text for spot, text in _texts(sheet) if spot not in formulas}
    if not all(map(_is_within_limits, texts)):
        raise UnreadableFile(
            f"工作表“{sheet.name}”超过{MAX_ROWS}行或{MAX_COLUMNS}列，不能填全。请拆开再试。"
        )
    merged = [
        (top, left, min(bottom, MAX_ROWS - 1), min(right, MAX_COLUMNS - 1))
        for top, left, bottom, right in sheet.merged
    ]
    covered = sum(max(0, (low - top + 1) * (right - left + 1)) for top, left, low, right in merged)
    if covered > MAX_ROWS * MAX_COLUMNS:
        raise UnreadableFile(f"工作表“{sheet.name}”里合并的单元格互相重叠。请另存一份再试。")
    return ShownSheet(
        name=sheet.name,
        texts=texts,
        formulas=formulas,
        bordered=bordered,
        merged=merged,
        hidden_rows={row for row in sheet.hidden_rows if row < MAX_ROWS},
        hidden_columns=sheet.hidden_columns,
    )


def _is_within_limits(spot: Spot) -> bool:
    return spot[0] < MAX_ROWS and spot[1] < MAX_COLUMNS


def _texts(sheet: Sheet) -> Iterator[tuple[Spot, str]]:
    for row, cells in enumerate(sheet.rows):
        for column, value in enumerate(cells):
            if value != "":
                shown = displayed_text(sheet, (row, column)) or plain_text(value)
                yield (row, column), shown.replace("\t", " ")


def plain_text(value: Any) -> str:
    """Return a cell's value as it reads without a number format."""
    if isinstance(value, date):
        return format_day(value)
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)


def _styles_with_borders(workbook: EditedWorkbook) -> set[str]:
    """Return the cell styles with a line at a side; one only under a title draws no table."""
    if STYLES not in workbook.package.names:
        return set()
    styles = workbook.part(STYLES)
    boxes = {
        str(number)
        for number, border in enumerate(styles.iterfind("{*}borders/{*}border"))
        if any(side.get("style", "none") != "none" for side in border.iter("{*}left", "{*}right"))
    }
    formats = enumerate(styles.iterfind("{*}cellXfs/{*}xf"))
    return {str(number) for number, one in formats if one.get("borderId") in boxes}
