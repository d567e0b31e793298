"""Convert a `Document` to and from the JSON tree that is stored and edited (`schema.py`)."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from typing import Any, cast

from daibiao.papers.reports.drafts import schema
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    BODY,
    KINDS,
    MARKS,
    ROWS,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
    piece_text,
)
from daibiao.papers.reports.drafts.fields import Field, TemplatePlace, ValueLink
from daibiao.papers.reports.drafts.list_rows import (
    COVERED_CELL,
    MERGED_CELL,
    CellPieces,
    split_cells,
)
from daibiao.papers.reports.drafts.margin_notes import MarginNote, identity_of, read_note
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.text.documents.parsed_document import Origin

MAX_CELLS = 400_000
ID_LENGTH = 8
type Node = dict[str, Any]
type Marks = Sequence[tuple[Field, Node]]


class TooManyCells(ValueError):
    """The tables, with their merged cells expanded, have more than MAX_CELLS cells."""


def dump_document(document: Document, widths: Sequence[Sequence[float]] = ()) -> Node:
    """Return the editor's JSON tree; each table takes the first unused `widths` that fit."""
    return _TreeWriter(document, widths).tree()


def dump_pieces(pieces: Sequence[Piece]) -> list[Node]:
    """Return the editor's inline nodes for a paragraph's content, without annotations."""
    return [*_inline_nodes(pieces, 0, ())]


def load_document(tree: schema.Tree) -> Document:
    """Parse a stored JSON tree into a document."""
    return _TreeReader(tree).document()


def load_edited(tree: schema.Tree) -> Document:
    """Parse the editor's JSON tree, keeping only the annotated spans whose text was not edited.

    Raises ValueError.
    """
    reader = _TreeReader(tree)
    text = reader.draft.text

    def cuts_a_number(offset: int) -> bool:
        return offset > 0 and text[offset - 1].isdecimal() and text[offset : offset + 1].isdecimal()

    untouched = (
        _read_field(mark, start, end)
        for mark, start, end in reader.marked
        if mark["attrs"]["size"] == end - start and not (cuts_a_number(start) or cuts_a_number(end))
    )
    return Document(reader.draft, tuple(untouched))


class _TreeWriter:
    def __init__(self, document: Document, widths: Sequence[Sequence[float]]) -> None:
        self._document, self._draft, self._widths = document, document.draft, [*widths]
        self._marks: dict[int, list[tuple[Field, Node]]] = defaultdict(list)
        fields: list[Field] = [*document.places, *document.linked_values]
        for field in dict.fromkeys(fields):
            words = self._draft.text[field.start : field.end]
            if words and "\t" not in words and "\n" not in words:
                self._marks[self._draft.paragraph_at(field.start)].append((field, _mark(field)))
        self._notes: dict[int, list[Node]] = defaultdict(list)
        for note in document.notes:
            content = {"content": dump_pieces(note.pieces)} if note.pieces else {}
            self._notes[note.paragraph].append(note.as_json() | content)

    def tree(self) -> Node:
        paragraphs, blocks = self._draft.paragraphs, list[Node]()
        for kind, group in groupby(range(len(paragraphs)), key=lambda at: paragraphs[at].kind):
            indexes = [*group]
            blocks += (
                [self._table(kind, indexes)] if kind in ROWS else map(self._paragraph, indexes)
            )
        return {"type": "doc", "content": blocks}

    def _paragraph(self, index: int) -> Node:
        paragraph = self._draft.paragraphs[index]
        content = _inline_nodes(paragraph.pieces, self._draft.starts[index], self._marks[index])
        return _node("paragraph", {"kind": paragraph.kind} | self._attrs(index), [*content])

    def _attrs(self, index: int) -> Node:
        paragraph = self._draft.paragraphs[index]
        return {
            "recipe": paragraph.recipe and paragraph.recipe.as_json(),
            "origin": [*(paragraph.origin or ())],
            "notes": self._notes[index],
            "scope": [*self._document.scopes.get(index, ())],
        }

    def _table(self, kind: str, indexes: Sequence[int]) -> Node:
        grid: list[list[CellPieces | None]] = [
            [*split_cells(self._draft.paragraphs[index])] for index in indexes
        ]
        columns = max(map(len, grid))
        widths = next(
            (shares for shares in self._widths if len(shares) == columns and kind == "row"), ()
        )
        if widths:
            self._widths.remove(widths)
        rows = [
            _node("table_row", self._attrs(index), [*self._cells(grid, top, index, columns)])
            for top, index in enumerate(indexes)
        ]
        return _node("table", {"kind": kind, "widths": [*widths]}, rows)

    def _cells(
        self, grid: list[list[CellPieces | None]], top: int, index: int, columns: int
    ) -> Iterator[Node]:
        """Yield a row's cell nodes; the last cell of a short row spans the remaining columns."""
        at, row = self._draft.starts[index], grid[top]
        for left in range(len(row)):
            if (pieces := row[left]) is not None:
                colspan, rowspan = _take_spans(grid, top, left)
                padding = columns - len(row) if left + colspan == len(row) and rowspan == 1 else 0
                spans = {"colspan": colspan + padding, "rowspan": rowspan}
                attrs = {name: span for name, span in spans.items() if span > 1}
                content = [*_inline_nodes(pieces, at, self._marks[index])]
                yield _node("table_cell", attrs | {"padding": padding}, content)
                at += sum(len(piece_text(piece)) for piece in pieces)
            at += 1


