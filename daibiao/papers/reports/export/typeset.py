"""Lay out a draft as an official paper, using its stored paragraph kinds."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby, pairwise

from daibiao.papers.reports.drafts.draft import (
    BODY,
    MARKS,
    ROWS,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    piece_text,
)
from daibiao.papers.reports.export.insets import (
    NO_PICTURES,
    Pair,
    fit_pictures,
    inset_run,
    mark_picture_captions,
    mark_table_captions,
    with_notes,
)
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.text.documents.assembly import assemble_paper
from daibiao.text.documents.column_widths import choose_orientation, column_shares
from daibiao.text.documents.outline import classify_heading
from daibiao.text.documents.paper import (
    Block,
    Kind,
    Line,
    Paper,
    Picture,
    Run,
    cells_of,
    split_line,
)
from daibiao.text.documents.table_grid import grid_of

TextRange = tuple[int, int]


def paper_of(
    draft: Draft,
    blanks: Sequence[TextRange] = (),
    dress: ReportLetterhead | None = None,
    pictures: Mapping[str, Picture] = NO_PICTURES,
) -> Paper:
    """Lay out a draft as an official document, ready to be written to a file.

    `blanks` are unfilled or unconfirmed ranges, highlighted like the review marks. A letterhead or
    imprint in `dress` replaces the one in the text.
    """
    blanks = sorted([*blanks, *(match.span() for match in MARKS.finditer(draft.text))])
    lines = [
        _line(p, at, blanks, pictures) for p, at in zip(draft.paragraphs, draft.starts, strict=True)
    ]
    pairs = with_notes(list(zip(draft.paragraphs, lines, strict=True)))
    named = [(paragraph.kind, line) for paragraph, line in pairs]
    paper = assemble_paper(named, lambda span: mark_table_captions([*_blocks(pairs[span])]))
    if dress:
        header, imprint = dress.header or paper.header, dress.imprint or paper.imprint
        paper = replace(paper, header=header, imprint=imprint)
    return choose_orientation(paper)


def _line(
    paragraph: Paragraph, at: int, blanks: Sequence[TextRange], pictures: Mapping[str, Picture]
) -> Line:
    runs: list[Run] = []
    for piece in paragraph.pieces:
        start, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip):
            is_open = any(first <= start and at <= last for first, last in blanks)
            runs.append(Run(piece.text, piece.code, is_open))
        elif isinstance(piece, DraftInset):
            runs.append(inset_run(piece, pictures))
        else:
            runs += _runs(piece, start, blanks)
    return tuple(runs)


def _runs(text: str, at: int, blanks: Sequence[TextRange]) -> Iterator[Run]:
    done, end = at, at + len(text)
    for first, last in blanks:
        start, stop = max(first, done), min(last, end)
        if start < stop:
            if start > done:
                yield Run(text[done - at : start - at])
            yield Run(text[start - at : stop - at], is_open=True)
            done = stop
    if done < end:
        yield Run(text[done - at :])


def _blocks(pairs: Iterable[Pair]) -> Iterator[Block]:
    inner = (p for p in pairs if p[0].level or p[0].kind == BODY or p[0].kind in ROWS)
    for kind, group in groupby(
        inner, key=lambda pair: pair[0].kind if pair[0].kind in ROWS else ""
    ):
        if kind == "row":
            yield _table([cells_of(line) for _, line in group])
        elif kind == "bar":
            yield from _charts([cells_of(line) for _, line in group])
        else:
            yield from mark_picture_captions([_block(*pair) for pair in group])


def _table(rows: Sequence[tuple[Line, ...]]) -> Block:
    """Return a table block with pictures fitted to equal columns, or else widths by content."""
    block = Block(Kind.TABLE, rows=fit_pictures(rows))
    has_pictures = any(run.picture for row in rows for cell in row for run in cell)
    return block if has_pictures else replace(block, widths=column_shares(grid_of(block)))


def _charts(rows: Sequence[tuple[Line, ...]]) -> Iterator[Block]:
    """Yield the charts; a row with a single cell is the title of the bars after it."""
    heads = [number for number, cells in enumerate(rows) if len(cells) == 1]
    for start, end in pairwise(sorted({0, *heads, len(rows)})):
        head = rows[start][0] if start in heads else ()
        bars = tuple(rows[start + (start in heads) : end])
        if bars:
            yield Block(Kind.CHART, head, rows=bars)


def _block(paragraph: Paragraph, line: Line) -> Block:
    if paragraph.is_pictured:
        return Block(Kind.PICTURE, line)
    if paragraph.level is None:
        return Block(Kind.BODY, line)
    head, tail = split_line(line, heading_length(paragraph))
    return Block(Kind(paragraph.kind), head, tail)


def heading_length(paragraph: Paragraph) -> int:
    """How many characters of a heading's paragraph are the heading; the rest is plain text."""
    text = paragraph.text
    length = classify_heading(text)[1]
    stop = text.find("。") + 1
    return length or stop or len(text)
