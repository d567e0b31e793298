"""Mask a draft: names and numbers as XX for publication, or people whom a viewer may not see."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from daibiao.lib.personal_numbers import find_numbers
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, Draft, DraftInset, Paragraph, piece_text
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.list_rows import is_list_code
from daibiao.papers.reports.facts.store import names_person
from daibiao.text.prose.quantities.slots import find_slots

MASK = "XX"
NO_PICTURE = "（图略）"
_PLACE_SUFFIX = re.compile(r"(?:镇|乡|街道|村|社区|县|区|市)$")


def mask_draft(draft: Draft, names: Iterable[str]) -> Draft:
    """Return the draft with XX for its numbers and for the `names` of places and people.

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
    edits += [Edit(found.start, found.end, (MASK,)) for found in find_numbers(text)]
    if names is not None:
        edits += [_mask_name(match) for match in names.finditer(text)]
    joins = (p for p in paragraph.pieces if not isinstance(p, DraftInset) or p.joins)
    plain = Draft((replace(paragraph, pieces=tuple(joins)),)).without_chips()
    return apply_edits(Document(plain), edits).draft.paragraphs[0]


def _mask_chips(paragraph: Paragraph) -> Iterator[Edit]:
    at = 0
    for piece in paragraph.pieces:
        start, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip) and _tells_something(piece):
            yield Edit(start, at, (MASK,))
        elif isinstance(piece, DraftInset) and piece.key:
            yield Edit(at, at, (NO_PICTURE,))


def _tells_something(chip: Chip) -> bool:
    """Whether a live value must be masked: a number, a person, or a listed record's cell."""
    return chip.is_quantity or names_person(chip.code) or is_list_code(chip.code)


def _mask_numbers(text: str) -> Iterator[Edit]:
    """Yield edits that mask each quantity but keep its unit; blanks stay."""
    for slot in find_slots(text):
        if not slot.is_placeholder:
            unit = len(slot.unit) if slot.text.endswith(slot.unit) else 0
            yield Edit(slot.start, slot.end - unit, (MASK,))


def _mask_name(match: re.Match[str]) -> Edit:
    """Return the edit that masks a name, keeping a suffix such as town or village: XX镇, XX村."""
    kind = _PLACE_SUFFIX.search(match[0])
    text = MASK + (kind[0] if kind else "X" if len(match[0]) > 2 else "")  # noqa: PLR2004
    return Edit(match.start(), match.end(), (text,))