def _take_spans(grid: list[list[CellPieces | None]], top: int, left: int) -> tuple[int, int]:
    """Return how many columns and rows a cell spans, and set the covered grid cells to None."""
    right, bottom = left + 1, top + 1
    while grid[top][right : right + 1] == [MERGED_CELL]:
        right += 1
    covered = [COVERED_CELL, *[MERGED_CELL] * (right - left - 1)]
    while bottom < len(grid) and grid[bottom][left:right] == covered:
        bottom += 1
    for row in grid[top:bottom]:
        row[left:right] = [None] * (right - left)
    return right - left, bottom - top


def _node(name: str, attrs: Node, content: Sequence[Node] = ()) -> Node:
    """Return a node without the attributes that are empty."""
    node: Node = {"type": name}
    if filled := {key: value for key, value in attrs.items() if value}:
        node["attrs"] = filled
    if content:
        node["content"] = content
    return node


def _inline_nodes(pieces: Sequence[Piece], at: int, marks: Marks) -> Iterator[Node]:
    for piece in pieces:
        for part in _split_text(piece, at, marks) if isinstance(piece, str) else (piece,):
            start, at = at, at + len(piece_text(part))
            own = [mark for field, mark in marks if field.start < at and start < field.end]
            yield _inline_node(part) | ({"marks": own} if own else {})


def _split_text(text: str, at: int, marks: Marks) -> list[str]:
    """Split the text wherever an annotated span or a review mark (【待核】) begins or ends."""
    flags = [match.span() for match in MARKS.finditer(text)] if "【" in text else []
    bounds = (bound - at for field, _ in marks for bound in (field.start, field.end))
    cuts = {0, len(text), *(bound for flag in flags for bound in flag)}
    cuts.update(
        bound
        for bound in bounds
        if 0 < bound < len(text) and not any(start < bound < end for start, end in flags)
    )
    return [text[start:end] for start, end in pairwise(sorted(cuts))]


def _inline_node(piece: Piece) -> Node:
    if isinstance(piece, str):
        is_flag = piece.startswith("【") and MARKS.fullmatch(piece)
        return _node("flag", {"text": piece}) if is_flag else {"type": "text", "text": piece}
    if isinstance(piece, Chip):
        per = {"per": piece.per} if piece.per else {}
        return {"type": "chip", "attrs": {"code": piece.code, "text": piece.text} | per}
    if piece.joins:
        return _node("join", {"side": piece.joins})
    if piece.key:
        return _node("picture", {"key": piece.key, "width": piece.width})
    return {"type": "footnote"}


def _mark(field: Field) -> Node:
    identity = field.id or identity_of(repr(field))[:ID_LENGTH]
    attrs = {"id": identity, "size": field.end - field.start}
    if isinstance(field, TemplatePlace):
        return _node("place", vars(field) | {"start": None, "end": None} | attrs)
    link = field.link
    plain = {"linker": link.linker.value, "operands": [[*operand] for operand in link.operands]}
    return _node("link", attrs | {"key": field.key} | vars(link) | plain)


def _read_field(mark: schema.Mark, start: int, end: int) -> Field:
    attrs: Node = {name: value for name, value in mark["attrs"].items() if name != "size"}
    if mark["type"] == "place":
        return TemplatePlace(start, end, **attrs)
    identity, key = attrs.pop("id"), attrs.pop("key")
    operands = tuple(Operand(*operand) for operand in attrs.pop("operands", ()))
    link = Link(LinkAuthor(attrs.pop("linker")), operands, **attrs)
    return ValueLink(start, end, key, link, identity)


