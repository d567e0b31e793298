"""The three-way merge of paragraphs, for forms, drafts and minutes.

It says which side's paragraph stands at each place. What a conflict does is the caller's choice.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from enum import Enum, auto
from typing import NamedTuple

from rapidfuzz import fuzz

MIN_SAME_LINE_RATIO = 45


class Content(NamedTuple):
    """A paragraph. It is traced by its `text`; another `style` is a change too."""

    text: str
    style: str = ""


class Take(Enum):
    THEIRS = auto()
    OURS = auto()
    CONFLICT = auto()


@dataclass(frozen=True)
class Place:
    """One place of the merged text, with its paragraph's index in each text; None if absent."""

    take: Take
    base: int | None = None
    theirs: int | None = None
    ours: int | None = None


def merge_paragraphs(
    base: Sequence[Content],
    theirs: Sequence[Content],
    ours: Sequence[Content],
    *,
    are_digests: bool = False,
) -> Iterator[Place]:
    """Yield the places of `base` with the changes of both sides, in order.

    Both sides' additions are kept, theirs first, and what both added stands once. A paragraph that
    both changed differently is a conflict. If the texts `are_digests`, their likeness says nothing.
    """
    their_kept, their_added = _trace(base, theirs, are_digests=are_digests)
    our_kept, our_added = _trace(base, ours, are_digests=are_digests)
    for index in range(len(base) + 1):
        for number in their_added[index]:
            yield Place(Take.THEIRS, theirs=number)
        known = {theirs[number] for number in their_added[index]}
        for number in our_added[index]:
            if ours[number] not in known:
                yield Place(Take.OURS, ours=number)
        if index == len(base):
            return
        their_index, our_index = their_kept.get(index), our_kept.get(index)
        their = None if their_index is None else theirs[their_index]
        our = None if our_index is None else ours[our_index]
        if our in (base[index], their):
            take = Take.THEIRS
        elif their == base[index]:
            take = Take.OURS
        else:
            take = Take.CONFLICT
        yield Place(take, index, their_index, our_index)


def _trace(
    base: Sequence[Content], edited: Sequence[Content], *, are_digests: bool
) -> tuple[dict[int, int], dict[int, list[int]]]:
    """Return by index in `base` which paragraph it became, and those inserted before it."""
    old_texts, new_texts = [one.text for one in base], [one.text for one in edited]
    pairs = align(old_texts, new_texts, by_likeness=not are_digests)
    origins = {new: old for old, new in pairs.items()}
    kept: dict[int, int] = {}
    added: dict[int, list[int]] = defaultdict(list)
    following = 0
    for number in range(len(edited)):
        # A new paragraph in the place of one that is gone is its rewrite, however unlike it.
        is_rewrite = following < len(base) and following not in pairs
        if number in origins or is_rewrite:
            index = origins.get(number, following)
            kept[index], following = number, index + 1
        else:
            added[following].append(number)
    return kept, added


def align(old: Sequence[str], new: Sequence[str], *, by_likeness: bool = True) -> dict[int, int]:
    """Return for each old line that lives on, in order, the index of the new line."""
    pairs: dict[int, int] = {}
    for tag, a, b, c, d in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag == "equal" or b - a == d - c == 1:
            pairs |= dict(zip(range(a, b), range(c, d), strict=True))
        elif tag == "replace" and by_likeness:
            pairs |= _pair_alike(old, new, range(a, b), range(c, d))
    return dict(sorted(pairs.items()))


def _pair_alike(
    old: Sequence[str], new: Sequence[str], left: range, right: range
) -> dict[int, int]:
    scores = ((_likeness(old[i], new[j]), i, j) for i in left for j in right)
    pairs: dict[int, int] = {}
    for _, i, j in sorted((s for s in scores if s[0] >= MIN_SAME_LINE_RATIO), reverse=True):
        if i not in pairs and all((i - k) * (j - m) > 0 for k, m in pairs.items()):
            pairs[i] = j
    return pairs


def is_same_line(old: str, new: str) -> bool:
    """Return whether the new line is the old one, edited."""
    return _likeness(old, new) >= MIN_SAME_LINE_RATIO


def _likeness(old: str, new: str) -> float:
    """A line that was only added to is still that line, however much longer it is."""
    ratio = fuzz.ratio(old, new)
    return max(ratio, MIN_SAME_LINE_RATIO) if old and old in new else ratio
