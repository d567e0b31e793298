"""Put the chips back into text that was edited without them, and notice the facts that changed."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from daibiao.documents.outline import classify_heading
from daibiao.reports.drafts.draft import (
    Chip,
    Draft,
    Inset,
    Paragraph,
    Piece,
    chip,
    merge_text,
    piece_text,
)
from daibiao.reports.revisions.comparison import Change
from daibiao.reports.revisions.diffing import Edit, edits_between

CONTEXT_CHARS = 4  # characters on each side by which a fact is known in another place
MAX_GROWTH = 6  # a changed name that grew by more is other words
_NUMBER = re.compile(r"\d+(?:\.\d+)?")
_QUANTITY = re.compile(r"[近约]?(?:\d+(?:\.\d+)?|[零一二两三四五六七八九十百千]+)[余多]?")


@dataclass(frozen=True)
class _Fact:
    """A chip or an inset of the old text, with the words around it."""

    piece: Chip | Inset
    start: int
    before: str
    after: str

    @property
    def end(self) -> int:
        return self.start + len(self.piece.text)


@dataclass
class Revision:
    """One change with its links.

    A changed fact keeps its link and has the new words, so the editor flags it against the records.
    """

    change: Change
    old: Paragraph | None
    changed: list[tuple[str, str]] = field(default_factory=list)
    dropped: list[str] = field(default_factory=list)
    links: list[tuple[int, Chip | Inset]] = field(default_factory=list)

    @property
    def paragraph(self) -> Paragraph:
        text, at = self.change.text, 0
        pieces: list[Piece] = []
        for start, piece in sorted(self.links, key=lambda link: (link[0], len(link[1].text))):
            pieces += [text[at:start], piece]
            at = max(at, start + len(piece.text))
        linked = merge_text([*pieces, text[at:]])
        if self.old:
            return replace(self.old, pieces=linked)
        return Paragraph("row" if "\t" in text else classify_heading(text)[0].value, linked)

    @property
    def new_numbers(self) -> list[str]:
        """The numbers that no record backs and that were not typed there before."""
        known = _typed_numbers(self.old) if self.old else []
        return [number for number in _typed_numbers(self.paragraph) if number not in known]

    def is_free(self, start: int, end: int) -> bool:
        return all(end <= at or at + len(piece.text) <= start for at, piece in self.links)


def _typed_numbers(paragraph: Paragraph) -> list[str]:
    return [
        n for piece in paragraph.pieces if isinstance(piece, str) for n in _NUMBER.findall(piece)
    ]


def relink(draft: Draft, changes: Sequence[Change]) -> list[Revision]:
    """Link each fact where it stayed, else where it moved to, else to what took its place."""
    revisions = [Revision(c, None if c.is_new else draft.paragraphs[c.index]) for c in changes]
    lost = [(r, *found) for r in revisions if r.old for found in _link_unmoved(r, r.old)]
    for context in (CONTEXT_CHARS, 2, 0):
        lost = [one for one in lost if not _link_moved(one[1], one[0], revisions, context)]
    for revision, fact, edits in lost:
        if not _link_changed(fact, revision, edits):
            revision.dropped.append(fact.piece.text + fact.after[: _is_number(fact)])
    return revisions


def apply_revisions(draft: Draft, revisions: Sequence[Revision]) -> Draft:
    """Return the draft with the revisions, which are in the order of the text."""
    for revision in reversed(revisions):
        at, new = revision.change.index, revision.paragraph
        stays = new.text.strip() or new.pictures
        draft = draft.spliced(at, at + (revision.old is not None), [new] if stays else [])
    return draft


def _is_number(fact: _Fact) -> bool:
    return isinstance(fact.piece, Chip) and fact.piece.is_number


def _facts(paragraph: Paragraph) -> Iterator[_Fact]:
    text, end = paragraph.text, 0
    for piece in paragraph.pieces:
        start, end = end, end + len(piece_text(piece))
        if not isinstance(piece, str):
            yield _Fact(
                piece,
                start,
                text[max(0, start - CONTEXT_CHARS) : start],
                text[end : end + CONTEXT_CHARS],
            )


def _shifted(offset: int, edits: Sequence[Edit]) -> int:
    inside = next((edit.start for edit in edits if edit.start < offset < edit.end), offset)
    return inside + sum(len(e.text) - (e.end - e.start) for e in edits if e.end <= inside)


def _link_unmoved(revision: Revision, old: Paragraph) -> Iterator[tuple[_Fact, list[Edit]]]:
    """Yield the facts that an edit touches."""
    text = revision.change.text
    edits = edits_between(old.text, text)
    for fact in _facts(old):
        at = _shifted(fact.start, edits)
        is_touched = any(e.start < fact.end and fact.start < e.end for e in edits)
        # The same digits before another measure word are another fact.
        unit = fact.after[: _is_number(fact)]
        is_adjacent = text.startswith(fact.piece.text + unit, at) or text[:at].endswith(fact.before)
        if isinstance(fact.piece, Inset) or (not is_touched and is_adjacent):
            revision.links.append((at, fact.piece))
        else:
            yield fact, edits


def _link_moved(fact: _Fact, home: Revision, revisions: Sequence[Revision], context: int) -> bool:
    """Without context only in its own paragraph, and only if one place fits."""
    before = re.escape(fact.before[len(fact.before) - context :]) if context else ""
    after = re.escape(fact.after[: max(context, _is_number(fact))])
    bare = rf"(?<![\d.])({re.escape(fact.piece.text)})"
    pattern = re.compile(f"(?:{before}|^){bare}(?={after}|$)" if context else f"{bare}(?={after})")
    places = [
        (revision, match.start(1))
        for revision in (revisions if context else [r for r in revisions if r is home or not r.old])
        for match in pattern.finditer(revision.change.text)
        if revision.is_free(*match.span(1))
    ]
    if not places or (not context and (len(places) > 1 or _find_changed_quantity(fact, home))):
        return False
    revision, at = places[0]
    revision.links.append((at, fact.piece))
    return True


def _find_changed_quantity(fact: _Fact, revision: Revision) -> tuple[int, int] | None:
    """Return where another quantity stands between the words of a number."""
    around = f"{re.escape(fact.before[-2:])}({_QUANTITY.pattern}){re.escape(fact.after[:1])}"
    matches = re.finditer(around, revision.change.text) if _is_number(fact) and fact.before else ()
    return next((m.span(1) for m in matches if revision.is_free(*m.span(1))), None)


def _replaced_in_place(fact: _Fact, edits: Sequence[Edit]) -> tuple[int, int] | None:
    inner = [edit for edit in edits if edit.start < fact.end and fact.start < edit.end]
    if not inner or inner[0].start < fact.start or inner[-1].end > fact.end:
        return None
    start = _shifted(fact.start, edits)
    growth = sum(len(edit.text) - (edit.end - edit.start) for edit in inner)
    is_small = growth <= max(MAX_GROWTH, len(fact.piece.text))
    return (start, start + len(fact.piece.text) + growth) if is_small else None


def _link_changed(fact: _Fact, revision: Revision, edits: Sequence[Edit]) -> bool:
    span = _replaced_in_place(fact, edits) or _find_changed_quantity(fact, revision)
    if span is None or not isinstance(fact.piece, Chip) or not revision.is_free(*span):
        return False
    new = revision.change.text[slice(*span)]
    if not new or chip("", new).text != new or (_is_number(fact) and not _QUANTITY.fullmatch(new)):
        return False
    revision.links.append((span[0], replace(fact.piece, text=new)))
    if new != fact.piece.text:
        revision.changed.append((fact.piece.text, new))
    return True
