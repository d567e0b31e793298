"""A copy for publication: names and numbers as XX, every other word as it was."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.prose.quantities.slots import find_slots
from daibiao.reports.drafts.draft import Chip, Draft, Inset, Paragraph, piece_text, read_line
from daibiao.reports.facts.store import names_person
from daibiao.reports.renewing.edits import Edit, apply

MASK = "XX"
NO_PICTURE = "（图略）"
_LAST = re.compile(r"(?:镇|乡|街道|村|社区|县|区|市)$")


def masked(draft: Draft, names: Iterable[str]) -> Draft:
    """`names` are those that the registers know: of the town, its villages, homes and people.

    The measure word stays, and so do years, headings' numbers and the names of laws. Pictures
    go: nobody can tell whom they show.
    """
    known = sorted({name for name in names if len(name) > 1}, key=len, reverse=True)
    pattern = re.compile("|".join(map(re.escape, known))) if known else None
    return Draft(tuple(_masked(paragraph, pattern) for paragraph in draft.paragraphs))


def _masked(paragraph: Paragraph, names: re.Pattern[str] | None) -> Paragraph:
    text = paragraph.text
    edits = [*_chips(paragraph), *_numbers(text)]
    edits += [] if names is None else [_name(match) for match in names.finditer(text)]
    words = apply(text, edits).text
    return replace(paragraph, pieces=read_line(words))


def _chips(paragraph: Paragraph) -> Iterator[Edit]:
    at = 0
    for piece in paragraph.pieces:
        start, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip) and (piece.is_number or names_person(piece.code)):
            yield Edit(start=start, end=at, text=MASK)
        elif isinstance(piece, Inset) and piece.key:
            yield Edit(start=at, end=at, text=NO_PICTURE)
        elif isinstance(piece, Inset) and piece.joins:
            yield Edit(start=at, end=at, text=piece.token)


def _numbers(text: str) -> Iterator[Edit]:
    """A quantity without its measure word; one that was already a blank stays."""
    for slot in find_slots(text):
        if not slot.is_placeholder:
            unit = len(slot.unit) if slot.text.endswith(slot.unit) else 0
            yield Edit(start=slot.start, end=slot.end - unit, text=MASK)


def _name(match: re.Match[str]) -> Edit:
    """XX镇, XX村: what kind of place it is may be known."""
    kind = _LAST.search(match[0])
    text = MASK + (kind[0] if kind else "X" if len(match[0]) > 2 else "")  # noqa: PLR2004
    return Edit(start=match.start(), end=match.end(), text=text)
