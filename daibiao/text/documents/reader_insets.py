"""Collect the pictures, notes, text boxes and skipped content of a Word file while reading it."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Self

from daibiao.text.documents.blanks import Source
from daibiao.text.documents.ooxml import Node, attribute, child, local_name, value
from daibiao.text.documents.paper import Join
from daibiao.text.documents.reader_runs import RunStyles

INSET_MARK = "\ufffc"  # holds the place of a picture, a note's number or a merged cell in a line
EMU_PER_MM = 36_000
_REFERENCES = {"footnoteReference": "footnotes", "endnoteReference": "endnotes"}
INLINE_TAGS = {"drawing", "pict", "object", "txbxContent", *_REFERENCES}
_UNSUPPORTED_OBJECTS = {"chart": "图表", "relIds": "图示", "OLEObject": "嵌入的文件"}
_WIDTH = re.compile(r"(?:^|;)\s*width:\s*([\d.]+)(pt|mm|cm|in|px)")
_IN_MILLIMETRES = {"pt": 0.3528, "mm": 1.0, "cm": 10.0, "in": 25.4, "px": 0.2646}
DEFAULT_WIDTH_MM = 120


@dataclass(frozen=True)
class EmbeddedPicture:
    """A picture's package part, displayed width in millimetres, crop, and nearby text."""

    part: str
    width: int
    cut: tuple[float, float, float, float]  # shares from the left, the top, the right, the bottom
    near: str = ""


@dataclass(frozen=True)
class Omission:
    """Content that was not read: its kind, its text, and the text near it."""

    kind: str
    words: str = ""
    near: str = ""
    is_body: bool = False


class WordLine(str):
    """A line of a Word file's text, and the `paragraph` element in which it begins.

    Word shows one with a `level`, 1 to 4, in its outline, whatever its words look like.
    """

    __slots__ = ("level", "paragraph")

    level: int
    paragraph: Node | None

    def __new__(cls, words: str, paragraph: Node | None, level: int = 0) -> Self:
        line = super().__new__(cls, words)
        line.paragraph, line.level = paragraph, level
        return line


class Note(WordLine):
    """The words of a footnote, or of a note at the end."""

    __slots__ = ()


class Margin(WordLine):
    """The words of a paragraph in a header or footer."""

    __slots__ = ()


Lines = Callable[[Node], Iterator[str]]


