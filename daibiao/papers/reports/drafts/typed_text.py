"""Parse the untrusted text that a page sends: the editor's tree, or the lines of a text box."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.lib.refusal import Refused
from daibiao.lib.word_changes import find_changes, pair_lines
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    Chip,
    Draft,
    Paragraph,
    Piece,
    chip,
    merge_text,
    without_controls,
)
from daibiao.papers.reports.drafts.edits import Edit, apply_edits, is_empty
from daibiao.papers.reports.drafts.fields import follow_fields
from daibiao.papers.reports.drafts.schema import parse_tree
from daibiao.papers.reports.drafts.tidying import WHITESPACE
from daibiao.papers.reports.drafts.tree import TooManyCells, load_edited
from daibiao.text.documents.outline import classify_heading

MAX_TEXT_CHARS = 400_000
MAX_TREE_BYTES = 12_000_000  # a list of 30,000 cells takes about a third of it
PICTURE_LINE = "（图片）"
TOO_LONG = "文字太长，存不下。请分成几份报告。"
_LINE_BREAK = re.compile(r"\r\n|\r|\n")


class NoDraft(Refused):
    """The submitted text is malformed or too long."""


def from_page(sent: str) -> Document:
    """Parse the editor's JSON into a document with its annotated spans. Raises NoDraft."""
    if len(sent.encode(errors="replace")) > MAX_TREE_BYTES:
        raise NoDraft(TOO_LONG)
    try:
        edited = load_edited(parse_tree(sent))
    except TooManyCells as error:
        raise NoDraft(TOO_LONG) from error
    except ValueError as error:
        raise NoDraft("收到的正文不完整，没有保存。请刷新页面后再试。") from error
    draft = _tidy_draft(edited.draft.paragraphs)
    return Document(draft, tuple(follow_fields(edited.fields, edited.draft.text, draft.text)))


def as_lines(draft: Draft) -> str:
    """Return the draft for a plain text box, with one line for each paragraph."""
    return "\n".join(map(_line_of, draft.paragraphs))


def from_lines(text: str, known: Draft) -> Draft:
    """Return the draft typed into a plain text box that first showed `known`. Raises NoDraft.

    A line that was kept, moved or edited keeps its kind, its pictures and footnotes, and its
    untouched live values (chips).
    """
    if len(text) > 2 * MAX_TEXT_CHARS:
        raise NoDraft(TOO_LONG)
    lines = [line for line in _LINE_BREAK.split(text) if line.strip(WHITESPACE)]
    shown = [*map(_line_of, known.paragraphs)]
    sources = {after: before for before, after in pair_lines(shown, lines).items()}
    unchanged = dict(zip(shown, known.paragraphs, strict=True))
    typed = []
    for index, line in enumerate(lines):
        if index in sources and shown[sources[index]] == line:
            typed.append(known.paragraphs[sources[index]])
        elif line in unchanged:
            typed.append(unchanged[line])
        elif index in sources and known.paragraphs[sources[index]].text:
            typed.append(_retyped(known.paragraphs[sources[index]], line))
        else:
            kind = "row" if "\t" in line.strip() else classify_heading(line.strip())[0].value
            typed.append(Paragraph(kind, (line,)))
    return _tidy_draft(typed)


def _line_of(paragraph: Paragraph) -> str:
    return paragraph.text or PICTURE_LINE * bool(paragraph.pictures)


def _retyped(paragraph: Paragraph, line: str) -> Paragraph:
    """Return the paragraph with `line` as its text; a live value typed over becomes plain text."""
    draft, changes = Draft((paragraph,)), [*find_changes(paragraph.text, line)]
    touched = (chip for change in changes for chip in draft.chips_over(change.start, change.end))
    plain = apply_edits(Document(draft), (Edit(c.start, c.end, (c.chip.text,)) for c in touched))
    edits = (
        Edit(change.start, change.end, (line[change.new_start : change.new_end],))
        for change in changes
    )
    return apply_edits(plain, edits).draft.paragraphs[0]


def _tidy_draft(paragraphs: Iterable[Paragraph]) -> Draft:
    """Return a draft split at line breaks, without empty paragraphs. Raises NoDraft."""
    tidy = [
        Paragraph(paragraph.kind, pieces) if number else replace(paragraph, pieces=pieces)
        for paragraph in paragraphs
        for number, line in enumerate(_split_lines(paragraph.pieces))
        if (pieces := _trimmed(line))
    ]
    if sum(len(paragraph.text) for paragraph in tidy) > MAX_TEXT_CHARS:
        raise NoDraft(TOO_LONG)
    return Draft(tuple(tidy))


def _split_lines(pieces: Iterable[Piece]) -> Iterator[list[Piece]]:
    """Split a paragraph's content at line breaks, and remove control characters."""
    line: list[Piece] = []
    for piece in pieces:
        if not isinstance(piece, str):
            line.append(
                chip(piece.code, piece.text, piece.per) if isinstance(piece, Chip) else piece
            )
            continue
        first, *others = map(without_controls, _LINE_BREAK.split(piece))
        line.append(first)
        for text in others:
            yield line
            line = [text]
    yield line


def _trimmed(pieces: Iterable[Piece]) -> tuple[Piece, ...]:
    """Return a paragraph's content without spaces at either end; a row's empty cells stay."""
    stripped = list(merge_text(pieces))
    if stripped and isinstance(stripped[0], str):
        stripped[0] = stripped[0].lstrip(WHITESPACE)
    if stripped and isinstance(stripped[-1], str):
        stripped[-1] = stripped[-1].rstrip(WHITESPACE)
    merged = merge_text(stripped)
    return () if is_empty(merged) else merged
