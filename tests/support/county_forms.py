"""Build a county's form in Word or Excel from one sketch, and read a filled one back.

In a sketch, a line with | is a row. A cell `<` is merged with its left neighbour and `^` with the
one above. One that begins with = is a formula, which Word leaves empty. Any other line is a title
or a note.
"""

import io
from collections.abc import Iterator, Sequence
from itertools import groupby

import docx
import openpyxl
from openpyxl.styles import Alignment, Border, Font, Side
from openpyxl.utils import get_column_letter

ENDINGS = ("docx", "xlsx")
_THIN = Side(style="thin")
_BOX = Border(left=_THIN, right=_THIN, top=_THIN, bottom=_THIN)
_CENTRED = Alignment(horizontal="center", vertical="center", wrap_text=True)
Rows = list[list[str]]


def spare_rows(count: int, columns: int, *, is_numbered: bool = False) -> str:
    """Return the lines of so many empty rows."""
    firsts = (str(number) if is_numbered else "" for number in range(1, count + 1))
    return "\n".join(first + "|" * (columns - 1) for first in firsts)


def build_form(sketch: str, ending: str) -> bytes:
    lines = sketch.strip("\n").split("\n")
    file = io.BytesIO()
    (_document(lines) if ending == "docx" else _workbook(lines)).save(file)
    return file.getvalue()


def rows_in(content: bytes, ending: str) -> Rows:
    """Return the cells of every table row of a Word file, or of every row of a first sheet."""
    if ending == "docx":
        tables = docx.Document(io.BytesIO(content)).tables
        return [[cell.text for cell in row.cells] for table in tables for row in table.rows]
    sheet = openpyxl.load_workbook(io.BytesIO(content)).worksheets[0]
    boxed = (row for row in sheet.iter_rows() if row[0].border.left and row[0].border.left.style)
    return [["" if cell.value is None else str(cell.value) for cell in row] for row in boxed]


def _merges(rows: Sequence[Sequence[str]]) -> Iterator[tuple[int, int, int, int]]:
    for top, row in enumerate(rows):
        for left in (at for at, cell in enumerate(row) if cell not in {"<", "^"}):
            right, bottom = left, top
            while row[right + 1 : right + 2] == ["<"]:
                right += 1
            while rows[bottom + 1 :] and rows[bottom + 1][left] == "^":
                bottom += 1
            if (bottom, right) != (top, left):
                yield top, left, bottom, right


def _document(lines: Sequence[str]) -> docx.document.Document:
    document = docx.Document()
    for is_table, group in groupby(lines, key=lambda line: "|" in line):
        if not is_table:
            for line in group:
                document.add_paragraph(line)
            continue
        rows = [line.split("|") for line in group]
        table = document.add_table(len(rows), len(rows[0]), style="Table Grid")
        for row, texts in zip(table.rows, rows, strict=True):
            for cell, text in zip(row.cells, texts, strict=True):
                if text and text not in {"<", "^"} and not text.startswith("="):
                    cell.text = text
        for top, left, bottom, right in _merges(rows):
            table.cell(top, left).merge(table.cell(bottom, right))
    return document


def _workbook(lines: Sequence[str]) -> openpyxl.Workbook:
    workbook = openpyxl.Workbook()
    sheet, width = workbook.worksheets[0], max(line.count("|") for line in lines) + 1
    rows = [line.split("|") if "|" in line else [line, *["<"] * (width - 1)] for line in lines]
    for number, (line, row) in enumerate(zip(lines, rows, strict=True), 1):
        for column, text in enumerate(row, 1):
            cell = sheet.cell(number, column)
            if text and text not in {"<", "^"}:
                cell.value = int(text) if text.isdecimal() else text
            if "|" in line:
                cell.border, cell.alignment = _BOX, _CENTRED
    for top, left, bottom, right in _merges([row + [""] * (width - len(row)) for row in rows]):
        sheet.merge_cells(None, top + 1, left + 1, bottom + 1, right + 1)
    sheet["A1"].font, sheet["A1"].alignment = Font(size=16, bold=True), _CENTRED
    for column in range(1, width + 1):
        sheet.column_dimensions[get_column_letter(column)].width = 14
    sheet.print_area = f"A1:{get_column_letter(width)}{len(rows)}"
    return workbook
