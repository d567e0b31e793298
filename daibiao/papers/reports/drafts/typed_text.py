"""Parse the untrusted text that a page sends: the editor's tree, or the lines of a text box."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from difflib import SequenceMatcher

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    Chip,
    Draft,
    Paragraph,
    Piece,
    chip,
    merge_text,
    read_line,
    without_controls,
)
from daibiao.papers.reports.drafts.schema import parse_tree
from daibiao.papers.reports.drafts.tree import TooManyCells, load_edited
from daibiao.text.documents.outline import classify_heading

MAX_TEXT_CHARS = 400_000
MAX_TREE_BYTES = 12_000_000  # a list of 30,000 cells takes about a third of it
TOO_LONG = "文字太长，存不下。请分成几份报告。"
_LINE_BREAK = re.compile(r"\r\n|\r|\n")
_WHITESPACE = " \u3000\xa0\r"


class NoDraft(Refused):
    """The submitted text is malformed or too long."""


def from_page(sent: str) -> Document:
    """Parse the editor's JSON into a document with its links and blanks. Raises NoDraft."""
    if len(sent.encode(errors="replace")) > MAX_TREE_BYTES:
        raise NoDraft(TOO_LONG)
    try:
        edited = load_edited(parse_tree(sent))
    except TooManyCells as error:
        raise NoDraft(TOO_LONG) from error
    except ValueError as error:
        raise NoDraft("收到的正文不完整，没有保存。请刷新页面后再试。") from error
    return edited.with_text(_tidy_draft(edited.draft.paragraphs))


def from_lines(text: str, known: Draft) -> Draft:
    """Parse a plain text box into a draft; lines that match `known` keep their paragraph kind.

    Raises NoDraft.
    """
    lines = [line for line in _LINE_BREAK.split(text) if line.strip(_WHITESPACE)]
    kinds = (classify_heading(line.strip(_WHITESPACE))[0].value for line in lines)
    typed = [Paragraph(kind, read_line(line)) for kind, line in zip(kinds, lines, strict=True)]
    before = [paragraph.tokens for paragraph in known.paragraphs]
    for tag, a, b, c, d in SequenceMatcher(None, before, lines, autojunk=False).get_opcodes():
        if tag == "equal" or (tag == "replace" and b - a == d - c):
            pairs = zip(known.paragraphs[a:b], typed[c:d], strict=True)
            typed[c:d] = [replace(old, pieces=new.pieces) for old, new in pairs]
    return _tidy_draft(typed)


def _tidy_draft(paragraphs: Iterable[Paragraph]) -> Draft:
    """Return a draft split at line breaks, without empty paragraphs. Raises NoDraft."""
    tidy = [
        Paragraph(paragraph.kind, pieces, None if number else paragraph.recipe)
        for paragraph in paragraphs
        for number, line in enumerate(_split_lines(paragraph.pieces))
        if (pieces := _trimmed(line))
    ]
    if sum(len(paragraph.text) for paragraph in tidy) > MAX_TEXT_CHARS:
        raise NoDraft(TOO_LONG)
    return Draft(tuple(tidy))


def _split_lines(pieces: Iterable[Piece]) -> Iterator[list[Piece]]:
    """Yield the pieces of each line, without control characters."""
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
    """Return the pieces without blanks at both ends; the empty cells of a table's row stay."""
    stripped = list(merge_text(pieces))
    if stripped and isinstance(stripped[0], str):
        stripped[0] = stripped[0].lstrip(_WHITESPACE)
    if stripped and isinstance(stripped[-1], str):
        stripped[-1] = stripped[-1].rstrip(_WHITESPACE)
    merged = merge_text(stripped)
    return merged if any(not isinstance(p, str) or p.strip() for p in merged) else ()