class _TreeReader:
    """Parses the editor's JSON into a `draft`; `marked` has each annotation with its offsets."""

    def __init__(self, tree: schema.Tree) -> None:
        self.marked: list[tuple[schema.Mark, int, int]] = []
        self._last_runs: dict[str, int] = {}  # the index in `marked`, by the mark's id
        self._attrs: list[schema.LineAttrs] = []
        self._at = self._cell_count = 0
        self.draft = Draft(tuple(line for block in tree["content"] for line in self._lines(block)))

    def document(self) -> Document:
        notes: list[MarginNote] = []
        scopes = {}
        for index, attrs in enumerate(self._attrs):
            notes += (_read_note(note, index) for note in attrs.get("notes", ()))
            if scope := attrs.get("scope"):
                scopes[index] = (scope[0], scope[1])
        fields = tuple(_read_field(*run) for run in self.marked)
        return Document(self.draft, fields, tuple(notes), scopes)

    def _lines(self, block: schema.Block) -> Iterator[Paragraph]:
        if block["type"] == "paragraph":
            attrs = block.get("attrs", {})
            kind = attrs.get("kind", BODY)
            yield self._line(kind if kind in KINDS else BODY, attrs, [block.get("content", [])])
            return
        kind = block.get("attrs", {}).get("kind", "row")
        for row, cells in zip(block["content"], self._grid(block["content"]), strict=True):
            yield self._line(kind, row.get("attrs", {}), cells)

    def _grid(self, rows: Sequence[schema.Row]) -> Iterator[list[Sequence[schema.Inline]]]:
        """Yield each row's content by column, with a merge sign in each cell that a span covers."""
        grid: list[dict[int, Sequence[schema.Inline]]] = [{} for _ in rows]
        for top, row in enumerate(rows):
            left = 0
            for cell in row.get("content", ()):
                while left in grid[top]:
                    left += 1
                if attrs := cell.get("attrs"):
                    width = max(1, attrs.get("colspan", 1) - attrs.get("padding", 0))
                    for places in grid[top : top + attrs.get("rowspan", 1)]:
                        self._count_cells(width)
                        places.update(dict.fromkeys(range(left, left + width), _JOIN_LEFT))
                        places[left] = _JOIN_UP
                grid[top][left] = cell.get("content", ())
            width = max(grid[top], default=0) + 1
            self._count_cells(width)
            yield [grid[top].get(column, ()) for column in range(width)]

    def _count_cells(self, count: int) -> None:
        self._cell_count += count
        if self._cell_count > MAX_CELLS:
            raise TooManyCells

    def _line(
        self, kind: str, attrs: schema.LineAttrs, cells: Sequence[Sequence[schema.Inline]]
    ) -> Paragraph:
        pieces: list[Piece] = []
        for cell in cells:
            pieces += (*map(self._piece, cell), "\t")
            self._at += 1  # a tab, or after the last cell the line break
        self._attrs.append(attrs)
        recipe = ParagraphRecipe.model_validate(attrs["recipe"]) if "recipe" in attrs else None
        origin = Origin(*attrs["origin"]) if "origin" in attrs else None
        return Paragraph(kind, merge_text(pieces[:-1]), recipe, origin)

    def _piece(self, node: schema.Inline) -> Piece:
        piece = _read_piece(node)
        start, self._at = self._at, self._at + len(piece_text(piece))
        for mark in node.get("marks", ()):
            last = self._last_runs.get(mark["attrs"]["id"])
            if last is not None and self.marked[last][2] == start:
                self.marked[last] = (mark, self.marked[last][1], self._at)
            else:
                self._last_runs[mark["attrs"]["id"]] = len(self.marked)
                self.marked.append((mark, start, self._at))
        return piece


_JOIN_LEFT, _JOIN_UP = (
    cast("Sequence[schema.Inline]", dump_pieces(cell)) for cell in (MERGED_CELL, COVERED_CELL)
)


def _read_note(stored: Node, paragraph: int) -> MarginNote:
    pieces = merge_text(map(_read_piece, stored.get("content", ())))
    own = {name: value for name, value in stored.items() if name != "content"}
    return replace(read_note(own, paragraph), pieces=pieces)


def _read_piece(node: schema.Inline) -> Piece:
    match node["type"]:
        case "text":
            return node["text"]
        case "chip":
            return Chip(**node["attrs"])
        case "flag":
            return node["attrs"]["text"]
        case "picture":
            return DraftInset(**node["attrs"])
        case "join":
            return DraftInset(joins=node["attrs"]["side"])
        case "footnote":
            return DraftInset()
