"""Write numbers, dates and texts into cells of an existing .xlsx file.

Only cell values are edited in the XML, so styles, pictures, print settings and protection survive.
"""

import re
from bisect import bisect_left
from collections.abc import Collection, Mapping
from copy import deepcopy
from datetime import date
from decimal import Decimal
from typing import Any

from lxml import etree

from daibiao.lib.sheets.formulas import column_of, evaluate_formula
from daibiao.lib.sheets.references import CellReference, references_in
from daibiao.lib.sheets.sheet_xml import (
    STYLES,
    WORKBOOK,
    EditedWorkbook,
    Element,
    column_number,
    edit_workbook,
    row_number,
    sheet_data,
    tag_like,
)

Number = int | Decimal
Value = Number | date | str | None
Cells = Mapping[str, Value]  # by place: B4; None empties the cell
_PLACE = re.compile(r"([A-Z]{1,3})([1-9]\d{0,6})")
_NOT_IN_XML = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff\ufffe\uffff]")
_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
_YELLOW = "FFFFFF00"
_UNSOLVED, _TEXT = object(), object()
MAX_FORMULA_DEPTH = 5
MAX_SOLVED_FORMULAS = 3000  # of a sheet; a larger one is left to the program that opens it


class Percentage(Decimal):
    """A rate in per cent. A cell that is displayed in per cent gets it as a fraction."""


def fill_cells(data: bytes, sheets: Mapping[str, Cells]) -> bytes:
    """Return the workbook with these cells set, by sheet name. Raises UnreadableFile."""
    with edit_workbook(data) as workbook:
        for name in workbook.sheet_parts:
            set_cells(workbook, name, sheets.get(name, {}))
        return workbook.pack()


def set_cells(
    workbook: EditedWorkbook, sheet: str, cells: Cells, highlighted: Collection[str] = ()
) -> None:
    """Set cells of one sheet, those `highlighted` on yellow, and renew its formulas' results."""
    data = sheet_data(workbook.sheet(sheet))
    index, yellow = _CellIndex(data), dict[str, str]()
    for place, value in cells.items():
        cell = index.cell_at(place)
        stored = _day_number(value, workbook) if isinstance(value, date) else value
        _set_value(cell, stored, workbook.package.display_styles.percentages)
        if place in highlighted and STYLES in workbook.package.names:
            style = cell.get("s") or "0"
            if style not in yellow:
                yellow[style] = _add_yellow_style(workbook.part(STYLES), int(style))
            cell.set("s", yellow[style])
    _renew_results(data)


def _day_number(day: date, workbook: EditedWorkbook) -> int:
    """Return the day as the workbook counts it; files from a Mac may begin in 1904."""
    settings = workbook.part(WORKBOOK).find("{*}workbookPr")
    is_from_1904 = settings is not None and settings.get("date1904") in {"1", "true"}
    return (day - (date(1904, 1, 1) if is_from_1904 else date(1899, 12, 30))).days


class _CellIndex:
    """Finds a cell by its place, and inserts a missing row or cell in order."""

    def __init__(self, data: Element) -> None:
        self._data = data
        self._rows = {row_number(row): row for row in data.iterfind("{*}row")}
        self._numbers = sorted(self._rows)
        self._cells = {str(cell.get("r")): cell for cell in data.iterfind("{*}row/{*}c")}

    def cell_at(self, place: str) -> Element:
        if place in self._cells:
            return self._cells[place]
        match = _PLACE.fullmatch(place)
        if match is None:
            raise ValueError(place)
        row, column = self._row(int(match[2])), column_of(match[1])
        cell = self._cells[place] = etree.Element(tag_like(row, "c"), r=place)
        # Cells mostly come from left to right, so the search from the end stops at once.
        backwards = row.iterchildren("{*}c", reversed=True)
        left = next((one for one in backwards if column_number(one) < column), None)
        if left is None:
            row.insert(0, cell)
        else:
            left.addnext(cell)
        return cell

    def _row(self, number: int) -> Element:
        if number not in self._rows:
            at = bisect_left(self._numbers, number)
            self._rows[number] = etree.Element(tag_like(self._data, "row"), r=str(number))
            self._numbers.insert(at, number)
            self._data.insert(at, self._rows[number])
        self._rows[number].attrib.pop("spans", "")
        return self._rows[number]


