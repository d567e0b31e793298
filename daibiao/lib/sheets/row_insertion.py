"""Add rows to a list in an .xlsx file, made like its own, and move all that refers to the rest."""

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
    row_number,
    sheet_data,
    tag_like,
)

# A rule on the list's last row goes on into the new ones; a merged cell or a link does not.
_RULES = (("conditionalFormatting", "sqref"), ("dataValidation", "sqref"), ("dimension", "ref"))
_RANGES = (("autoFilter", "ref"), ("table", "ref"), ("protectedRange", "sqref"))
_PLACES = (("hyperlink", "ref"), ("comment", "ref"), ("threadedComment", "ref"))
_RULE_FORMULAS = ("{*}formula", "{*}formula1", "{*}formula2")
_MIN_ROWS_WITH_A_MIDDLE = 3


@dataclass(frozen=True)
class RowInsertion:
    """`count` rows are added to the list in the rows `first` to `last` of a sheet, from 1."""

    sheet: str
    first: int
    last: int
    count: int

    def moved_row(self, number: int) -> int:
        return number + self.count if number > self.last else number

    def moved(self, found: CellReference, *, grows: bool = True) -> tuple[RangeCorner, ...]:
        """Return the corners afterwards. A range that ends in the last row `grows` with it."""
        start, *ends = found.corners
        corners = [replace(start, row=self.moved_row(start.row))]
        for end in ends:
            is_grown = end.row == self.last and (grows or end.is_row_fixed)
            row = end.row + self.count if is_grown else self.moved_row(end.row)
            corners.append(replace(end, row=row))
        return tuple(corners)

    def in_formula(self, formula: str, own_sheet: str, *, grows: bool = True) -> str:
        def move(found: CellReference) -> tuple[RangeCorner, ...]:
            is_ours = (found.sheet or own_sheet) == self.sheet
            return self.moved(found, grows=grows) if is_ours else found.corners

        return with_references(formula, move)


def insert_rows(workbook: EditedWorkbook, insertion: RowInsertion) -> None:
    """Add the rows. Sums, merged cells, rules, pictures and the print area follow."""
    for name in workbook.sheet_parts:
        _move_formulas(workbook.sheet(name), name, insertion)
    for area in workbook.part(WORKBOOK).iter("{*}definedName"):
        area.text = insertion.in_formula(area.text or "", "")
    sheet = workbook.sheet(insertion.sheet)
    _copy_rows(sheet_data(sheet), insertion)
    _move_merged_cells(sheet, insertion)
    _move_ranges(sheet, insertion)
    for page_break in sheet.iterfind("{*}rowBreaks/{*}brk"):
        page_break.set("id", str(insertion.moved_row(int(page_break.get("id") or 0) + 1) - 1))
    for part in workbook.package.relations(workbook.sheet_parts[insertion.sheet]).values():
        if part in workbook.package.names and part.endswith(".xml"):
            _move_ranges(workbook.part(part), insertion)
            _move_pictures(workbook.part(part), insertion)


def _move_formulas(sheet: Element, name: str, insertion: RowInsertion) -> None:
    for formula in sheet_data(sheet).iter("{*}f"):
        number = row_number(next(formula.iterancestors()))
        # The sum across a row of the list stays that row's.
        is_in_list = name == insertion.sheet and insertion.first <= number <= insertion.last
        formula.text = insertion.in_formula(formula.text or "", name, grows=not is_in_list)
        if area := formula.get("ref"):
            formula.set("ref", insertion.in_formula(area, name, grows=False))
    for formula in sheet.iter(*_RULE_FORMULAS):
        formula.text = insertion.in_formula(formula.text or "", name)


def _model_row(insertion: RowInsertion) -> int:
    """The last row may have the table's thick border, and the first a formula of its own."""
    has_middle = insertion.last - insertion.first + 1 >= _MIN_ROWS_WITH_A_MIDDLE
    return insertion.last - has_middle


def _copy_rows(data: Element, insertion: RowInsertion) -> None:
    """The last row stays the last; the copies of the model come before it."""
    rows = {row_number(row): row for row in data.iterfind("{*}row")}
    model = rows.get(_model_row(insertion))
    copies = [] if model is None else [deepcopy(model) for _ in range(insertion.count)]
    for number, copy in enumerate(copies, insertion.last):
        _renumber(copy, number, copies_formulas=True)
    for number, row in rows.items():
        if number >= insertion.last:
            _renumber(row, number + insertion.count, copies_formulas=number == insertion.last)
    at = sum(number < insertion.last for number in rows)
    data[at:at] = copies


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
    model = _model_row(insertion)
    if rows == {model}:
        new_rows = range(insertion.last, insertion.last + insertion.count)
        yield from (copied_formula(area, number - model) for number in new_rows)
    if rows == {insertion.last}:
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


def _move_pictures(drawing: Element, insertion: RowInsertion) -> None:
    """A picture below the list moves whole; one beside it keeps its size."""
    for anchor in drawing.iter("{*}twoCellAnchor", "{*}oneCellAnchor"):
        ends = [*anchor.iterfind("{*}from/{*}row"), *anchor.iterfind("{*}to/{*}row")]
        if ends and int(ends[0].text or 0) >= insertion.last:
            for end in ends:
                end.text = str(int(end.text or 0) + insertion.count)
