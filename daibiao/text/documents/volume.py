"""The model of a bound volume: a cover, contents, and leaves that each begin a page."""

from dataclasses import dataclass

from daibiao.text.documents.paper import Paper
from daibiao.text.documents.printed_form import PrintedForm
from daibiao.text.documents.printed_register import PrintedRegister
from daibiao.text.documents.record_sheet import RecordSheet

Content = PrintedRegister | RecordSheet | PrintedForm | Paper


@dataclass(frozen=True)
class Leaf:
    """A table, sheet, form or paper. `part` stands beside the page number on its pages."""

    content: Content
    part: str = ""


@dataclass(frozen=True)
class ContentsLine:
    """`level` is 1 to 3. `leaf` is an index into the leaves; without one, `note` is shown."""

    text: str
    level: int
    leaf: int | None = None
    note: str = ""


@dataclass(frozen=True)
class Cover:
    """`owner` stands above the title, `subtitle` below it, and `lines` at the foot."""

    owner: str
    title: str
    subtitle: str
    lines: tuple[str, ...]


@dataclass(frozen=True)
class Volume:
    """Pages are numbered from the first leaf. Contents need a cover before them."""

    title: str
    leaves: tuple[Leaf, ...]
    cover: Cover | None = None
    contents: tuple[ContentsLine, ...] = ()
