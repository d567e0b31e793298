"""Merge a sent form with the form as it would be drawn now. Nothing here touches the database.

"Base" is the form as it was drawn, "mine" is what was sent, and "theirs" is what is stored now.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from typing import NamedTuple

from daibiao.web.form_safety.html_forms import EDITABLE, Field, HtmlForm, Kind, Values
from daibiao.web.form_safety.versions import (
    Digests,
    FormVersion,
    digest,
    digest_layout,
    digest_values,
    is_row_version,
    is_single_text,
    split_paragraphs,
)


class Passage(NamedTuple):
    """Consecutive paragraphs of a merged text; the two sides are equal unless they conflict."""

    mine: list[str]
    theirs: list[str]


@dataclass(frozen=True)
class Conflict:
    """A field that both changed differently. `passages` is set for a text area."""

    name: str
    mine: Sequence[str]
    theirs: Sequence[str]
    passages: Sequence[Passage] = ()

    @property
    def both_texts(self) -> str:
        """The merged text with both sides of each disputed passage, the stored one first."""
        lines: list[str] = []
        for passage in self.passages:
            lines += passage.theirs + [line for line in passage.mine if line not in passage.theirs]
        return "\n".join(lines)


@dataclass
class Merge:
    """The values to save, the fields that others changed, and the conflicts.

    If `rows_changed`, nothing was merged and every difference is a conflict.
    """

    values: dict[str, list[str]]
    changed_by_others: list[str] = field(default_factory=list)
    conflicts: list[Conflict] = field(default_factory=list)
    rows_changed: bool = False


def merge_form(sent: Values, version: FormVersion, current: HtmlForm, earlier: Digests) -> Merge:
    """Return `sent` merged with the changes that `current` shows since `version`.

    `earlier` holds the digests of what the same form saved before, as after Back and a correction;
    those changes are the sender's own.
    """
    merge = Merge({name: list(values) for name, values in sent.items()})
    editable = {name: found for name, found in current.fields.items() if found.kind in EDITABLE}
    for name, found in editable.items():
        base, theirs = version.values.get(name, []), digest_values(found, found.values)
        mine = digest_values(found, sent.get(name, ()))
        own = _digest_earlier(found, earlier.get(name, [])) if earlier else base
        if theirs not in (base, mine, own):
            merge.changed_by_others.append(name)
    if merge.changed_by_others and digest_layout(current) != version.layout:
        merge.rows_changed = True
        merge.conflicts = [
            Conflict(name, sent.get(name, ()), editable[name].values)
            for name in merge.changed_by_others
        ]
    else:
        for name in merge.changed_by_others:
            _merge_field(merge, name, editable[name], version.values.get(name, []))
    merge.values |= {name: f.values for name, f in current.fields.items() if is_row_version(f)}
    return merge


def digest_sent(sent: Values) -> Digests:
    """Return digests of sent values without knowing their controls: one for each line."""
    return {name: _digest_lines(values) for name, values in sent.items()}


def _digest_lines(values: Sequence[str]) -> list[str]:
    return [digest(line) for value in values for line in split_paragraphs(value) or [""]]


def _digest_earlier(found: Field, lines: list[str]) -> list[str]:
    if found.kind is Kind.SET:
        return sorted(set(lines))
    return lines if any(lines) else []


def _merge_field(merge: Merge, name: str, found: Field, base: list[str]) -> None:
    mine, theirs = merge.values.get(name, []), found.values
    if digest_values(found, mine) == base:
        merge.values[name] = theirs
    elif found.kind is Kind.SET:
        kept = [value for value in mine if value in theirs or digest(value) not in base]
        added = [value for value in theirs if value not in mine and digest(value) not in base]
        merge.values[name] = kept + added
    elif is_single_text(found):
        passages = merge_paragraphs(base, "\n".join(mine), theirs[0])
        if any(passage.mine != passage.theirs for passage in passages):
            merge.conflicts.append(Conflict(name, mine, theirs, passages))
        else:
            merge.values[name] = ["\n".join(line for p in passages for line in p.mine)]
    elif (merged := _merge_by_position(base, mine, theirs)) is not None:
        merge.values[name] = merged
    else:
        merge.conflicts.append(Conflict(name, mine, theirs))


def _merge_by_position(base: list[str], mine: list[str], theirs: list[str]) -> list[str] | None:
    """Merge a column of equally named boxes; None if both changed the same box."""
    before = base or [""] * len(theirs)
    if not len(before) == len(mine) == len(theirs):
        return None
    merged = []
    for old, my_value, their_value in zip(before, mine, theirs, strict=True):
        if digest(my_value) == old:
            merged.append(their_value)
        elif digest(their_value) in {old, digest(my_value)}:
            merged.append(my_value)
        else:
            return None
    return merged


class _Edit(NamedTuple):
    """The base paragraphs from `start` to `end` became `length` others on one side."""

    start: int
    end: int
    side: int
    length: int


def merge_paragraphs(base: Sequence[str], mine: str, theirs: str) -> list[Passage]:
    """Merge two edits of a text, of which `base` holds the paragraphs' digests."""
    sides = split_paragraphs(mine), split_paragraphs(theirs)
    edits = sorted(edit for side in (0, 1) for edit in _find_edits(base, sides[side], side))
    passages: list[Passage] = []
    position, offsets = 0, [0, 0]  # a base index plus the offset is the index on that side
    for start, end, group in _group_overlapping(edits):
        unchanged = sides[0][position + offsets[0] : start + offsets[0]]
        starts = [start + offset for offset in offsets]
        for edit in group:
            offsets[edit.side] += edit.length - (edit.end - edit.start)
        texts = [sides[side][starts[side] : end + offsets[side]] for side in (0, 1)]
        editors = {edit.side for edit in group}
        if len(editors) == 1 or [*map(digest, texts[0])] == [*map(digest, texts[1])]:
            texts = [texts[min(editors)]] * 2
        passages += [Passage(unchanged, unchanged), Passage(*texts)]
        position = end
    rest = sides[0][position + offsets[0] :]
    return [*passages, Passage(rest, rest)]


def _find_edits(base: Sequence[str], paragraphs: list[str], side: int) -> Iterator[_Edit]:
    matcher = SequenceMatcher(None, base, [*map(digest, paragraphs)])
    for tag, start, end, first, last in matcher.get_opcodes():
        if tag != "equal":
            yield _Edit(start, end, side, last - first)


def _group_overlapping(edits: Sequence[_Edit]) -> list[tuple[int, int, list[_Edit]]]:
    """Group sorted edits that share a paragraph, or insert at the same place."""
    groups: list[tuple[int, int, list[_Edit]]] = []
    for edit in edits:
        if groups and (edit.start < groups[-1][1] or edit[:2] == groups[-1][:2]):
            start, end, members = groups.pop()
            groups.append((start, max(end, edit.end), [*members, edit]))
        else:
            groups.append((edit.start, edit.end, [edit]))
    return groups
