"""Place a draft's footnotes, pictures and captions in the typeset paper."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from types import MappingProxyType

from daibiao.papers.reports.drafts.draft import NOTE, DraftInset, Paragraph
from daibiao.text.documents.page_standard import TEXT_HEIGHT, TEXT_WIDTH
from daibiao.text.documents.paper import Block, Join, Kind, Line, Picture, Run, text_of

Pair = tuple[Paragraph, Line]
NO_PICTURES: Mapping[str, Picture] = MappingProxyType({})
MISSING_PICTURE = "（图略）"
MAX_CAPTION_CHARS = 40
_OVER_A_TABLE = re.compile(r"^表\s*\d|表(?:（[^（）]*）)?$")
CELL_PADDING_MM = 4
MAX_PICTURE_HEIGHT = TEXT_HEIGHT.amount * 0.8  # its caption stays on the same page


def inset_run(piece: DraftInset, pictures: Mapping[str, Picture]) -> Run:
    """Return the run for a picture, footnote reference or cell merge; pictures fit the page."""
    if piece.joins:
        return Run("", joins=Join(piece.joins))
    if not piece.key:
        return Run("", note=(Run(""),))  # its words come from with_notes
    picture = pictures.get(piece.key)
    if picture is None:
        return Run(MISSING_PICTURE)
    width = min(piece.width, TEXT_WIDTH.amount, MAX_PICTURE_HEIGHT * picture.width / picture.height)
    return Run(
        MISSING_PICTURE,
        picture=Picture(picture.content, width, width * picture.height / picture.width),
    )


def fit_pictures(rows: Sequence[tuple[Line, ...]]) -> tuple[tuple[Line, ...], ...]:
    """Return the table rows with each picture shrunk to fit its cell."""
    max_width = TEXT_WIDTH.amount / max(map(len, rows)) - CELL_PADDING_MM
    return tuple(
        tuple(tuple(_limit_width(run, max_width) for run in cell) for cell in row) for row in rows
    )


def _limit_width(run: Run, max_width: float) -> Run:
    picture = run.picture
    if picture is None or picture.width <= max_width:
        return run
    return replace(
        run, picture=Picture(picture.content, max_width, max_width * picture.height / picture.width)
    )


def with_notes(pairs: Sequence[Pair]) -> list[Pair]:
    """Return the lines with each footnote paragraph attached to its reference in the text above.

    A footnote without a reference goes to the end of that text. If there are more references than
    footnotes, the first references are dropped.
    """
    result: list[Pair] = []
    above: list[Pair] = []
    for is_note, group in groupby(pairs, key=lambda pair: pair[0].kind == NOTE):
        if is_note:
            result += _attach_notes(above, [line for _, line in group])
            above = []
        else:
            above = list(group)
    return result + _attach_notes(above, [])


def _attach_notes(above: Sequence[Pair], notes: Sequence[Line]) -> list[Pair]:
    numbers = sum(bool(run.note) for _, line in above for run in line)
    pending = [*[()] * (numbers - len(notes)), *notes]
    result = [(paragraph, tuple(_fill_note_marks(line, pending))) for paragraph, line in above]
    if pending and result:
        paragraph, line = result[-1]
        result[-1] = paragraph, (*line, *map(_note_run, pending))
    return result


def _fill_note_marks(line: Line, notes: list[Line]) -> Iterator[Run]:
    for run in line:
        if not run.note:
            yield run
        elif words := notes.pop(0):
            yield _note_run(words)


def _note_run(words: Line) -> Run:
    """Return a footnote run; formats without footnotes show its text in brackets."""
    return Run(f"（注：{text_of(words).rstrip('。')}）", note=words)


def mark_picture_captions(blocks: Sequence[Block]) -> Iterator[Block]:
    """Turn a short line below a picture into its caption."""
    is_below = False
    for block in blocks:
        is_caption = is_below and block.kind is Kind.BODY and may_be_caption(block.text)
        yield replace(block, kind=Kind.CAPTION) if is_caption else block
        is_below = block.kind is Kind.PICTURE


def mark_table_captions(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks, turning a title just above a table into a caption: ……情况表."""
    for block, below in zip(blocks, [*blocks[1:], None], strict=False):
        is_over = below is not None and below.kind is Kind.TABLE and block.kind is Kind.BODY
        is_caption = is_over and may_be_caption(block.text) and _OVER_A_TABLE.search(block.text)
        yield replace(block, kind=Kind.CAPTION) if is_caption else block


def may_be_caption(text: str) -> bool:
    return len(text) <= MAX_CAPTION_CHARS and not text.endswith(tuple("。；：，！？"))
