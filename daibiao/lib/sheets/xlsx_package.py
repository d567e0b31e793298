"""Read what calamine omits from .xlsx: hidden rows, strike-through, comments, merges, formulas.

The big parts are searched in pieces, so that a sheet of 200,000 rows costs little memory.
"""

import posixpath
import re
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass, field

from lxml import etree

from daibiao.lib.sheets.formats import DisplayStyles, find_error_cells
from daibiao.lib.sheets.formulas import column_of
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.lib.sheets.symbols import as_drawn

_ROW = re.compile(rb'<(?:x:)?row\b[^>]*?\br="(\d+)"[^>]*>')
# Row numbers, and columns beyond ZZ. The literal prefix keeps the search fast.
_PLACE = re.compile(rb' r="(\d+(?=")|[A-Z]{3}(?=\d))')
_HIDDEN = re.compile(rb'\bhidden="(?:1|true)"')
_MERGE = re.compile(rb'<(?:x:)?mergeCell ref="([A-Z]+)(\d+):([A-Z]+)(\d+)"')
_COLUMN = re.compile(rb"<(?:x:)?col\b[^>]*>")
_CELL = re.compile(
    rb'<c r="([A-Z]+)(\d+)"([^>]*)>(?:<f[^>/]*>([^<]*)</f>)?(?:<v>([^<]*)</v>|<v\s*/>)?'
)
_STYLE = re.compile(rb'\bs="(\d+)"')
# a cell with a value, not only with a frame, far to the right
_FAR = re.compile(rb'<c r="([A-Z]{3})\d+"[^>/]*>')
# A cell with content: neither self-closing nor closed at once.
_FILLED = re.compile(rb"<(?:x:)?c\b([^>]*)(?<!/)>(?!</)")
_ADDRESS = re.compile(rb'\br="([A-Z]+)(\d+)"')
MAX_FAR_COLUMNS = 1000
TOO_WIDE = "表格有几千列，不像台账。请删去右边用不着的列，另存后再导入。"
CHUNK_BYTES = 4 * 1024 * 1024
OVERLAP_BYTES = 4096


@dataclass(slots=True)
class SheetScan:
    """The formatting and annotations of one sheet; rows and columns count from 0."""

    last_row: int = 0
    last_column: int = 100
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    merged: list[tuple[int, int, int, int]] = field(default_factory=list)
    comments: dict[tuple[int, int], str] = field(default_factory=dict)
    struck: set[tuple[int, int]] = field(default_factory=set)
    half_struck: dict[tuple[int, int], str] = field(default_factory=dict)
    formulas: dict[tuple[int, int], str] = field(default_factory=dict)
    errors: dict[tuple[int, int], str] = field(default_factory=dict)
    styled: dict[tuple[int, int], int] = field(default_factory=dict)


