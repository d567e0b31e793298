"""Open the XML of an .xlsx file for editing, and pack it again."""

import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cached_property
from io import BytesIO
from string import digits

from lxml import etree

from daibiao.lib.cell_names import cell_name
from daibiao.lib.sheets.engine import DAMAGED
from daibiao.lib.sheets.formulas import column_of
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.lib.sheets.references import copied_formula
from daibiao.lib.sheets.xlsx_package import XlsxPackage
from daibiao.lib.sheets.zipped import CORRUPTION_ERRORS

Element = etree._Element  # noqa: SLF001 - lxml has no public name for it
WORKBOOK = "xl/workbook.xml"
STYLES = "xl/styles.xml"
_CHAIN = "xl/calcChain.xml"
_LISTS_OF_PARTS = ("[Content_Types].xml", "xl/_rels/workbook.xml.rels")


class EditedWorkbook:
    """A workbook whose parts are parsed on demand. Those never parsed are packed byte for byte."""

    def __init__(self, archive: zipfile.ZipFile) -> None:
        self.package = XlsxPackage(archive)
        self._trees: dict[str, Element] = {}

    @cached_property
    def sheet_parts(self) -> dict[str, str]:
        """The part of each sheet, by the sheet's name."""
        return dict(self.package.sheet_parts())

    def part(self, name: str) -> Element:
        if name not in self._trees:
            self._trees[name] = self.package.tree(name)
        return self._trees[name]

    def sheet(self, name: str) -> Element:
        """Return a sheet in which each row and cell has its address, and each formula its text."""
        is_new = self.sheet_parts[name] not in self._trees
        root = self.part(self.sheet_parts[name])
        if is_new:
            spell_out(sheet_data(root))
        return root

    def pack(self) -> bytes:
        """Return the file, marked so that every formula is worked out again when it is opened."""
        _force_recalculation(self.part(WORKBOOK))
        # The calculation chain may list formulas that were replaced or moved.
        for listing in (self.part(name) for name in _LISTS_OF_PARTS if name in self.package.names):
            for child in [*listing]:
                if "calcChain" in f"{child.get('PartName')}{child.get('Target')}":
                    listing.remove(child)
        buffer, archive = BytesIO(), self.package.archive
        with zipfile.ZipFile(buffer, "w") as output:
            for name in (one for one in dict.fromkeys(archive.namelist()) if one != _CHAIN):
                content = (
                    etree.tostring(self._trees[name], encoding="UTF-8", standalone=True)
                    if name in self._trees
                    else archive.read(name)
                )
                output.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
        return buffer.getvalue()


@contextmanager
def edit_workbook(data: bytes) -> Iterator[EditedWorkbook]:
    """Open a file. Raises UnreadableFile for any damage that the block comes upon."""
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            yield EditedWorkbook(archive)
    except UnreadableFile:
        raise
    except CORRUPTION_ERRORS as error:
        raise UnreadableFile(DAMAGED) from error


def sheet_data(sheet: Element) -> Element:
    data = sheet.find("{*}sheetData")
    if data is None:
        raise ValueError("a sheet without cells")
    return data


def tag_like(near: Element, name: str) -> str:
    return f"{{{etree.QName(near).namespace}}}{name}"


def row_number(element: Element) -> int:
    """Return the number of a row, or of a cell's row, from 1."""
    address = str(element.get("r"))
    return int(address[len(address.rstrip(digits)) :])


def column_number(cell: Element) -> int:
    return column_of(str(cell.get("r")).rstrip(digits))


def spell_out(data: Element) -> None:
    """A writer may leave addresses out, and store a formula once for many cells."""
    shared: dict[str, tuple[str, int, int]] = {}
    number = 0
    for row in data.iterfind("{*}row"):
        number, previous = int(row.get("r") or number + 1), None
        row.set("r", str(number))
        for cell in row.iterfind("{*}c"):
            if cell.get("r") is None:
                column = 0 if previous is None else column_number(previous) + 1
                cell.set("r", cell_name(number, column))
            previous = cell
    for formula in data.iterfind("{*}row/{*}c/{*}f[@t='shared']"):
        cell = next(formula.iterancestors())
        key, number, column = str(formula.get("si")), row_number(cell), column_number(cell)
        text, top, left = shared.setdefault(key, (formula.text or "", number, column))
        formula.text = copied_formula(text, number - top, column - left)
        formula.attrib.clear()


def _force_recalculation(root: Element) -> None:
    properties = root.find("{*}calcPr")
    if properties is None:
        properties = etree.Element(tag_like(root, "calcPr"))
        before = ("definedNames", "externalReferences", "functionGroups", "sheets")
        found = [one for name in before if (one := root.find(f"{{*}}{name}")) is not None]
        found[0].addnext(properties)
    properties.set("fullCalcOnLoad", "1")
