"""Find and merge edits inside a line. A run of digits is one token: 14 → 15 replaces it whole."""

import re
from difflib import SequenceMatcher
from itertools import accumulate, pairwise
from typing import NamedTuple

MAX_EXACT_TOKENS = 3000  # above it difflib skips frequent characters, to stay quick
_TOKEN = re.compile(r"\d+(?:\.\d+)?|.", re.DOTALL)


class LineEdit(NamedTuple):
    """The characters from `start` to `end` of the old text become `text`."""

    start: int
    end: int
    text: str


def edits_between(old: str, new: str) -> list[LineEdit]:
    before, after = _TOKEN.findall(old), _TOKEN.findall(new)
    offsets = [*accumulate(map(len, before), initial=0)]
    matcher = SequenceMatcher(None, before, after, autojunk=len(after) > MAX_EXACT_TOKENS)
    return [
        LineEdit(offsets[a], offsets[b], "".join(after[c:d]))
        for tag, a, b, c, d in matcher.get_opcodes()
        if tag != "equal"
    ]


def merge(base: str, theirs: str, ours: str) -> str | None:
    """Return `base` with the edits of both sides, or None where they touch the same words."""
    edits = sorted({*edits_between(base, theirs), *edits_between(base, ours)})
    if any(b.start < a.end or a[:2] == b[:2] for a, b in pairwise(edits)):
        return None
    for edit in reversed(edits):
        base = base[: edit.start] + edit.text + base[edit.end :]
    return base
