"""Convert a composed report to a draft: counted numbers become chips, lines become paragraphs."""

import re
from bisect import bisect_left
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.figures.codes import AS
from daibiao.papers.reports.drafts.draft import (
    BODY,
    MARGIN,
    NOTE,
    RECORD_PREFIX,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    chip,
    merge_text,
    piece_text,
    read_line,
)
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM
from daibiao.papers.reports.uploads.renewing.compose import RenewedText
from daibiao.papers.reports.uploads.renewing.edits import TextPiece
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, TOWN_FIGURE
from daibiao.papers.reports.uploads.structure import SourceInset, SourceStructure
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.prose.document import parse
from daibiao.text.prose.normalization.tidy import tidy_text

_WHITESPACE = " \u3000\xa0\r"
_NUMBER = re.compile(r"\d+(?:\.\d+)?")
NO_STRUCTURE = SourceStructure()
NAME_FIGURES = frozenset({TOWN_FIGURE, HOMES_FIGURE})


def draft_of(composed: RenewedText, structure: SourceStructure = NO_STRUCTURE) -> Draft:
    """Convert a filled or renewed text to a draft, with the headings and insets of `structure`."""
    insets = [replace(inset, at=composed.tidy.forth(inset.at)) for inset in structure.held]
    lines = list(_lines(composed, insets))
    is_past = (
        parse(composed.template).reported_year() != parse(composed.text).reported_year()
        or composed.is_of_another_time
    )
    source_lines = (
        list(_source_line_numbers(composed)) if structure != NO_STRUCTURE else [0] * len(lines)
    )
    if is_past:
        return _classified(lines, source_lines, structure, _mark_pictures)
    return _classified(lines, source_lines, structure)


def _classified(
    lines: Sequence[Sequence[Piece]],
    source_lines: Sequence[int],
    structure: SourceStructure,
    finish: Callable[[Sequence[Piece]], Sequence[Piece]] = tuple,
) -> Draft:
    """Return a draft with a paragraph for each non-blank line, classified as title, body etc."""
    line_texts = ["".join(map(piece_text, line)) for line in lines]
    text_lines = [
        n
        for n, line in enumerate(line_texts)
        if line.strip() and source_lines[n] not in structure.notes | structure.margins
    ]
    kinds = dict(zip(text_lines, classify_lines([line_texts[n] for n in text_lines]), strict=True))
    kinds |= {n: "row" for n in text_lines if _is_merged(lines[n]) and _is_text(kinds[n])}
    paragraphs = (
        Paragraph(
            _kind_of(kinds.get(n), line_texts[n], source_lines[n], structure),
            _stripped(finish(line)),
        )
        for n, line in enumerate(lines)
        if line_texts[n].strip() or any(isinstance(piece, DraftInset) for piece in line)
    )
    return Draft(tuple(paragraphs))


def draft_as_written(text: str, structure: SourceStructure, clean: Callable[[str], str]) -> Draft:
    """Convert a paper without renewing it. `clean` is applied to the words of each line."""
    tidy = tidy_text(text)
    insets = deque(replace(inset, at=tidy.forth(inset.at)) for inset in structure.held)
    ends = [number for number, sign in enumerate(text) if sign == "\n"]
    lines: list[tuple[int, tuple[Piece, ...]]] = []
    for line in re.finditer("^.*", tidy.text, re.MULTILINE):
        pieces: list[Piece] = []
        at = line.start()
        while insets and insets[0].at <= line.end():
            inset = insets.popleft()
            pieces += read_line(clean(tidy.text[at : inset.at]))
            pieces.append(DraftInset(inset.key, inset.width, inset.joins))
            at = inset.at
        pieces += read_line(clean(tidy.text[at : line.end()]))
        if any(not isinstance(piece, str) or piece.strip() for piece in pieces):
            source_line = bisect_left(ends, tidy.back(line.start(), line.start())[0])
            lines.append((source_line, _stripped(pieces)))
    return _classified([pieces for _, pieces in lines], [number for number, _ in lines], structure)


