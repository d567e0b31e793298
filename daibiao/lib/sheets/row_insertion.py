"""Add rows to a list in an .xlsx file, made like its own, and move all that refers to the rest."""

import re
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, replace
from string import digits

from lxml import etree

from daibiao.lib.sheets.references import (
    CellReference,
    RangeCorner,
    copied_formula,
    references_in,
    with_references,
)
from daibiao.lib.sheets.sheet_xml import (
    WORKBOOK,
    EditedWorkbook,
    Element,
    column_number,
    row_number,
    sheet_data,
    tag_like,
)

# A rule on the list's last row goes on into the new ones; a merged cell or a link does not.
_RULES = (("conditionalFormatting", "sqref"), ("dataValidation", "sqref"), ("dimension", "ref"))
_RANGES = (("autoFilter", "ref"), ("table", "ref"), ("protectedRange", "sqref"))
_PLACES = (("hyperlink", "ref"), ("comment", "ref"), ("threadedComment", "ref"))
_EXTENSION = "{http://schemas.microsoft.com/office/excel/2006/main}"  # of the rules in extLst
_RULE_FORMULAS = ("{*}formula", "{*}formula1", "{*}formula2", f"{_EXTENSION}f")
_CHART = re.compile(r"xl/charts/chart\d*\.xml")
_MIN_BANDS_WITH_A_MIDDLE = 3
_PLAIN_SUM = re.compile(r"(?:SUM\()?[$A-Z0-9:+, ]+\)?")


@dataclass(frozen=True)
class RowInsertion:
    """`count` rows are added to the list in the rows `first` to `last` of a sheet, from 1.

    One record takes `height` rows. Rows that are not `is_of_list` are empty, and nothing grows.
    """

    sheet: str
    first: int
    last: int
    count: int
    height: int = 1
    is_of_list: bool = True

    @property
    def last_band(self) -> range:
        """The rows of the last record, which stay the last."""
        return range(self.last - self.height + 1, self.last + 1)

    @property
    def model_band(self) -> range:
        """The last row may have the table's thick border, and the first a formula of its own."""
        has_middle = self.last - self.first + 1 >= _MIN_BANDS_WITH_A_MIDDLE * self.height
        top = self.last_band.start - has_middle * self.height
        return range(top, top + self.height)

    @property
    def copy_distances(self) -> range:
        """How far below the model each of its copies stands."""
        first = self.last_band.start - self.model_band.start
        return range(first, first + self.count, self.height)

    def moved_row(self, number: int) -> int:
        return number + self.count if number > self.last else number

    def moved(self, found: CellReference, *, grows: bool = True) -> tuple[RangeCorner, ...]:
        """Return the corners afterwards. A range that ends in the last row `grows` with it."""
        start, *ends = found.corners
        corners = [replace(start, row=self.moved_row(start.row))]
        for end in ends:
            is_at_end = self.is_of_list and end.row in self.last_band
            is_grown = is_at_end and (grows or end.is_row_fixed)
            row = end.row + self.count if is_grown else self.moved_row(end.row)
            corners.append(replace(end, row=row))
        return tuple(corners)

    def in_formula(self, formula: str, own_sheet: str, *, grows: bool = True) -> str:
        def move(found: CellReference) -> tuple[RangeCorner, ...]:
            is_ours = (found.sheet or own_sheet) == self.sheet
            return self.moved(found, grows=grows) if is_ours else found.corners

        return with_references(formula, move)


def insert_rows(workbook: EditedWorkbook, insertion: RowInsertion) -> None:
    """Add the rows. Sums, merged cells, rules, pictures, charts and the print area follow."""
    for name in workbook.sheet_parts:
        _move_formulas(workbook.sheet(name), name, insertion)
    for area in workbook.part(WORKBOOK).iter("{*}definedName"):
        area.text = insertion.in_formula(area.text or "", "")
    sheet = workbook.sheet(insertion.sheet)
    _copy_rows(sheet_data(sheet), insertion)
    _move_merged_cells(sheet, insertion)
    _move_ranges(sheet, insertion)
    _move_pictures(sheet, insertion)
    for page_break in sheet.iterfind("{*}rowBreaks/{*}brk"):
        page_break.set("id", str(insertion.moved_row(int(page_break.get("id") or 0) + 1) - 1))
    for part in workbook.package.relations(workbook.sheet_parts[insertion.sheet]).values():
        if part in workbook.package.names and part.endswith(".xml"):
            _move_ranges(workbook.part(part), insertion)
            _move_pictures(workbook.part(part), insertion)
    for part in (name for name in workbook.package.names if _CHART.fullmatch(name)):
        _move_series(workbook.part(part), insertion)


def _move_series(chart: Element, insertion: RowInsertion) -> None:
    """A series takes in the new rows. The values that it has cached are those of the empty form."""
    for formula in chart.iter("{*}f"):
        moved = insertion.in_formula(formula.text or "", "")
        if moved != formula.text:
            formula.text = moved
            reference = next(formula.iterancestors())
            reference[:] = [formula]


