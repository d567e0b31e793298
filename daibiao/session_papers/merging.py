"""A three-way merge of paragraphs in which changed facts beat the clerk's wording."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher

MIN_SIMILARITY = 0.5


@dataclass(frozen=True)
class MergedText:
    """`lapsed` are the clerk's paragraphs that gave way to new facts."""

    text: str
    lapsed: tuple[str, ...] = ()


def merge_edits(base: str, edited: str, current: str) -> MergedText:
    """Apply the edits that turned `base` into `edited` to `current`, a later form of `base`."""
    if current == base:
        return MergedText(edited)
    lines = base.splitlines()
    mine, added_by_me = _align(lines, edited.splitlines())
    theirs, added_by_them = _align(lines, current.splitlines())
    merged, lapsed = [], []
    for at, old in enumerate([*lines, ""]):
        merged += [*added_by_them[at], *added_by_me[at]]
        own, new = mine.get(at, ""), theirs.get(at, "")
        if new == old:
            merged.append(own)
        elif old in own:
            merged.append(own.replace(old, new, 1))
        else:
            merged.append(new)
            lapsed += [own] if own not in {"", new} else []
    return MergedText("\n".join(filter(None, merged)), tuple(lapsed))


def _align(
    base: Sequence[str], other: Sequence[str]
) -> tuple[dict[int, str], dict[int, list[str]]]:
    """By index in `base`: what each line became, and the lines inserted before it."""
    became: dict[int, str] = {}
    inserted: dict[int, list[str]] = defaultdict(list)
    for tag, start, end, first, last in SequenceMatcher(
        None, base, other, autojunk=False
    ).get_opcodes():
        if tag == "equal":
            became.update(zip(range(start, end), other[first:last], strict=True))
            continue
        at = start
        for text in other[first:last]:
            scores = {index: _similarity(base[index], text) for index in range(at, end)}
            best = max(scores, key=scores.__getitem__, default=None)
            if best is not None and (
                scores[best] >= MIN_SIMILARITY or end - start == last - first == 1
            ):
                became[best], at = text, best + 1
            else:
                inserted[at].append(text)
    return became, inserted


def _similarity(old: str, new: str) -> float:
    return 1.0 if old in new else SequenceMatcher(None, old, new).ratio()
