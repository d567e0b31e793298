"""Serialise a draft for storage, and parse the untrusted one that the editor page sends."""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from typing import Any

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import (
    BODY,
    KINDS,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
    read_line,
)
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe
from daibiao.text.documents.outline import classify_heading

SentLine = tuple[str, str, ParagraphRecipe | None]
MAX_TEXT_CHARS = 400_000
_LINE_BREAK = re.compile(r"\r\n|\r|\n")
_WHITESPACE = " \u3000\xa0\r"


class NoDraft(Refused):
    """The submitted text is malformed or too long."""


def as_stored(draft: Draft) -> list[dict[str, Any]]:
    return [
        {"kind": paragraph.kind, "pieces": [_dump_piece(piece) for piece in paragraph.pieces]}
        | ({"recipe": paragraph.recipe.as_json()} if paragraph.recipe else {})
        for paragraph in draft.paragraphs
    ]


def _dump_piece(piece: Piece) -> Any:
    if isinstance(piece, str):
        return piece
    if isinstance(piece, DraftInset):
        joins = {"joins": piece.joins} if piece.joins else {}
        return {"picture": piece.key, "width": piece.width, **joins}
    return {"figure": piece.code, "said": piece.text, "per": piece.per}


def from_stored(stored: Iterable[dict[str, Any]]) -> Draft:
    return Draft(
        tuple(
            Paragraph(
                line["kind"],
                tuple(_read_piece(piece) for piece in line["pieces"]),
                _read_recipe(line.get("recipe")),
            )
            for line in stored
        )
    )


def _read_piece(stored: Any) -> Piece:
    if isinstance(stored, str):
        return stored
    if "picture" in stored:
        return DraftInset(stored["picture"], stored["width"], stored.get("joins", ""))
    return Chip(stored["figure"], stored["said"], stored["per"])


def _read_recipe(stored: object = None) -> ParagraphRecipe | None:
    return ParagraphRecipe.model_validate(stored) if stored else None


def for_page(draft: Draft) -> list[list[Any]]:
    """Return the draft as the editor loads it and `from_page` reads it."""
    return [[p.kind, p.tokens, p.recipe.as_json() if p.recipe else None] for p in draft.paragraphs]


def from_page(sent: str) -> Draft:
    """The editor's text: a JSON list of [kind, line with tokens, recipe?]. Raises NoDraft."""
    if len(sent) > 2 * MAX_TEXT_CHARS:
        raise NoDraft("文字太长，存不下。请分成几份报告。")
    try:
        pairs = json.loads(sent)
        lines = [(str(kind), str(line), _read_recipe(*rest)) for kind, line, *rest in pairs]
    except (ValueError, TypeError, RecursionError) as error:
        raise NoDraft("收到的正文不完整，没有保存。请刷新页面后再试。") from error
    return _build_draft(lines)


def from_lines(text: str, known: Draft) -> Draft:
    """Plain lines from a page without scripts; a line keeps the kind that it had before."""
    lines = [line for line in _LINE_BREAK.split(text) if line.strip(_WHITESPACE)]
    return _build_draft(_with_known_kinds(lines, known))


def _with_known_kinds(lines: Sequence[str], known: Draft) -> list[SentLine]:
    before = [paragraph.tokens for paragraph in known.paragraphs]
    sent: list[SentLine] = [
        (classify_heading(line.strip(_WHITESPACE))[0].value, line, None) for line in lines
    ]
    matched = SequenceMatcher(None, before, lines, autojunk=False).get_opcodes()
    for tag, a, b, c, d in matched:
        if tag == "equal" or (tag == "replace" and b - a == d - c):
            pairs = zip(known.paragraphs[a:b], lines[c:d], strict=True)
            sent[c:d] = [(old.kind, line, old.recipe) for old, line in pairs]
    return sent


def _build_draft(lines: Sequence[SentLine]) -> Draft:
    paragraphs = tuple(_paragraphs(lines))
    if sum(len(paragraph.text) for paragraph in paragraphs) > MAX_TEXT_CHARS:
        raise NoDraft("文字太长，存不下。请分成几份报告。")
    return Draft(paragraphs)


def _paragraphs(lines: Iterable[SentLine]) -> Iterator[Paragraph]:
    """A line break inside a paragraph begins a new one; empty ones go."""
    for kind, text, recipe in lines:
        for number, line in enumerate(_LINE_BREAK.split(text)):
            pieces = _trimmed(read_line(line))
            if pieces:
                yield Paragraph(kind if kind in KINDS else BODY, pieces, None if number else recipe)


def _trimmed(pieces: tuple[Piece, ...]) -> tuple[Piece, ...]:
    """The pieces without blanks at both ends; the empty cells of a table's row stay."""
    stripped = list(pieces)
    if stripped and isinstance(stripped[0], str):
        stripped[0] = stripped[0].lstrip(_WHITESPACE)
    if stripped and isinstance(stripped[-1], str):
        stripped[-1] = stripped[-1].rstrip(_WHITESPACE)
    merged = merge_text(stripped)
    return merged if any(not isinstance(p, str) or p.strip() for p in merged) else ()
