"""The words around a number in its clause, up to its neighbours."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.prose.quantities.slots import Slot

_CLAUSE_END = "。！？；;\n，,：:"


@dataclass(frozen=True, kw_only=True)
class SlotContext:
    """The words around a number. `after` also ends at 、, where the next number's words begin."""

    before: str
    after: str


def contexts_of(text: str, slots: Sequence[Slot]) -> list[SlotContext]:
    """The context of each slot, in order."""
    ends = [0, *(slot.end for slot in slots)]
    starts = [*(slot.start for slot in slots[1:]), len(text)]
    return [
        _context(text, slot, previous, following)
        for slot, previous, following in zip(slots, ends, starts, strict=False)
    ]


def _context(text: str, slot: Slot, previous: int, following: int) -> SlotContext:
    first = max((text.rfind(stop, 0, slot.start) for stop in _CLAUSE_END), default=-1) + 1
    ends = [place for stop in _CLAUSE_END if (place := text.find(stop, slot.end)) >= 0]
    last = min(ends, default=len(text))
    return SlotContext(
        before=text[max(first, previous) : slot.start],
        after=re.split("、", text[slot.end : min(last, following)], maxsplit=1)[0],
    )
