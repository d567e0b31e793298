"""The JSON schema of a paper, as it is stored and as the editor (ProseMirror) holds it.

`web/static/report-document.js` declares the same nodes. An attribute that has its default is left
out. `tree.py` converts between this JSON and a `Document`.
"""

from functools import cache
from typing import Annotated, Any, Literal, NotRequired, TypedDict

from pydantic import Field, TypeAdapter

from daibiao.papers.reports.drafts.draft import CODE, MARKS

MAX_SPAN = 2000
type Name = Annotated[str, Field(max_length=1000)]
type Span = Annotated[int, Field(ge=1, le=MAX_SPAN)]


class PlaceAttrs(TypedDict):
    """The JSON of a span where the template had a blank or another value (`TemplatePlace`).

    `size` is the length of its text, which reveals an edit.
    """

    id: Name
    size: int
    before: NotRequired[Name]
    is_left: NotRequired[bool]
    blank: NotRequired[Name]
    link: NotRequired[Name]
    is_held: NotRequired[bool]


class LinkAttrs(TypedDict):
    """The JSON of a span that is linked to a recorded value (`ValueLink` and its `Link`)."""

    id: Name
    size: int
    key: Name
    linker: Literal["clerk", "model"]
    operands: NotRequired[list[tuple[Name, Name]]]
    formula: NotRequired[Name]
    has_filled: NotRequired[bool]
    is_unread: NotRequired[bool]
    is_in_bulk: NotRequired[bool]


class PlaceMark(TypedDict):
    type: Literal["place"]
    attrs: PlaceAttrs


class LinkMark(TypedDict):
    type: Literal["link"]
    attrs: LinkAttrs


type Mark = Annotated[PlaceMark | LinkMark, Field(discriminator="type")]


class Marked(TypedDict):
    marks: NotRequired[list[Mark]]


class Text(Marked):
    type: Literal["text"]
    text: str


class ChipAttrs(TypedDict):
    # The pattern's possessive quantifier only makes Python's engine faster.
    code: Annotated[str, Field(pattern=f"^{CODE.replace('++', '+')}$")]
    text: str
    per: NotRequired[Literal["", "万", "亿"]]


class ChipNode(Marked):
    type: Literal["chip"]
    attrs: ChipAttrs


class PictureAttrs(TypedDict):
    key: Annotated[str, Field(pattern="^[0-9a-f]{16}$")]
    width: Annotated[int, Field(ge=1, le=999)]


class Picture(Marked):
    type: Literal["picture"]
    attrs: PictureAttrs


class Footnote(Marked):
    type: Literal["footnote"]


class JoinAttrs(TypedDict):
    side: Literal["left", "up"]


class Join(Marked):
    """A node that merges a cell with its neighbour, where the merged cells form no rectangle."""

    type: Literal["join"]
    attrs: JoinAttrs


class FlagAttrs(TypedDict):
    text: Annotated[str, Field(pattern=f"^{MARKS.pattern}$")]


class Flag(Marked):
    """The node of a review mark, such as 【待核】 ("to be checked")."""

    type: Literal["flag"]
    attrs: FlagAttrs


type Inline = Annotated[
    Text | ChipNode | Picture | Footnote | Join | Flag, Field(discriminator="type")
]


class LineAttrs(TypedDict, total=False):
    """The attributes of a paragraph or row node. The editor gets neither `notes` nor `scope`."""

    kind: str
    recipe: dict[str, Any]
    origin: tuple[Name, int, int]
    notes: list[dict[str, Any]]
    scope: list[str]


class ParagraphNode(TypedDict):
    type: Literal["paragraph"]
    attrs: NotRequired[LineAttrs]
    content: NotRequired[list[Inline]]


class CellAttrs(TypedDict, total=False):
    """A cell node's attributes; `padding` is the part of `colspan` that pads a short row."""

    colspan: Span
    rowspan: Span
    padding: Annotated[int, Field(ge=0)]


class Cell(TypedDict):
    type: Literal["table_cell"]
    attrs: NotRequired[CellAttrs]
    content: NotRequired[list[Inline]]


class Row(TypedDict):
    type: Literal["table_row"]
    attrs: NotRequired[LineAttrs]
    content: NotRequired[list[Cell]]


class TableAttrs(TypedDict, total=False):
    """A table node's attributes: a chart has the kind "bar"; `widths` are column percentages."""

    kind: Literal["row", "bar"]
    widths: list[float]


class Table(TypedDict):
    type: Literal["table"]
    attrs: NotRequired[TableAttrs]
    content: list[Row]


type Block = Annotated[ParagraphNode | Table, Field(discriminator="type")]


class Tree(TypedDict):
    type: Literal["doc"]
    content: list[Block]


def parse_tree(sent: str) -> Tree:
    """Return the tree in this JSON. Raises ValueError."""
    return _validator().validate_json(sent, strict=True)


@cache
def _validator() -> TypeAdapter[Tree]:
    return TypeAdapter(Tree)
