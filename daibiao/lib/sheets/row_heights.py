"""Let the rows of an .xlsx file grow, so that the texts written into them are printed whole.

A spreadsheet fits neither a row whose height was set nor one with a merged cell.
"""

from collections.abc import Mapping
from copy import deepcopy
from math import ceil
from unicodedata import east_asian_width

from lxml import etree

from daibiao.lib.sheets.references import references_in
from daibiao.lib.sheets.sheet_xml import (
    STYLES,
    EditedWorkbook,
    Element,
    column_number,
    row_number,
    sheet_data,
    tag_like,
)

USUAL_COLUMN_WIDTH = 9.0  # digits, of a column that nobody has resized
USUAL_FONT_POINTS = 11.0
USUAL_ROW_POINTS = 15.0
MAX_ROW_POINTS = 409.0  # Excel's limit
LINE_SPACING = 1.35


def column_width(sheet: Element, column: int) -> float:
    """Return the width of a column, counted from 0, in digits of the usual font."""
    for columns in sheet.iterfind("{*}cols/{*}col"):
        if _number(columns.get("min")) <= column + 1 <= _number(columns.get("max")):
            return _number(columns.get("width")) or USUAL_COLUMN_WIDTH
    return USUAL_COLUMN_WIDTH


def grow_rows(workbook: EditedWorkbook, name: str, texts: Mapping[str, str]) -> None:
    """Wrap each of the `texts`, by its place, that is wider than its cell, and make room for it."""
    if STYLES not in workbook.package.names:
        return
    sheet, styles = workbook.sheet(name), _CellStyles(workbook.part(STYLES))
    rows = {row_number(row): row for row in sheet_data(sheet).iterfind("{*}row")}
    areas = (next(references_in(one.get("ref", ""))) for one in sheet.iter("{*}mergeCell"))
    ends = {str(area.corners[0]): area.corners[-1] for area in areas}
    widths: dict[int, float] = {}
    for cell in (one for one in sheet_data(sheet).iter("{*}c") if one.get("r") in texts):
        place, top, left = str(cell.get("r")), row_number(cell), column_number(cell)
        bottom, right = (end.row, end.column or 0) if (end := ends.get(place)) else (top, left)
        widths |= {at: column_width(sheet, at) for at in range(left, right + 1) if at not in widths}
        width = sum(widths[at] for at in range(left, right + 1))
        points = styles.font_points(cell)
        lines = ceil(_width_of(texts[place]) * points / USUAL_FONT_POINTS / width)
        if lines > 1 and styles.wrap(cell):
            others = sum(_height_of(rows.get(at)) for at in range(top + 1, bottom + 1))
            needed = min(MAX_ROW_POINTS, lines * points * LINE_SPACING - others)
            if needed > _height_of(rows[top]):
                rows[top].attrib.update({"ht": f"{needed:.1f}", "customHeight": "1"})


class _CellStyles:
    def __init__(self, styles: Element) -> None:
        self._formats = styles.find("{*}cellXfs")
        self._fonts = styles.findall("{*}fonts/{*}font")
        self._wrapped: dict[int, str] = {}

    def _format_of(self, cell: Element) -> Element | None:
        index = int(cell.get("s") or 0)
        return (
            None if self._formats is None or index >= len(self._formats) else self._formats[index]
        )

    def font_points(self, cell: Element) -> float:
        own = self._format_of(cell)
        index = 0 if own is None else int(own.get("fontId") or 0)
        sizes = (size for font in self._fonts[index : index + 1] for size in font.iter("{*}sz"))
        return next((_number(size.get("val")) for size in sizes), 0) or USUAL_FONT_POINTS

    def wrap(self, cell: Element) -> bool:
        """Give the cell a style that wraps. Return False for one that shrinks its text instead."""
        own = self._format_of(cell)
        if self._formats is None or own is None:
            return False
        alignment = own.find("{*}alignment")
        settings = {} if alignment is None else dict(alignment.items())
        if settings.get("wrapText") in {"1", "true"}:
            return True
        if settings.get("shrinkToFit") in {"1", "true"}:
            return False
        index = int(cell.get("s") or 0)
        if index not in self._wrapped:
            self._formats.append(_wrapping(own))
            self._formats.set("count", str(len(self._formats)))
            self._wrapped[index] = str(len(self._formats) - 1)
        cell.set("s", self._wrapped[index])
        return True


def _wrapping(cell_format: Element) -> Element:
    copy = deepcopy(cell_format)
    alignment = copy.find("{*}alignment")
    if alignment is None:
        alignment = etree.Element(tag_like(copy, "alignment"))
        copy.insert(0, alignment)
    alignment.set("wrapText", "1")
    copy.set("applyAlignment", "1")
    return copy


def _width_of(text: str) -> int:
    return sum(1 + (east_asian_width(sign) in "WFA") for sign in text)


def _height_of(row: Element | None) -> float:
    return (0 if row is None else _number(row.get("ht"))) or USUAL_ROW_POINTS


def _number(words: str | None) -> float:
    return float(words) if words and words.replace(".", "", 1).isdecimal() else 0
