"""Merge two drafts that were edited from the same one, paragraph by paragraph."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from enum import StrEnum

from daibiao.lib.paragraph_merge import Content, Take, merge_paragraphs
from daibiao.papers.reports.drafts.draft import Draft, Paragraph

Paragraphs = tuple[Paragraph, ...]


class MergeSide(StrEnum):
    OURS = "ours"
    THEIRS = "theirs"
    BOTH = "both"


@dataclass(frozen=True)
class MergeClash:
    """Paragraphs that both sides changed differently; a side that deleted them is empty."""

    theirs: Paragraphs
    ours: Paragraphs

    def settled(self, keep: MergeSide) -> Paragraphs:
        both = self.theirs + self.ours
        return {MergeSide.THEIRS: self.theirs, MergeSide.OURS: self.ours, MergeSide.BOTH: both}[
            keep
        ]


@dataclass(frozen=True)
class MergedDraft:
    """The result of merging two drafts: paragraphs, and conflicts where a person has to choose."""

    parts: tuple[Paragraph | MergeClash, ...]

    @property
    def clashes(self) -> list[MergeClash]:
        return [part for part in self.parts if isinstance(part, MergeClash)]

    def settled(self, choices: Sequence[MergeSide] = ()) -> Draft:
        """Return the merged draft, given the side to keep for each clash in order."""
        remaining = iter(choices)
        paragraphs: list[Paragraph] = []
        for part in self.parts:
            paragraphs += part.settled(next(remaining)) if isinstance(part, MergeClash) else [part]
        return Draft(tuple(paragraphs))


def merge_drafts(base: Draft | None, theirs: Draft, ours: Draft) -> MergedDraft:
    """Return `base` with the changes of both sides. Without a base, every difference clashes.

    Edits within one paragraph are not combined: nobody would read the result before it is saved.
    """
    parts = _differences(theirs, ours) if base is None else _three_way(base, theirs, ours)
    return MergedDraft(tuple(parts))


def _three_way(base: Draft, theirs: Draft, ours: Draft) -> Iterator[Paragraph | MergeClash]:
    contents = (_content(draft.paragraphs) for draft in (base, theirs, ours))
    for place in merge_paragraphs(*contents):
        their = () if place.theirs is None else (theirs.paragraphs[place.theirs],)
        our = () if place.ours is None else (ours.paragraphs[place.ours],)
        if place.take is Take.THEIRS:
            yield from their
        elif place.take is Take.OURS:
            yield from our
        else:
            yield MergeClash(their, our)


def _differences(theirs: Draft, ours: Draft) -> Iterator[Paragraph | MergeClash]:
    left, right = theirs.paragraphs, ours.paragraphs
    matcher = SequenceMatcher(None, _content(left), _content(right), autojunk=False)
    for tag, a, b, c, d in matcher.get_opcodes():
        yield from left[a:b] if tag == "equal" else [MergeClash(left[a:b], right[c:d])]


def _content(paragraphs: Paragraphs) -> list[Content]:
    """Return each paragraph's kind and content for comparing, without its generation settings."""
    return [Content(one.text, repr((one.kind, one.pieces))) for one in paragraphs]