def _set_value(cell: Element, value: Number | str | None, percent_styles: Collection[int]) -> None:
    """A text is stored as one whatever it begins with, so that none becomes a formula."""
    namespace = str(cell.tag).removesuffix("c")
    cell.attrib.pop("t", "")
    cell[:] = []
    if isinstance(value, Percentage) and int(cell.get("s") or 0) in percent_styles:
        value = value.scaleb(-2)
    if isinstance(value, str):
        cell.set("t", "inlineStr")
        text = etree.SubElement(etree.SubElement(cell, f"{namespace}is"), f"{namespace}t")
        text.text = _NOT_IN_XML.sub("", value)
        if value != value.strip():
            text.set(_SPACE, "preserve")
    elif value is not None:
        etree.SubElement(cell, f"{namespace}v").text = format(Decimal(value), "f")


def _add_yellow_style(styles: Element, like: int) -> str:
    """Add a copy of a cell style with a yellow ground, and return its index."""
    fills, formats = styles.find("{*}fills"), styles.find("{*}cellXfs")
    if fills is None or formats is None or like >= len(formats):
        return str(like)
    fill = etree.SubElement(fills, tag_like(styles, "fill"))
    pattern = etree.SubElement(fill, tag_like(styles, "patternFill"), patternType="solid")
    etree.SubElement(pattern, tag_like(styles, "fgColor"), rgb=_YELLOW)
    formats.append(deepcopy(formats[like]))
    formats[-1].attrib.update({"fillId": str(len(fills) - 1), "applyFill": "1"})
    for listing in (fills, formats):
        listing.set("count", str(len(listing)))
    return str(len(formats) - 1)


def _renew_results(data: Element) -> None:
    """Store the result of each sum and plain calculation, for previews; remove any other."""
    waiting = {next(one.iterancestors()): one.text or "" for one in data.iter("{*}f")}
    for cell in waiting:
        cell.attrib.pop("t", "")
        cell[:] = [child for child in cell if etree.QName(child).localname not in {"v", "is"}]
    if not 0 < len(waiting) <= MAX_SOLVED_FORMULAS:
        return
    rows = _numbers_of(data, waiting)
    for _ in range(MAX_FORMULA_DEPTH):
        for cell, formula in [*waiting.items()]:
            if all(_is_known(found, rows) for found in references_in(formula)):
                del waiting[cell]
                number = row_number(cell) - 1
                if (result := evaluate_formula(formula, rows, number)) is not None:
                    rows[number][column_number(cell)] = result
                    etree.SubElement(cell, tag_like(cell, "v")).text = f"{result:.15g}"


def _numbers_of(data: Element, formulas: Collection[Element]) -> list[list[Any]]:
    """Return the sheet's rows, with a marker in place of each text and formula."""
    rows: list[list[Any]] = []
    for cell in (one for one in data.iterfind("{*}row/{*}c") if len(one)):
        number, column = row_number(cell), column_number(cell)
        rows += ([] for _ in range(number - len(rows)))
        row = rows[number - 1]
        row += [None] * (column + 1 - len(row))
        if cell in formulas:
            row[column] = _UNSOLVED
        else:
            row[column] = float(cell.findtext("{*}v") or 0) if cell.get("t", "n") == "n" else _TEXT
    return rows


def _is_known(found: CellReference, rows: list[list[Any]]) -> bool:
    """A range passes over its texts, but a single text cannot be calculated with."""
    start, end = found.corners[0], found.corners[-1]
    if found.sheet or start.column is None or end.column is None:
        return False
    values = [
        value
        for row in rows[start.row - 1 : end.row]
        for value in row[start.column : end.column + 1]
    ]
    return _UNSOLVED not in values and (len(found.corners) > 1 or _TEXT not in values)
