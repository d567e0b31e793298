"""Merge two drafts that were edited from the same one, paragraph by paragraph."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from enum import StrEnum

from daibiao.reports.drafts.draft import Draft, Paragraph
from daibiao.reports.revisions.diffing import align

Paragraphs = tuple[Paragraph, ...]


class Keep(StrEnum):
    OURS = "ours"
    THEIRS = "theirs"
    BOTH = "both"


@dataclass(frozen=True)
class Clash:
    """A place that both sides changed differently; a side that deleted it is empty."""

    theirs: Paragraphs
    ours: Paragraphs

    def settled(self, keep: Keep) -> Paragraphs:
        both = self.theirs + self.ours
        return {Keep.THEIRS: self.theirs, Keep.OURS: self.ours, Keep.BOTH: both}[keep]


@dataclass(frozen=True)
class MergedDraft:
    """The paragraphs in order, with a clash wherever a person has to choose."""

    parts: tuple[Paragraph | Clash, ...]

    @property
    def clashes(self) -> list[Clash]:
        return [part for part in self.parts if isinstance(part, Clash)]

    def settled(self, choices: Sequence[Keep] = ()) -> Draft:
        """Return the draft, given one choice for each clash."""
        remaining = iter(choices)
        paragraphs: list[Paragraph] = []
        for part in self.parts:
            paragraphs += part.settled(next(remaining)) if isinstance(part, Clash) else [part]
        return Draft(tuple(paragraphs))


def merge_drafts(base: Draft | None, theirs: Draft, ours: Draft) -> MergedDraft:
    """Return `base` with the changes of both sides. Without a base, every difference clashes.

    Edits within one paragraph are not combined: nobody would read the result before it is saved.
    """
    parts = _differences(theirs, ours) if base is None else _three_way(base, theirs, ours)
    return MergedDraft(tuple(parts))


def _three_way(base: Draft, theirs: Draft, ours: Draft) -> Iterator[Paragraph | Clash]:
    their_kept, their_added = _trace(base, theirs)
    our_kept, our_added = _trace(base, ours)
    for index in range(len(base.paragraphs) + 1):
        yield from _additions(their_added[index], our_added[index])
        old = _content(base.paragraphs[index : index + 1])
        their, our = their_kept.get(index, ()), our_kept.get(index, ())
        if _content(our) in (old, _content(their)):
            yield from their
        elif _content(their) == old:
            yield from our
        else:
            yield Clash(their, our)


def _additions(theirs: Paragraphs, ours: Paragraphs) -> Paragraphs:
    """Return what both sides inserted at one place; what both wrote stands once."""
    known = _content(theirs)
    return theirs + tuple(p for p in ours if (p.kind, p.tokens) not in known)


def _trace(base: Draft, edited: Draft) -> tuple[dict[int, Paragraphs], dict[int, Paragraphs]]:
    """Return by index in `base` what each paragraph became, and what was inserted before it."""
    pairs = align(*([p.tokens for p in draft.paragraphs] for draft in (base, edited)))
    origins = {new: old for old, new in pairs.items()}
    kept: dict[int, Paragraphs] = {}
    added: dict[int, Paragraphs] = defaultdict(tuple)
    following = 0
    for number, paragraph in enumerate(edited.paragraphs):
        # A new paragraph in the place of one that is gone is its rewrite, however unlike it.
        is_rewrite = following < len(base.paragraphs) and following not in pairs
        if number in origins or is_rewrite:
            index = origins.get(number, following)
            kept[index], following = (paragraph,), index + 1
        else:
            added[following] += (paragraph,)
    return kept, added


def _differences(theirs: Draft, ours: Draft) -> Iterator[Paragraph | Clash]:
    left, right = theirs.paragraphs, ours.paragraphs
    matcher = SequenceMatcher(None, _content(left), _content(right), autojunk=False)
    for tag, a, b, c, d in matcher.get_opcodes():
        yield from left[a:b] if tag == "equal" else [Clash(left[a:b], right[c:d])]


def _content(paragraphs: Paragraphs) -> list[tuple[str, str]]:
    """Leave out the recipes, which the server rewrites at each save."""
    return [(paragraph.kind, paragraph.tokens) for paragraph in paragraphs]
