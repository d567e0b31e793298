"""The parts of a Word or Excel file, to be edited, removed and packed again."""

import posixpath
import zipfile
from collections.abc import Collection, Iterator
from io import BytesIO

from lxml import etree

from daibiao.lib.sheets.zipped import CORRUPTION_ERRORS
from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.ooxml import Node, attribute

MAX_UNPACKED_BYTES = 200_000_000
MAX_TAGS = 3_000_000  # of one part
CONTENT_TYPES = "[Content_Types].xml"
XML_ENDINGS = (".xml", ".rels", ".vml")


class PackageParts:
    """An opened file. Every method raises NotFillable for a damaged or oversized one."""

    def __init__(self, package: bytes) -> None:
        self._given = package
        try:
            with zipfile.ZipFile(BytesIO(package)) as archive:
                if sum(part.file_size for part in archive.infolist()) > MAX_UNPACKED_BYTES:
                    raise NotFillable
                self.contents = {name: archive.read(name) for name in archive.namelist()}
        except CORRUPTION_ERRORS as error:
            raise NotFillable from error
        self._count = len(self.contents)
        self._roots: dict[str, Node] = {}
        self._as_parsed: dict[str, bytes] = {}

    def root(self, name: str) -> Node:
        """Return a part's XML; changes to it are packed."""
        if name not in self._roots:
            blob = self.contents.get(name, b"")
            if b"<!DOCTYPE" in blob or blob.count(b"<") > MAX_TAGS:
                raise NotFillable
            # Excel writes an unclosed <br> into its old drawings.
            parser = etree.XMLParser(resolve_entities=False, recover=name.endswith(".vml"))
            try:
                self._roots[name] = etree.fromstring(blob, parser)
                self._as_parsed[name] = _serialize(self._roots[name])
            except (etree.XMLSyntaxError, AttributeError) as error:
                raise NotFillable from error
        return self._roots[name]

    def xml_names(self) -> list[str]:
        return [name for name, blob in self.contents.items() if blob and name.endswith(XML_ENDINGS)]

    def links(self, name: str) -> Iterator[tuple[Node, str, str]]:
        """Yield each link of a part: its element, its kind, and its target's name if inside.

        The links of the file itself are those of the name "".
        """
        folder, file = posixpath.split(name)
        listing = posixpath.join(folder, "_rels", f"{file}.rels")
        for link in [*self.root(listing).iterchildren("*")] if listing in self.contents else ():
            target = posixpath.normpath(posixpath.join("/", folder, link.get("Target", "")))
            inside = "" if link.get("TargetMode") == "External" else target.lstrip("/")
            yield link, link.get("Type", "").rpartition("/")[2], inside

    def unlink(self, name: str, kinds: Collection[str]) -> bool:
        """Remove a part's links of these kinds; return whether it had any."""
        found = [link for link, kind, _ in self.links(name) if kind in kinds]
        for link in found:
            self.remove_link(name, link)
        return bool(found)

    def remove_link(self, name: str, link: Node) -> None:
        """Remove a link, the elements that use it, and the parts that nothing else leads to."""
        reached = self._reachable()
        remove(link)
        if name:
            for node in [*self.root(name).iterdescendants("*")]:
                if node.attrib and attribute(node, "id") == link.get("Id"):
                    remove(node)
        gone = reached - self._reachable()
        for part in gone:
            folder, file = posixpath.split(part)
            self.contents.pop(posixpath.join(folder, "_rels", f"{file}.rels"), None)
            self.contents.pop(part, None)
        for override in [*self.root(CONTENT_TYPES)]:
            if override.get("PartName", "").lstrip("/") in gone:
                remove(override)

    def _reachable(self) -> set[str]:
        found, waiting = set[str](), [""]
        while waiting:
            targets = {target for _, _, target in self.links(waiting.pop()) if target} - found
            found |= targets
            waiting += targets
        return found

    def pack(self) -> bytes:
        """Return the file; the very bytes that were given, if nothing has changed."""
        written = {name: _serialize(root) for name, root in self._roots.items()}
        changed = {name: blob for name, blob in written.items() if blob != self._as_parsed[name]}
        if not changed and len(self.contents) == self._count:
            return self._given
        file = BytesIO()
        with zipfile.ZipFile(file, "w") as archive:
            for name, blob in self.contents.items():
                entry = zipfile.ZipInfo(name)
                archive.writestr(entry, changed.get(name, blob), zipfile.ZIP_DEFLATED)
        return file.getvalue()


def remove(node: Node) -> None:
    if (parent := node.getparent()) is not None:
        parent.remove(node)


def _serialize(root: Node) -> bytes:
    return etree.tostring(root.getroottree(), encoding="UTF-8", standalone=True)