class InsetCollector:
    """Collects insets in reading order, one per INSET_MARK; None stands for a note's mark.

    Floating objects and text boxes follow their paragraph; notes follow the outermost paragraph or
    table. `sources` has all words in reading order, and `roots` the parts that they stand in.
    """

    def __init__(
        self, notes: Mapping[str, Node], parts: Mapping[str, str], styles: RunStyles
    ) -> None:
        self.notes, self.parts, self.styles = notes, parts, styles
        self.insets: list[EmbeddedPicture | Join | None] = []
        self.lost: list[Omission] = []
        self.chunks: Mapping[str, bytes] = {}
        self.sources: list[Source] = []
        self.roots: dict[str, Node] = {}
        self.with_blanks = self.is_in_margin = False
        self.near = self.style = ""  # of the paragraph that is read
        self.depth = 0  # in how many tables and notes we are
        self._floating: list[Node | EmbeddedPicture] = []
        self._pending_notes: list[Node] = []
        self._is_in_a_note = False
        self._left_out: Node | None = None

    def begin(self, paragraph: Node) -> None:
        """Remember a paragraph's style, and its text for locating omissions."""
        texts = (each for each in paragraph.iter() if local_name(each) == "t")
        own = (each.text or "" for each in texts if _paragraph_of(each) is paragraph)
        words = "".join(own).strip()
        if words and not self._is_in_a_note:
            self.near = words
        self.style = value(paragraph, "pPr", "pStyle") or ""

    def leave_out(self, node: Node, kind: str) -> None:
        """Record skipped text; adjacent runs of one kind become one omission."""
        words = "".join(each.text or "" for each in node.iter() if local_name(each) == "t")
        runs = (each for each in node.itersiblings(preceding=True) if local_name(each) == "r")
        if self.lost and next(runs, node) is self._left_out and self.lost[-1].kind == kind:
            words = self.lost.pop().words + words
        if words.strip():
            self.lost.append(Omission(kind, words.strip()))
            self._left_out = node

    def collect(self, node: Node) -> str:
        """Collect an inline object and return an INSET_MARK for each inset in it."""
        if self.is_in_margin:
            return ""
        if local_name(node) == "txbxContent":
            self._floating.append(node)
            return ""
        return self._note(node) if local_name(node) in _REFERENCES else self._read_drawing(node)

    def _note(self, reference: Node) -> str:
        notes, found = self.notes.get(_REFERENCES.get(local_name(reference), "")), None
        if notes is not None:
            key = attribute(reference, "id")
            found = next((note for note in notes if attribute(note, "id") == key), None)
        if found is None:
            return ""
        self._pending_notes.append(found)
        return self.add_inset(None)

    def add_inset(self, item: EmbeddedPicture | Join | None) -> str:
        self.insets.append(item)
        return INSET_MARK

    def _read_drawing(self, node: Node) -> str:
        """Return the marks of inline pictures; floating ones are deferred."""
        floats = any(local_name(each) == "anchor" or _is_floating(each) for each in node)
        marks = ""
        for each in _descendants(node):
            name = local_name(each)
            if name == "txbxContent":
                self._floating.append(each)
            elif name in _UNSUPPORTED_OBJECTS:
                self.lost.append(Omission(_UNSUPPORTED_OBJECTS[name], near=self.near))
            elif name in {"blip", "imagedata"}:
                picture = self._read_picture(node, each)
                if picture is None:
                    self.lost.append(Omission("图片", near=self.near))
                elif floats:
                    self._floating.append(picture)
                else:
                    marks += self.add_inset(picture)
        return marks

    def _read_picture(self, drawing: Node, picture: Node) -> EmbeddedPicture | None:
        key = attribute(picture, "embed") or attribute(picture, "id") or ""
        part = self.parts.get(key)
        # a note's pictures are numbered in a part of their own
        if part is None or self._is_in_a_note:
            return None
        return EmbeddedPicture(part, _width(drawing, picture), _crop(picture), self.near)

    def flush(self, lines: Lines) -> Iterator[str]:
        """Yield the floating objects and notes of the paragraph or table just ended."""
        floating, self._floating = self._floating, []
        for item in floating:
            if isinstance(item, EmbeddedPicture):
                yield self.add_inset(item)
            else:
                yield from lines(item)
        if self.depth:
            return
        notes_due, self._pending_notes = self._pending_notes, []
        self.depth, self._is_in_a_note = 1, True
        for note in notes_due:
            words = " ".join(filter(None, (line.strip() for line in lines(note))))
            yield Note(words, next(note.iter("{*}p"), None))
        self.depth, self._is_in_a_note = 0, False


def _descendants(node: Node) -> Iterator[Node]:
    """Yield descendants, skipping compatibility fallbacks and the content of text boxes."""
    for each in node:
        if local_name(each) == "Fallback":
            continue
        yield each
        if local_name(each) != "txbxContent":
            yield from _descendants(each)


def _paragraph_of(node: Node) -> Node | None:
    return next((each for each in node.iterancestors() if local_name(each) == "p"), None)


def _is_floating(shape: Node) -> bool:
    return "position:absolute" in str(shape.get("style") or "").replace(" ", "")


def _width(drawing: Node, picture: Node) -> int:
    """Return the width in millimetres, from the picture or else from its frame."""
    for parent in picture.iterancestors():
        own = child(parent, "spPr", "xfrm", "ext")
        match = _WIDTH.search(str(parent.get("style") or ""))
        if own is not None and str(own.get("cx") or "").isdecimal():
            return max(1, int(str(own.get("cx"))) // EMU_PER_MM)
        if match:
            return max(1, round(float(match[1]) * _IN_MILLIMETRES[match[2]]))
        if parent is drawing:
            break
    frames = (each.get("cx") for each in drawing.iter() if local_name(each) == "extent")
    wide = next((int(str(cx)) for cx in frames if cx and str(cx).isdecimal()), 0)
    return max(1, wide // EMU_PER_MM) if wide else DEFAULT_WIDTH_MM


def _crop(picture: Node) -> tuple[float, float, float, float]:
    parent = picture.getparent()
    cut = child(parent, "srcRect")
    sides = [str(cut.get(side) or "0") if cut is not None else "0" for side in "ltrb"]
    left, top, right, bottom = (
        min(0.99, int(part) / 100_000) if part.isdecimal() else 0.0 for part in sides
    )
    return left, top, right, bottom
