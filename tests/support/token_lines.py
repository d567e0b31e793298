"""A notation for papers in tests.

A chip is 【14#training.sessions】, or 【2.5#funds.spent/万】. A picture is 【图片#4f0c…/120】, a
footnote's mark 【注#】, and a merged cell 【并左#】 or 【并上#】.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from difflib import SequenceMatcher

from daibiao.papers.reports.drafts.draft import (
    CODE,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
)
from daibiao.text.documents.outline import classify_heading

_CHIP = re.compile(rf"【([^【】#\n]*)#({CODE})(?:/([万亿]))?】")
_INSET = re.compile(r"【图片#([0-9a-f]{16})/([1-9]\d{0,2})】|【注#】|【并([左上])#】")
_JOINS = {"左": "left", "上": "up"}


def token(piece: Piece) -> str:
    if isinstance(piece, str):
        return piece
    if isinstance(piece, Chip):
        return f"【{piece.text}#{piece.code}{piece.per and '/'}{piece.per}】"
    if piece.joins:
        return "【并左#】" if piece.joins == "left" else "【并上#】"
    return f"【图片#{piece.key}/{piece.width}】" if piece.key else "【注#】"


def tokens_of(paragraph: Paragraph) -> str:
    return "".join(map(token, paragraph.pieces))


def read_line(line: str) -> tuple[Piece, ...]:
    pieces, at = list[Piece](), 0
    for match in _CHIP.finditer(line):
        pieces += (
            *_with_insets(line[at : match.start()]),
            Chip(match[2], match[1], match[3] or ""),
        )
        at = match.end()
    return merge_text([*pieces, *_with_insets(line[at:])])


def _with_insets(text: str) -> Iterator[Piece]:
    at = 0
    for match in _INSET.finditer(text):
        yield text[at : match.start()]
        yield DraftInset(match[1] or "", int(match[2] or 0), _JOINS.get(match[3], ""))
        at = match.end()
    yield text[at:]


def from_token_lines(text: str, known: Draft) -> Draft:
    """Return the draft of these lines; one in the place of a `known` paragraph has its kind."""
    lines = [line for line in text.split("\n") if line.strip()]
    typed = [Paragraph(classify_heading(line)[0].value, read_line(line)) for line in lines]
    before = [*map(tokens_of, known.paragraphs)]
    for tag, a, b, c, d in SequenceMatcher(None, before, lines, autojunk=False).get_opcodes():
        if tag == "equal" or (tag == "replace" and b - a == d - c):
            pairs = zip(known.paragraphs[a:b], typed[c:d], strict=True)
            typed[c:d] = [replace(old, pieces=new.pieces) for old, new in pairs]
    return Draft(tuple(typed))
