"""A paper as it is bound into a volume: its words in a compact type, without the letterhead."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.documents.paper import Block, Kind, Line, Paper, Picture, text_of
from daibiao.documents.printed_form import WIDTH

# points
SIZE = 12.0
PITCH = 22.0
TITLE_SIZE = 18.0
MAX_PICTURE_HEIGHT = 200.0  # mm


@dataclass(frozen=True)
class TextLine:
    """A paragraph; or, with `rows`, a table; or a `picture`. `font` is a key of FONTS."""

    text: str = ""
    align: str = "left"
    font: str = "song"
    size: float = SIZE
    is_indented: bool = False
    rows: tuple[tuple[str, ...], ...] = ()
    picture: Picture | None = None


def lines_of(paper: Paper) -> Iterator[TextLine]:
    """Yield the paper and then its annexes. A chart becomes the table of its numbers."""
    yield from (TextLine(text_of(words), font="hei") for words in paper.corner)
    for words in text_of(paper.title).splitlines():
        yield TextLine(words, "center", "title", TITLE_SIZE)
    yield from (TextLine(text_of(words), "center") for words in paper.subtitles)
    if paper.addressee:
        yield TextLine(text_of(paper.addressee))
    for block in paper.blocks:
        yield from _block_lines(block)
    yield from (TextLine(f"附件：{text_of(name)}", is_indented=True) for name in paper.attachments)
    signature = (paper.issuer, paper.issued_on)
    yield from (TextLine(text_of(words), "right") for words in signature if words)
    yield from (TextLine(text_of(words), is_indented=True) for words in paper.postscripts)
    for annex in paper.annexes:
        yield from lines_of(annex)


def _block_lines(block: Block) -> Iterator[TextLine]:
    runs = (*block.runs, *block.tail)
    if words := _words(runs):
        if block.kind.level or block.kind is Kind.BODY:
            is_heading = bool(block.kind.level) and not block.tail
            yield TextLine(words, font="hei" if is_heading else "song", is_indented=True)
        else:
            yield TextLine(words, "center")
    if block.rows and not block.is_album:
        width = max(map(len, block.rows))
        yield TextLine(
            rows=tuple((*map(_words, row), *[""] * (width - len(row))) for row in block.rows)
        )
    inside = (run for row in block.rows for cell in row for run in cell)
    for picture in filter(None, (run.picture for run in (*runs, *inside))):
        scale = min(1.0, WIDTH / picture.width, MAX_PICTURE_HEIGHT / picture.height)
        sized = Picture(picture.content, picture.width * scale, picture.height * scale)
        yield TextLine(picture=sized)
    if block.is_album:
        captions = (_words(cell) for row in block.rows for cell in row)
        yield from (TextLine(caption, "center") for caption in captions if caption)


def _words(line: Line) -> str:
    """The text, with each footnote in brackets where it is cited."""
    return "".join(
        f"（{text_of(run.note)}）" if run.note else run.text for run in line if not run.picture
    )
