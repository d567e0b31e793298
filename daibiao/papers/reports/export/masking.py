"""Mask a draft: names and numbers as XX in a copy for publication, or people for a reader."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from daibiao.lib.personal_numbers import find_numbers
from daibiao.papers.reports.drafts.draft import (
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    piece_text,
    read_line,
)
from daibiao.papers.reports.drafts.list_rows import is_list_code
from daibiao.papers.reports.facts.store import names_person
from daibiao.papers.reports.uploads.renewing.edits import TextEdit, apply_edits
from daibiao.text.prose.quantities.slots import find_slots

MASK = "XX"
NO_PICTURE = "（图略）"
_PLACE_SUFFIX = re.compile(r"(?:镇|乡|街道|村|社区|县|区|市)$")


def mask_draft(draft: Draft, names: Iterable[str]) -> Draft:
    """Mask the numbers and the `names` of the town, its villages, homes and people.

    Units, years, heading numbers and the names of laws stay. Pictures are removed, since they may
    show anyone.
    """
    known = sorted({name for name in names if len(name) > 1}, key=len, reverse=True)
    pattern = re.compile("|".join(map(re.escape, known))) if known else None
    return Draft(tuple(_mask_paragraph(paragraph, pattern) for paragraph in draft.paragraphs))


def hide_in_draft(draft: Draft, hide: Callable[[str], str]) -> Draft:
    """Return the draft with each paragraph's text changed by `hide`, which keeps its length."""
    return draft.with_words("\n".join(hide(paragraph.text) for paragraph in draft.paragraphs))


def _mask_paragraph(paragraph: Paragraph, names: re.Pattern[str] | None) -> Paragraph:
    text = paragraph.text
    edits = [*_mask_chips(paragraph), *_mask_numbers(text)]
    edits += [TextEdit(start=found.start, end=found.end, text=MASK) for found in find_numbers(text)]
    if names is not None:
        edits += [_mask_name(match) for match in names.finditer(text)]
    words = apply_edits(text, edits).text
    return replace(paragraph, pieces=read_line(words))


def _mask_chips(paragraph: Paragraph) -> Iterator[TextEdit]:
    at = 0
    for piece in paragraph.pieces:
        start, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip) and _tells_something(piece):
            yield TextEdit(start=start, end=at, text=MASK)
        elif isinstance(piece, DraftInset) and piece.key:
            yield TextEdit(start=at, end=at, text=NO_PICTURE)
        elif isinstance(piece, DraftInset) and piece.joins:
            yield TextEdit(start=at, end=at, text=piece.token)


def _tells_something(chip: Chip) -> bool:
    """Whether a chip must be masked: a number, a person, or a list cell that may identify one."""
    return chip.is_quantity or names_person(chip.code) or is_list_code(chip.code)


def _mask_numbers(text: str) -> Iterator[TextEdit]:
    """Mask each quantity except its unit; blanks stay."""
    for slot in find_slots(text):
        if not slot.is_placeholder:
            unit = len(slot.unit) if slot.text.endswith(slot.unit) else 0
            yield TextEdit(start=slot.start, end=slot.end - unit, text=MASK)


def _mask_name(match: re.Match[str]) -> TextEdit:
    """Mask a name, keeping the kind of place: XX镇, XX村."""
    kind = _PLACE_SUFFIX.search(match[0])
    text = MASK + (kind[0] if kind else "X" if len(match[0]) > 2 else "")  # noqa: PLR2004
    return TextEdit(start=match.start(), end=match.end(), text=text)