def _move_formulas(sheet: Element, name: str, insertion: RowInsertion) -> None:
    for formula in sheet_data(sheet).iter("{*}f"):
        number = row_number(next(formula.iterancestors()))
        # The sum across a row of the list stays that row's.
        is_in_list = name == insertion.sheet and insertion.first <= number <= insertion.last
        formula.text = insertion.in_formula(formula.text or "", name, grows=not is_in_list)
        if area := formula.get("ref"):
            formula.set("ref", insertion.in_formula(area, name, grows=False))
    for formula in (one for one in sheet.iter(*_RULE_FORMULAS) if one.text):
        formula.text = insertion.in_formula(formula.text or "", name)


def _copy_rows(data: Element, insertion: RowInsertion) -> None:
    """The last band stays the last; the copies of the model come before it."""
    rows, copies = {row_number(row): row for row in data.iterfind("{*}row")}, []
    model = [number for number in insertion.model_band if number in rows and insertion.is_of_list]
    for distance in insertion.copy_distances:
        for number in model:
            copies.append(deepcopy(rows[number]))
            _renumber(copies[-1], number + distance, copies_formulas=True)
    first_moved = insertion.last_band.start if insertion.is_of_list else insertion.last + 1
    for number, row in rows.items():
        if number >= first_moved:
            _renumber(row, number + insertion.count, copies_formulas=number <= insertion.last)
    at = sum(number < first_moved for number in rows)
    data[at:at] = copies


def extend_totals(sheet: Element, rows: range) -> None:
    """Let each plain sum just above or below a list's `rows` cover all of them.

    People write it as =D4+D5+D6 or =SUM(D4), which no added row would ever join.
    """
    for formula in sheet_data(sheet).iter("{*}f"):
        cell, text = next(formula.iterancestors()), formula.text or ""
        if row_number(cell) in {rows.start - 1, rows.stop} and _PLAIN_SUM.fullmatch(text):
            references = [*references_in(text)]
            corners = [corner for found in references for corner in found.corners]
            column = column_number(cell)
            is_whole = [corner.row for corner in corners] == [rows[0], rows[-1]] and ":" in text
            is_own = all(corner.column == column and corner.row in rows for corner in corners)
            has_only_cells = not re.search(r"(?<![$A-Z0-9])[0-9]", text)
            if corners and is_own and has_only_cells and not is_whole:
                formula.text = (
                    f"SUM({RangeCorner(rows[0], column)}:{RangeCorner(rows[-1], column)})"
                )


def _renumber(row: Element, number: int, *, copies_formulas: bool) -> None:
    down = number - row_number(row)
    row.set("r", str(number))
    for cell in row.iterfind("{*}c"):
        cell.set("r", f"{str(cell.get('r')).rstrip(digits)}{number}")
    for formula in row.iter("{*}f") if copies_formulas else ():
        formula.text = copied_formula(formula.text or "", down)
        if area := formula.get("ref"):
            formula.set("ref", copied_formula(area, down))


def _move_merged_cells(sheet: Element, insertion: RowInsertion) -> None:
    merged = sheet.find("{*}mergeCells")
    if merged is None:
        return
    areas = [area for one in merged for area in _merged_areas(one.get("ref") or "", insertion)]
    merged[:] = [etree.Element(tag_like(sheet, "mergeCell"), ref=area) for area in areas]
    merged.set("count", str(len(areas)))


def _merged_areas(area: str, insertion: RowInsertion) -> Iterator[str]:
    """Yield what becomes of a merged area: each new row has those of its model."""
    rows = {corner.row for found in references_in(area) for corner in found.corners}
    if insertion.is_of_list and rows <= {*insertion.model_band}:
        yield from (copied_formula(area, distance) for distance in insertion.copy_distances)
    if insertion.is_of_list and rows <= {*insertion.last_band}:
        yield copied_formula(area, insertion.count)
    else:
        yield insertion.in_formula(area, insertion.sheet)


def _move_ranges(root: Element, insertion: RowInsertion) -> None:
    def rule(found: CellReference) -> tuple[RangeCorner, ...]:
        is_last_cell = [corner.row for corner in found.corners] == [insertion.last]
        return insertion.moved(replace(found, corners=found.corners * (1 + is_last_cell)))

    for kinds, move in ((_RULES, rule), (_RANGES + _PLACES, insertion.moved)):
        for name, attribute in kinds:
            for element in (one for one in root.iter(f"{{*}}{name}") if one.get(attribute)):
                element.set(attribute, with_references(str(element.get(attribute)), move))
    for cells in root.iter(f"{_EXTENSION}sqref"):
        cells.text = with_references(cells.text or "", rule)


def _move_pictures(drawing: Element, insertion: RowInsertion) -> None:
    """A picture or a button below the list moves whole; one beside it keeps its size."""
    for anchor in drawing.iter("{*}twoCellAnchor", "{*}oneCellAnchor", "{*}anchor"):
        ends = [*anchor.iterfind("{*}from/{*}row"), *anchor.iterfind("{*}to/{*}row")]
        if ends and int(ends[0].text or 0) >= insertion.last:
            for end in ends:
                end.text = str(int(end.text or 0) + insertion.count)
