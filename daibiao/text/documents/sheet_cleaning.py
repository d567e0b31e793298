"""Take out of an Excel file what its sheets do not show, before copies of it are handed out."""

import re
from collections import defaultdict
from collections.abc import Iterator

from daibiao.lib.sheets.sheet_xml import WORKBOOK, column_number, row_number, spell_out
from daibiao.lib.sheets.zipped import CORRUPTION_ERRORS
from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.ooxml import Node, attribute, local_name
from daibiao.text.documents.package_parts import PackageParts, remove
from daibiao.text.documents.sheet_references import Area, areas_of
from daibiao.text.documents.word_cleaning import COMMENTS, PEOPLE, CleanedFile

CACHES = "数据透视表的缓存"
LINKS = "外部链接"
HIDDEN_SHEETS = "隐藏的工作表"
HIDDEN_CELLS = "隐藏行列里的内容"
_LINKS_OF_SHEETS = {
    "comments": COMMENTS,
    "threadedComment": COMMENTS,
    "pivotTable": CACHES,
    "slicer": CACHES,
}
_LINKS_OF_WORKBOOK = {
    "person": COMMENTS,
    "pivotCacheDefinition": CACHES,
    "slicerCache": CACHES,
    "externalLink": LINKS,
    "revisionHeaders": "修订记录",
    "usernames": "修订记录",
}
_LISTS = ("pivotCaches", "externalReferences", "definedNames", "slicerCaches", "slicerList")
_FORMULAS = ("{*}f", "{*}formula", "{*}formula1", "{*}formula2", "{*}FmlaRange", "{*}FmlaLink")
_OTHER_FILE = re.compile(r"(?<!\w)\[\d+\]")
_TRUE = frozenset({"1", "true"})


def clean_workbook(package: bytes) -> CleanedFile:
    """Remove comments, authors, caches, links to other files, and unused hidden cells and strings.

    A linked cell keeps its value. Hidden cells that a shown one depends on stay, and `kept` names
    their sheets. A file without any of this stays byte for byte. Raises NotFillable.
    """
    parts = PackageParts(package)
    try:
        workbook = _Workbook(parts)
        removed = [*workbook.remove_linked_parts(), *workbook.remove_hidden()]
        workbook.remove_traces()
    except CORRUPTION_ERRORS as error:
        raise NotFillable from error
    return CleanedFile(parts.pack(), tuple(dict.fromkeys(removed)), tuple(workbook.kept))