class XlsxPackage:
    """An opened .xlsx: its sheets' parts, its struck styles and struck strings."""

    def __init__(self, archive: zipfile.ZipFile) -> None:
        self.archive = archive
        self.names = set(archive.namelist())
        self.struck_styles = self._struck_styles()
        self.struck_strings = self._struck_strings()
        self.display_styles = self._read_display_styles()
        self.patterns = self.display_styles.patterns()

    def sheet_parts(self) -> Iterator[tuple[str, str]]:
        """Name and part of every sheet."""
        targets = self.relations("xl/workbook.xml")
        for sheet in self.tree("xl/workbook.xml").iter("{*}sheet"):
            part = next((targets[str(v)] for k, v in sheet.items() if str(k).endswith("}id")), "")
            if part in self.names and "worksheets" in part:
                yield str(sheet.get("name")), part

    def scan(self, part: str) -> SheetScan:
        """Return the formatting and annotations in a sheet's part, read in chunks."""
        scan = SheetScan()
        with self.archive.open(part) as stream:
            tail = b""
            while chunk := stream.read(CHUNK_BYTES):
                self._search(tail + chunk, scan)
                tail = chunk[-OVERLAP_BYTES:]
        self._add_comments(part, scan)
        scan.merged = sorted(set(scan.merged))
        return scan

    def filled_area(self, part: str) -> float:
        """Return the cells to reserve for a sheet, not counting those that only carry a format."""
        rows, columns, tail = 0, SheetScan().last_column, b""
        with self.archive.open(part) as stream:
            while chunk := stream.read(CHUNK_BYTES):
                for attributes in _FILLED.findall(tail + chunk):
                    if (address := _ADDRESS.search(attributes)) is None:
                        return float("inf")
                    rows = max(rows, int(address[2]))
                    columns = max(columns, column_of(address[1].decode()) + 1)
                tail = chunk[-OVERLAP_BYTES:]
        return rows * columns

    def _search(self, chunk: bytes, scan: SheetScan) -> None:
        places = _PLACE.findall(chunk)
        far = {place for place in places if place.isalpha()}
        rows = [place for place in places if place not in far] if far else places
        scan.last_row = max(scan.last_row, max(map(int, rows), default=0))
        if len(far) > MAX_FAR_COLUMNS and len(set(_FAR.findall(chunk))) > MAX_FAR_COLUMNS:
            raise UnreadableFile(TOO_WIDE)
        scan.last_column = max(scan.last_column, *(column_of(c.decode()) + 1 for c in far), 0)
        if b"hidden=" in chunk:
            self._search_hidden(chunk, scan)
        if b"mergeCell " in chunk:
            for match in _MERGE.finditer(chunk):
                left, top, right, bottom = (part.decode() for part in match.groups())
                spot = int(top) - 1, column_of(left), int(bottom) - 1, column_of(right)
                scan.merged.append(spot)
        if self.struck_styles or self.struck_strings or b"<f" in chunk:
            self._search_cells(chunk, scan)

        scan.errors.update(find_error_cells(chunk))
        for pattern in self.patterns:
            scan.styled.update((_spot(match), int(match[3])) for match in pattern.finditer(chunk))

    def _search_hidden(self, chunk: bytes, scan: SheetScan) -> None:
        for match in _ROW.finditer(chunk):
            if _HIDDEN.search(match[0]):
                scan.hidden_rows.add(int(match[1]) - 1)
        for match in _COLUMN.finditer(chunk):
            if _HIDDEN.search(match[0]):
                scan.hidden_columns.update(_span(match[0]))

    def _search_cells(self, chunk: bytes, scan: SheetScan) -> None:
        for match in _CELL.finditer(chunk):
            attributes, formula, value = match[3], match[4], match[5]
            if formula and not value:
                scan.formulas[_spot(match)] = formula.decode("utf-8", "replace")
            if not value and b"inlineStr" not in attributes:
                continue
            style = _STYLE.search(attributes)
            if style and int(style[1]) in self.struck_styles:
                scan.struck.add(_spot(match))
            elif (
                self.struck_strings and b't="s"' in attributes and int(value) in self.struck_strings
            ):
                remaining = self.struck_strings[int(value)]
                if remaining:
                    scan.half_struck[_spot(match)] = remaining
                else:
                    scan.struck.add(_spot(match))

    def styles(self) -> etree._Element | None:
        """Return the parsed styles.xml, or None if it is missing."""
        return self.tree("xl/styles.xml") if "xl/styles.xml" in self.names else None

    def _struck_styles(self) -> set[int]:
        tree = self.styles()
        if tree is None:
            return set()
        fonts = {i for i, font in enumerate(tree.iterfind("{*}fonts/{*}font")) if _is_struck(font)}
        styles = tree.iterfind("{*}cellXfs/{*}xf")
        return {i for i, style in enumerate(styles) if int(style.get("fontId") or 0) in fonts}

    def _read_display_styles(self) -> DisplayStyles:
        tree = self.styles()
        if tree is None:
            return DisplayStyles()
        codes = {
            int(element.get("numFmtId") or 0): str(element.get("formatCode") or "")
            for element in tree.iterfind("{*}numFmts/{*}numFmt")
        }
        numbers = (int(style.get("numFmtId") or 0) for style in tree.iterfind("{*}cellXfs/{*}xf"))
        return DisplayStyles.of(
            (i, number, codes.get(number, "")) for i, number in enumerate(numbers)
        )

    def _struck_strings(self) -> dict[int, str]:
        part = next((n for n in self.names if n.lower() == "xl/sharedstrings.xml"), "")
        if not part or b"<strike" not in self.archive.read(part):
            return {}
        remaining: dict[int, str] = {}
        for i, item in enumerate(self.tree(part).iterfind("{*}si")):
            runs = item.findall("{*}r")
            if any(_is_struck(run.find("{*}rPr")) for run in runs):
                rest = [run for run in runs if not _is_struck(run.find("{*}rPr"))]
                remaining[i] = "".join(run.findtext("{*}t") or "" for run in rest).strip()
        return remaining

    def symbol_strings(self) -> dict[str, str]:
        """Map each stored text that has runs in a symbol font to the text that is drawn."""
        part = next((n for n in self.names if n.lower() == "xl/sharedstrings.xml"), "")
        if not part or b"Wingdings" not in self.archive.read(part):
            return {}
        drawn = {}
        for item in self.tree(part).iterfind("{*}si"):
            runs = [(run.findtext("{*}t") or "", _font_of(run)) for run in item.findall("{*}r")]
            drawn["".join(text for text, _ in runs)] = "".join(as_drawn(*run) for run in runs)
        return {stored: text for stored, text in drawn.items() if stored != text}

    def _add_comments(self, part: str, scan: SheetScan) -> None:
        for target in self.relations(part).values():
            if target not in self.names or "omment" not in target or not target.endswith(".xml"):
                continue
            for note in self.tree(target).iter("{*}comment", "{*}threadedComment"):
                place = re.fullmatch(r"([A-Z]+)(\d+)", str(note.get("ref")))
                text = "".join(part.text or "" for part in note.iter("{*}t", "{*}text")).strip()
                if place and text:
                    spot = (int(place[2]) - 1, column_of(place[1]))
                    scan.comments[spot] = re.sub(r"^[^\n:：]{1,12}[:：]\s*\n", "", text)

    def relations(self, part: str) -> dict[str, str]:
        folder, name = posixpath.split(part)
        path = f"{folder}/_rels/{name}.rels"
        if path not in self.names:
            return {}
        return {
            str(relation.get("Id")): _resolve_path(folder, str(relation.get("Target")))
            for relation in self.tree(path)
        }

    def tree(self, part: str) -> etree._Element:
        parser = etree.XMLParser(resolve_entities=False, no_network=True, huge_tree=False)
        try:
            return etree.fromstring(self.archive.read(part), parser=parser)
        except etree.XMLSyntaxError as error:
            raise ValueError(part) from error


def _resolve_path(folder: str, target: str) -> str:
    return (
        target.lstrip("/") if target.startswith("/") else posixpath.normpath(f"{folder}/{target}")
    )


def _font_of(run: etree._Element) -> str:
    font = run.find("{*}rPr/{*}rFont")
    return "" if font is None else str(font.get("val", ""))


def _is_struck(properties: etree._Element | None) -> bool:
    if properties is None:
        return False
    mark = properties.find("{*}strike")
    return mark is not None and mark.get("val", "1") not in ("0", "false")


def _span(tag: bytes) -> range:
    ends = [int(number) for number in re.findall(rb'\bm(?:in|ax)="(\d+)"', tag)]
    return range(min(ends) - 1, min(max(ends), 300)) if ends else range(0)


def _spot(match: re.Match[bytes]) -> tuple[int, int]:
    return int(match[2]) - 1, column_of(match[1].decode())