def _mark_pictures(line: Iterable[Piece]) -> list[Piece]:
    """Return the line with a "last year's" mark after each picture, for the clerk to review."""
    marked: list[Piece] = []
    for piece in line:
        marked += [piece, MARK] if isinstance(piece, DraftInset) and piece.key else [piece]
    return marked


def _is_merged(line: Iterable[Piece]) -> bool:
    return any(isinstance(piece, DraftInset) and piece.joins for piece in line)


def _is_text(kind: str) -> bool:
    return kind == BODY or kind.startswith("heading")


def _kind_of(kind: str | None, line_text: str, number: int, structure: SourceStructure) -> str:
    """Return the paragraph kind, preferring Word's heading level. Pictures in cells are a row."""
    if number in structure.margins:
        return MARGIN
    if kind is None:
        is_note = number in structure.notes and line_text.strip()
        return NOTE if is_note else "row" if "\t" in line_text else BODY
    level = structure.headings.get(number, 0)
    return f"heading{level}" if level and _is_text(kind) else kind


def _source_line_numbers(composed: RenewedText) -> Iterator[int]:
    """Yield the source line number of each line of the new text."""
    ends = [number for number, sign in enumerate(composed.tidy.given) if sign == "\n"]
    at = 0
    for line in composed.text.split("\n"):
        first = at + len(line) - len(line.lstrip())
        before = composed.tidy.back(*composed.edited.back(first, first + 1))[0]
        yield bisect_left(ends, before)
        at += len(line) + 1


def _lines(composed: RenewedText, insets: Sequence[SourceInset]) -> Iterator[list[Piece]]:
    line: list[Piece] = []
    for piece in _pieces(composed, insets):
        if not isinstance(piece, str):
            line.append(piece)
            continue
        first, *others = piece.split("\n")
        line.append(first)
        for text in others:
            yield line
            line = [text]
    yield line


def _pieces(composed: RenewedText, insets: Sequence[SourceInset]) -> Iterator[Piece]:
    """Yield text and chips, with each inset after the text that it followed in the template."""
    waiting = list(insets)
    for stretch in composed.edited.pieces:
        text, at = composed.text[stretch.start : stretch.end], stretch.old_start
        if stretch.edit is not None:
            yield from _pieces_of_edit(stretch, text)
        while waiting and waiting[0].at <= stretch.old_end:
            inset = waiting.pop(0)
            if stretch.edit is None:
                yield text[at - stretch.old_start : inset.at - stretch.old_start]
                at = inset.at
            yield DraftInset(inset.key, inset.width, inset.joins)
        if stretch.edit is None:
            yield text[at - stretch.old_start :]


def _pieces_of_edit(stretch: TextPiece, stretch_text: str) -> Iterator[Piece]:
    edit = stretch.edit
    if edit is None or edit.figure is None or edit.is_open:
        yield stretch_text
    elif (
        edit.figure in {*NAME_FIGURES, COLUMN_SUM}
        or AS in edit.figure
        or edit.figure.startswith(RECORD_PREFIX)
    ):
        yield chip(edit.figure, stretch_text)
    elif edit.per:
        yield chip(edit.figure, stretch_text, edit.per)
    else:
        yield from chip_and_unit(edit.figure, stretch_text)


def chip_and_unit(code: str, number_and_unit: str) -> tuple[Piece, ...]:
    """Split 14场次 into a chip and its unit. For 2.5万元 the chip also records the 万."""
    match = _NUMBER.match(number_and_unit)
    if not match:
        return (number_and_unit,)
    unit = number_and_unit[match.end() :]
    return merge_text([chip(code, match[0], unit[0] if unit[:1] in {"万", "亿"} else ""), unit])


def _stripped(line: Sequence[Piece]) -> tuple[Piece, ...]:
    pieces = list(merge_text(line))
    if isinstance(pieces[0], str):
        pieces[0] = pieces[0].lstrip(_WHITESPACE)
    if isinstance(pieces[-1], str):
        pieces[-1] = pieces[-1].rstrip(_WHITESPACE)
    return merge_text(pieces)