class _Workbook:
    def __init__(self, parts: PackageParts) -> None:
        self.parts, self.root = parts, parts.root(WORKBOOK)
        links = {link.get("Id"): (link, target) for link, _, target in parts.links(WORKBOOK)}
        self.entries = {str(one.get("name")): one for one in self.root.iterfind("{*}sheets/{*}*")}
        self.links = {name: links[attribute(one, "id")] for name, one in self.entries.items()}
        self.kept: dict[str, None] = {}

    def _sheet(self, name: str) -> Node:
        return self.parts.root(self.links[name][1])

    def _is_hidden(self, name: str) -> bool:
        return self.entries[name].get("state", "visible") != "visible"

    def remove_linked_parts(self) -> Iterator[str]:
        """Yield the name of each kind of part that was there."""
        for _, part in self.links.values():
            yield from (
                label for kind, label in _LINKS_OF_SHEETS.items() if self.parts.unlink(part, {kind})
            )
            self._remove_comment_boxes(part)
        for kind, label in _LINKS_OF_WORKBOOK.items():
            if self.parts.unlink(WORKBOOK, {kind}):
                yield label
                if label == LINKS:
                    self._remove_foreign_formulas()

    def _remove_comment_boxes(self, part: str) -> None:
        """An old drawing may also hold tick boxes and a header's picture, which stay."""
        for link, kind, target in self.parts.links(part):
            if kind == "vmlDrawing" and target in self.parts.contents:
                shapes = [*self.parts.root(target).iter("{*}shape")]
                notes = [one for one in shapes if one.find("*[@ObjectType='Note']") is not None]
                for note in notes:
                    remove(note)
                if notes == shapes:
                    self.parts.remove_link(part, link)

    def _remove_foreign_formulas(self) -> None:
        names = [one for one in self.root.iter("{*}definedName") if _is_foreign(one)]
        words = [rf"(?<![\w.]){re.escape(one.get('name', ''))}(?![\w.(])" for one in names]
        foreign = re.compile("|".join([_OTHER_FILE.pattern, *words]))
        for name in names:
            remove(name)
        for sheet in map(self._sheet, self.entries):
            _spell_out(sheet)
            for formula in [
                one for one in sheet.iter(*_FORMULAS) if foreign.search(one.text or "")
            ]:
                rules = formula.iterancestors("{*}dataValidation", "{*}cfRule")
                _remove_with_empty_list(next(rules, formula))
        self.parts.unlink(WORKBOOK, {"calcChain"})

    def remove_hidden(self) -> Iterator[str]:
        """Yield the name of each kind of hidden content that was removed."""
        hidden = {name: self._hidden_cells(name) for name in self.entries}
        if not (any(hidden.values()) or any(map(self._is_hidden, self.entries))):
            return
        used = self._spare_used(hidden)
        for name, cells in hidden.items():
            if self._is_hidden(name) and name not in used:
                self._remove_sheet(name)
                yield HIDDEN_SHEETS
            elif cells:
                for cell in cells:
                    cell[:] = []
                    cell.attrib.pop("t", "")
                self.parts.unlink(WORKBOOK, {"calcChain"})
                yield HIDDEN_CELLS

    def _hidden_cells(self, name: str) -> set[Node]:
        """Return the filled cells that the sheet does not show. A merged one may reach out."""
        sheet = self._sheet(name)
        rows, columns = (
            [one for one in sheet.iter(tag) if one.get("hidden") in _TRUE]
            for tag in ("{*}row", "{*}col")
        )
        if not (rows or columns or self._is_hidden(name)):
            return set()
        _spell_out(sheet)
        cells = {cell for cell in sheet.iterfind("{*}sheetData/{*}row/{*}c") if len(cell)}
        if self._is_hidden(name):
            return cells
        down = set(map(row_number, rows))
        spans = ((int(one.get("min", 1)), int(one.get("max", 1))) for one in columns)
        across = {column for first, last in spans for column in range(first - 1, last)}
        reaching_out = {
            (area.rows.start, area.columns.start)
            for merged in sheet.iter("{*}mergeCell")
            for area in areas_of(merged.get("ref", ""), name, {}, ())
            if not (down.issuperset(area.rows) or across.issuperset(area.columns))
        }
        return {
            cell
            for cell in cells
            if row_number(cell) in down or column_number(cell) in across
            if (row_number(cell), column_number(cell)) not in reaching_out
        }

    def _spare_used(self, hidden: dict[str, set[Node]]) -> set[str]:
        """Take out of `hidden` what shown things depend on; return the sheets that they read."""
        names = defaultdict(list)
        for one in self.root.iter("{*}definedName"):
            names[one.get("name", "").lower()].append(one.text or "")
        waiting = [*self._shown_formulas(hidden)]
        sheets = {name.lower(): name for name in self.entries}
        followed: set[Area] = set()
        while waiting:
            for area in set(areas_of(*waiting.pop(), names, [*self.entries])) - followed:
                followed.add(area)
                name = sheets.get(area.sheet.lower(), "")
                for cell in [one for one in hidden.get(name, ()) if _lies_in(one, area)]:
                    hidden[name].remove(cell)
                    self.kept[name] = None
                    waiting += ((one.text or "", name) for one in cell.iter("{*}f"))
        return {sheets.get(area.sheet.lower(), "") for area in followed}

    def _shown_formulas(self, hidden: dict[str, set[Node]]) -> Iterator[tuple[str, str]]:
        """Yield the formulas of the shown sheets, charts and controls, each with its sheet."""
        for name in (one for one in self.entries if not self._is_hidden(one)):
            _spell_out(self._sheet(name))
            parts, seen = [self.links[name][1]], set[str]()
            while parts:
                seen.add(part := parts.pop())
                for formula in self.parts.root(part).iter(*_FORMULAS):
                    if formula.getparent() not in hidden[name]:
                        yield formula.text or "", name
                targets = {target for _, _, target in self.parts.links(part)} - seen
                parts += targets.intersection(self.parts.xml_names())

    def _remove_sheet(self, name: str) -> None:
        """The sheets behind it move up, so whatever counts them follows."""
        position = len([*self.entries[name].itersiblings("*", preceding=True)])
        self.parts.remove_link(WORKBOOK, self.links[name][0])
        self.parts.unlink(WORKBOOK, {"calcChain"})
        for defined in [*self.root.iter("{*}definedName")]:
            areas = areas_of(defined.text or "", "", {}, ())
            if defined.get("localSheetId") == str(position) or any(a.sheet == name for a in areas):
                remove(defined)
        for node in self.root.iter("{*}definedName", "{*}workbookView"):
            for key in ("localSheetId", "activeTab", "firstSheet"):
                if (number := int(node.get(key, 0))) and number >= position:
                    node.set(key, str(number - 1))
        if "docProps/app.xml" in self.parts.contents:
            properties = self.parts.root("docProps/app.xml")
            for listing in [*properties.iter("{*}TitlesOfParts", "{*}HeadingPairs")]:
                remove(listing)

    def remove_traces(self) -> None:
        """Remove the authors, the file's former folder, its preview and the strings of no cell."""
        self.parts.unlink("", {"thumbnail"})
        for name in {"docProps/core.xml", "docProps/app.xml"} & self.parts.contents.keys():
            for person in self.parts.root(name).iter(*PEOPLE):
                person.text = None
        for path in [*self.root.iter("{*}absPath")]:
            remove(next(path.iterancestors("{*}AlternateContent"), path))
        for sharing in self.root.iter("{*}fileSharing"):
            sharing.attrib.pop("userName", "")
        sheets = [self._sheet(name) for name, (_, at) in self.links.items() if self._has(at)]
        for listing in [one for root in (self.root, *sheets) for one in root.iter("*")]:
            if not len(listing) and local_name(listing) in _LISTS:
                _remove_with_empty_list(listing)
        used = {
            int(value.text or 0)
            for sheet in sheets
            for value in sheet.iterfind("{*}sheetData/{*}row/{*}c[@t='s']/{*}v")
        }
        for _, kind, target in self.parts.links(WORKBOOK):
            if kind == "sharedStrings" and self._has(target):
                _empty_unused_strings(self.parts.root(target), used)

    def _has(self, part: str) -> bool:
        return part in self.parts.contents


def _empty_unused_strings(table: Node, used: set[int]) -> None:
    """Each keeps its place, by which the cells find the others."""
    for index, string in enumerate(table.iterfind("{*}si")):
        if index not in used and any(string.itertext()):
            string[:] = [string.makeelement(f"{str(string.tag).removesuffix('si')}t")]


def _remove_with_empty_list(node: Node) -> None:
    """Excel refuses a list without items. A cell stays, with its value."""
    parent = node.getparent()
    remove(node)
    if parent is not None and local_name(parent) != "c":
        if "count" in parent.attrib:
            parent.set("count", str(len(parent)))
        if not len(parent):
            _remove_with_empty_list(parent)


def _spell_out(sheet: Node) -> None:
    for data in sheet.iterfind("{*}sheetData"):
        spell_out(data)


def _is_foreign(formula: Node) -> bool:
    return _OTHER_FILE.search(formula.text or "") is not None


def _lies_in(cell: Node, area: Area) -> bool:
    return row_number(cell) in area.rows and column_number(cell) in area.columns
