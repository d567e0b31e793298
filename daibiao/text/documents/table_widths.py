"""Read how wide the columns of a file's tables are, so that a page can show them alike."""

from collections.abc import Iterator, Sequence
from itertools import groupby

from daibiao.lib.sheets.row_heights import column_width
from daibiao.lib.sheets.sheet_xml import edit_workbook
from daibiao.text.documents.ooxml import attribute
from daibiao.text.documents.reader_docx import parts_named
from daibiao.text.documents.reader_xlsx import is_workbook, workbook_lines


def table_widths(package: bytes) -> list[list[float]]:
    """Return each table's columns in per cent of its width. Raises UnreadableDocument."""
    tables = _sheet_tables(package) if is_workbook(package) else _word_tables(package)
    return [_percentages(widths) for widths in tables if widths[1:] and min(widths) > 0]


def _word_tables(package: bytes) -> Iterator[list[float]]:
    for document in parts_named(package, r"word/document\d*\.xml").values():
        for grid in document.iter("{*}tblGrid"):
            yield [_number(attribute(column, "w")) for column in grid.iterfind("{*}gridCol")]


def _sheet_tables(package: bytes) -> Iterator[list[float]]:
    tables = groupby(workbook_lines(package), key=lambda line: (line.sheet, line.columns))
    with edit_workbook(package) as workbook:
        for (sheet, columns), _ in tables:
            yield [column_width(workbook.sheet(sheet), column) for column in columns]


def _number(words: str | None) -> float:
    return float(words) if words and words.replace(".", "", 1).isdecimal() else 0


def _percentages(widths: Sequence[float]) -> list[float]:
    return [round(100 * width / sum(widths), 1) for width in widths]
