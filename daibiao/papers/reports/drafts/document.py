"""A paper as it is stored: its text, and all that belongs to its values and paragraphs."""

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
    """A stored paper: its `draft` with links, template blanks, margin notes and scopes.

    `fields` (links and blanks) are placed by offsets in the draft's text. `scopes` gives the
    subject and months that a paragraph is limited to, by its index. `tree.py` stores each on its
    own node.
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
        """The links by the keys of their values."""
        return {one.key: one.link for one in self.linked_values}

    @property
    def left_spans(self) -> frozenset[tuple[int, int]]:
        """The spans of the blanks that the clerk chose to leave empty."""
        return frozenset((one.start, one.end) for one in self.places if one.is_left)

    @property
    def held_starts(self) -> frozenset[int]:
        """The offsets of the chips that a recount must not change."""
        return frozenset(one.start for one in self.places if one.is_held)

    def with_places(self, places: Iterable[TemplatePlace]) -> Document:
        """Return a copy with its template positions replaced by these."""
        return replace(self, fields=(*dict.fromkeys(places), *self.linked_values))

    def with_links(self, values: Iterable[ValueLink]) -> Document:
        """Return a copy with these links added. A model's link never replaces the clerk's."""
        new = {one.key: one for one in values}
        links = merge_links(self.links, {key: one.link for key, one in new.items()})
        kept = [
            one
            for one in self.linked_values
            if one.key not in new and not any(overlap(one, other) for other in new.values())
        ]
        added = (replace(one, link=links[key]) for key, one in new.items() if key in links)
        return replace(self, fields=(*self.places, *kept, *added))

    def with_text(self, draft: Draft, marked: Sequence[Field] = ()) -> Document:
        """Return a copy with a new text, and its fields, notes, scopes and origins to match.

        `marked` are the fields that the editor sent with that text. Known ones keep their stored
        attributes and only move; others are added, such as one that an undo brought back. Fields
        that the editor did not send are placed by comparing the two texts, and so are origins.
        An edit whose spans are known needs no comparison: see `edits.py`.
        """
        draft = with_origins(draft, self.draft)
        known, sent = {one.id: one for one in self.fields}, {one.id for one in marked}
        unmarked = [one for one in self.fields if one.id not in sent]
        fields = follow_fields(unmarked, self.draft.text, draft.text)
        fields += (
            replace(known[one.id], start=one.start, end=one.end)
            for one in marked
            if one.id in known
        )
        brought = [
            one
            for one in marked
            if one.id not in known and not any(_replaces(other, one) for other in fields)
        ]
        moved = self._moved_paragraphs(draft) if self.notes or self.scopes else {}
        return Document(
            draft,
            (*dict.fromkeys([*fields, *brought]),),
            tuple(replace(note, paragraph=moved[note.paragraph]) for note in self.notes),
            self._scopes_in(draft, moved) if self.scopes else {},
        )

    def _moved_paragraphs(self, draft: Draft) -> dict[int, int]:
        """Return each paragraph's index in the draft; for a deleted one, that of its successor."""
        old, new = ([one.text for one in text.paragraphs] for text in (self.draft, draft))
        pairs, indexes = align(old, new), {text: index for index, text in enumerate(new)}
        moved, following = {}, 0
        for index, text in enumerate(old):
            following = pairs[index] + 1 if index in pairs else following
            moved[index] = pairs.get(index, indexes.get(text, min(following, len(new) - 1)))
        return moved

    def _scopes_in(self, draft: Draft, moved: Mapping[int, int]) -> dict[int, StoredScope]:
        """Return the scopes by paragraph of `draft`, each following its sentences or paragraph."""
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
