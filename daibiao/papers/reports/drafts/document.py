"""The stored form of a paper: its text, and the annotations on its values and paragraphs."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from daibiao.lib.paragraph_merge import align, is_same_line
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.fields import (
    Field,
    TemplatePlace,
    ValueLink,
    follow_fields,
    overlap,
)
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.origins import with_origins
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.links import Link, merge_links

type StoredScope = tuple[str, str]  # a subject and some months: `scopes/paragraph_scope.py`


@dataclass(frozen=True)
class Document:
    """A stored paper: its text (`draft`) and the annotations on its spans and paragraphs.

    `fields` are the spans that refer to a recorded value or were a template's blank, by offsets in
    the text. `scopes` gives the deputy, group, home or session and the months that a paragraph is
    limited to, by its index. `tree.py` stores each annotation on the node that it belongs to.
    """

    draft: Draft
    fields: tuple[Field, ...] = ()
    notes: tuple[MarginNote, ...] = ()
    scopes: Mapping[int, StoredScope] = field(default_factory=dict)

    @cached_property
    def places(self) -> list[TemplatePlace]:
        return sorted(one for one in self.fields if isinstance(one, TemplatePlace))

    @cached_property
    def linked_values(self) -> list[ValueLink]:
        linked = (one for one in self.fields if isinstance(one, ValueLink))
        return sorted(linked, key=lambda one: (one.start, one.key))

    @cached_property
    def links(self) -> dict[str, Link]:
        """Which recorded value each number of the text means, by the number's key."""
        return {one.key: one.link for one in self.linked_values}

    @property
    def left_spans(self) -> frozenset[tuple[int, int]]:
        """The spans of the blanks that the clerk chose to leave empty."""
        return frozenset((one.start, one.end) for one in self.places if one.is_left)

    @property
    def held_starts(self) -> frozenset[int]:
        """The offsets of the live values (chips) that a recount must not change."""
        return frozenset(one.start for one in self.places if one.is_held)

    def with_places(self, places: Iterable[TemplatePlace]) -> Document:
        """Return a copy with `places` as its record of the template's blanks and old values."""
        return replace(self, fields=(*dict.fromkeys(places), *self.linked_values))

    def with_links(self, values: Iterable[ValueLink]) -> Document:
        """Return a copy with these links added. A model's link never replaces the clerk's."""
        new = {value.key: value for value in values}
        links = merge_links(self.links, {key: value.link for key, value in new.items()})
        kept = [
            value
            for value in self.linked_values
            if value.key not in new and not any(overlap(value, other) for other in new.values())
        ]
        added = (replace(value, link=links[key]) for key, value in new.items() if key in links)
        return replace(self, fields=(*self.places, *kept, *added))

    def with_text(self, draft: Draft, marked: Sequence[Field] = ()) -> Document:
        """Return a copy with a new text, and all annotations moved to their positions in it.

        `marked` are the annotated spans that the editor sent with that text. Known ones keep their
        stored attributes and only move; others are added, such as one that an undo brought back.
        Spans that the editor did not send are located by comparing the two texts, and so are the
        paragraphs' positions in the original file. An edit whose spans are known needs no
        comparison: see `edits.py`.
        """
        draft = with_origins(draft, self.draft)
        known, sent = {span.id: span for span in self.fields}, {span.id for span in marked}
        unmarked = [span for span in self.fields if span.id not in sent]
        fields = follow_fields(unmarked, self.draft.text, draft.text)
        fields += (
            replace(known[span.id], start=span.start, end=span.end)
            for span in marked
            if span.id in known
        )
        brought = [
            span
            for span in marked
            if span.id not in known and not any(_replaces(other, span) for other in fields)
        ]
        moved = self._moved_paragraphs(draft) if self.notes or self.scopes else {}
        return Document(
            draft,
            (*dict.fromkeys([*fields, *brought]),),
            tuple(replace(note, paragraph=moved[note.paragraph]) for note in self.notes),
            self._scopes_in(draft, moved) if self.scopes else {},
        )

    def _moved_paragraphs(self, draft: Draft) -> dict[int, int]:
        """Map each old paragraph index to that in `draft`; a deleted one gets its successor's."""
        old, new = (
            [paragraph.text for paragraph in text.paragraphs] for text in (self.draft, draft)
        )
        pairs, indexes = align(old, new), {text: index for index, text in enumerate(new)}
        moved, following = {}, 0
        for index, text in enumerate(old):
            following = pairs[index] + 1 if index in pairs else following
            moved[index] = pairs.get(index, indexes.get(text, min(following, len(new) - 1)))
        return moved

    def _scopes_in(self, draft: Draft, moved: Mapping[int, int]) -> dict[int, StoredScope]:
        """Return whom and which months each paragraph of `draft` is limited to, after the edit."""
        by_identity = {
            sentence.identity: self.scopes[sentence.paragraph]
            for sentence in sentences_of(self.draft)
            if sentence.paragraph in self.scopes
        }
        is_edited = {
            index: is_same_line(self.draft.paragraphs[index].text, draft.paragraphs[at].text)
            for index, at in moved.items()
            if index in self.scopes
        }
        edited = {moved[index]: scope for index, scope in self.scopes.items() if is_edited[index]}
        return edited | {
            sentence.paragraph: by_identity[sentence.identity]
            for sentence in sentences_of(draft)
            if sentence.identity in by_identity
        }


def _replaces(stored: Field, other: Field) -> bool:
    """Return whether `stored` makes `other` redundant: the same link key, or overlapping blanks."""
    if isinstance(stored, ValueLink):
        return isinstance(other, ValueLink) and stored.key == other.key
    return isinstance(other, TemplatePlace) and overlap(stored, other)
