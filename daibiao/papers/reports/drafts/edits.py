"""Replace spans of a document, moving its annotations by exact offsets rather than by a diff."""

from bisect import bisect_left
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Protocol

from daibiao.lib.word_changes import Change, follow_span
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
    piece_text,
    split_pieces,
)
from daibiao.papers.reports.drafts.fields import Field


@dataclass(frozen=True)
class Edit:
    """A replacement of the text at `start:end` by new content (`pieces`).

    `fields` are annotated spans to add, with offsets from the start of the new content. A line
    break in the span joins paragraphs, and one among the pieces splits a paragraph. Pictures and
    footnotes in the span stay, behind the pieces. Those at its start are moved if the pieces
    include them.
    """

    start: int
    end: int
    pieces: Sequence[Piece] = ()
    fields: Sequence[Field] = ()


class _Span(Protocol):
    @property
    def start(self) -> int: ...
    @property
    def end(self) -> int: ...


@dataclass(frozen=True)
class EditedDocument:
    """An edited `document`, with the offset changes made by each batch of edits."""

    document: Document
    batches: tuple[Sequence[Change], ...] = ()

    @property
    def text(self) -> str:
        return self.document.draft.text

    def then(self, edits: Iterable[Edit]) -> EditedDocument:
        """Return the result of applying one more batch of edits. Raises CutsAChip."""
        made = without_overlaps(edits)
        changes = [*_changes_of(made)]
        document = _applied(self.document, made, changes) if made else self.document
        return EditedDocument(document, (*self.batches, changes))

    def back(self, start: int, end: int) -> tuple[int, int]:
        """Map a span to the text before all edits, widened to cover whatever it replaced."""
        for changes in self._reversed:
            start, end = follow_span(start, end, changes)
        return start, end

    @cached_property
    def _reversed(self) -> list[list[Change]]:
        return [
            [
                Change(change.new_start, change.new_end, change.start, change.end)
                for change in changes
            ]
            for changes in reversed(self.batches)
        ]


def apply_edits(document: Document, edits: Iterable[Edit]) -> Document:
    """Return the document with all edits made at once; their offsets are those of its text.

    Of two that overlap, the one that begins first is made. A paragraph that no edit touches stays
    the same object, and an emptied one stays. Raises CutsAChip.
    """
    return EditedDocument(document).then(edits).document


def without_overlaps[S: _Span](spans: Iterable[S]) -> list[S]:
    """Return the spans in order, without any that begins before an earlier or longer one ends."""
    kept: list[S] = []
    for span in sorted(spans, key=lambda item: (item.start, -item.end)):
        if not kept or kept[-1].end <= span.start:
            kept.append(span)
    return kept


def _changes_of(edits: Iterable[Edit]) -> Iterator[Change]:
    shift = 0
    for edit in edits:
        start, size = edit.start + shift, sum(len(piece_text(piece)) for piece in edit.pieces)
        yield Change(edit.start, edit.end, start, start + size)
        shift += size - (edit.end - edit.start)


def _applied(document: Document, edits: Sequence[Edit], changes: Sequence[Change]) -> Document:
    old = document.draft
    lines = [*_edited_paragraphs(old, edits)]
    draft = Draft(tuple(paragraph for _, paragraph in lines))
    fields: list[Field] = []
    for field in document.fields:
        start, end = follow_span(field.start, field.end, changes)
        words = draft.text[start:end]
        if words == old.text[field.start : field.end] or (words and field.outlasts(words)):
            fields.append(replace(field, start=start, end=end))
    for edit, change in zip(edits, changes, strict=True):
        at = change.new_start
        fields += (
            replace(added, start=at + added.start, end=at + added.end) for added in edit.fields
        )
    sources = [source for source, _ in lines]
    notes = (
        replace(note, paragraph=min(bisect_left(sources, note.paragraph), len(lines) - 1))
        for note in document.notes
    )
    scopes = {
        at: document.scopes[source]
        for at, source in enumerate(sources)
        if source in document.scopes
    }
    return Document(draft, tuple(dict.fromkeys(fields)), tuple(notes), scopes)


def _edited_paragraphs(draft: Draft, edits: Sequence[Edit]) -> Iterator[tuple[int, Paragraph]]:
    """Yield each new paragraph with the index of the old one that it continues."""
    waiting, last = deque(edits), -1
    for first, paragraph in enumerate(draft.paragraphs):
        if first <= last:
            continue
        own, last = list[Edit](), first
        while waiting and draft.paragraph_at(waiting[0].start) == last:
            own.append(waiting.popleft())
            last = draft.paragraph_at(own[-1].end)
        yield from _edited_block(draft, first, last, own) if own else [(first, paragraph)]


def _edited_block(
    draft: Draft, first: int, last: int, edits: Sequence[Edit]
) -> Iterator[tuple[int, Paragraph]]:
    """Yield (old index, new paragraph) for paragraphs `first` to `last`, which the edits join."""
    rest = [piece for old in draft.paragraphs[first : last + 1] for piece in ("\n", *old.pieces)][
        1:
    ]
    done = draft.starts[first]
    begins, lines = [done], [list[Piece]()]  # with the old offset at which each line begins
    for edit in edits:
        before, inside, rest = split_pieces(rest, edit.start - done, edit.end - done)
        while before and isinstance(before[-1], DraftInset) and before[-1] in edit.pieces:
            before.pop()
        lines[-1] += before
        done = edit.end
        if draft.paragraph_at(edit.start) != draft.paragraph_at(done) and is_empty(lines[-1]):
            begins[-1] = done  # nothing is left of the upper paragraph
        for piece in edit.pieces:
            head, *others = piece.split("\n") if isinstance(piece, str) else [piece]
            lines[-1].append(head)
            lines += ([words] for words in others)
            begins += [done] * len(others)
        lines[-1] += (piece for piece in inside if isinstance(piece, DraftInset))
    lines[-1] += rest
    previous = -1
    for begin, pieces in zip(begins, lines, strict=True):
        source = draft.paragraph_at(begin)
        paragraph = replace(draft.paragraphs[source], pieces=merge_text(pieces))
        if source == previous:
            paragraph = _split_off(paragraph, begin - draft.starts[source])
        yield (previous := source), paragraph


def _split_off(paragraph: Paragraph, offset: int) -> Paragraph:
    """Return a split paragraph's later part, with its position in the file moved by `offset`."""
    origin = paragraph.origin if offset else None
    moved = origin and origin._replace(offset=origin.offset + offset)
    return replace(paragraph, recipe=None, origin=moved)


def is_empty(pieces: Iterable[Piece]) -> bool:
    """Return whether a paragraph's content is nothing but white space."""
    return all(isinstance(piece, str) and not piece.strip() for piece in pieces)
