"""Turn the words around a number into a key that identifies the same number in another report."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum

from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.slots import Slot

_CLAUSE_END = "。！？；;\n，,：:"

# characters; 其中□件 says nothing
MIN_PHRASE_CHARS = 3
MAX_PHRASE_CHARS = 80
_STOP = re.compile(f"[{_CLAUSE_END}]")
_IGNORED = re.compile(r"[\s\d“”《》、【】]|待核")


@dataclass(frozen=True, kw_only=True)
class SlotContext:
    """The words around a number. `after` also ends at 、, where the next number's words begin."""

    before: str
    after: str


def contexts_of(text: str, slots: Sequence[Slot]) -> list[SlotContext]:
    """Return the words before and after each number or blank, in order."""
    ends = [0, *(slot.end for slot in slots)]
    starts = [*(slot.start for slot in slots[1:]), len(text)]
    return [
        _context(text, slot, previous, following)
        for slot, previous, following in zip(slots, ends, starts, strict=False)
    ]


def _context(text: str, slot: Slot, previous: int, following: int) -> SlotContext:
    return SlotContext(
        before=_STOP.split(text[previous : slot.start])[-1],
        after=_STOP.split(text[slot.end : following], maxsplit=1)[0].partition("、")[0],
    )


class ChoiceSource(StrEnum):
    """Who chose a statistic for a phrase: this office, another town, or an unsigned paper."""

    OWN = "上次选的"
    COUNTY = "本县其他乡镇选过"
    UNSIGNED = "以前选过"  # by either, in a paper that may never have been signed


# phrase → figure → who chose it, the own office first
RememberedFigures = Mapping[str, Mapping[str, ChoiceSource]]


def phrases_of(text: str, slots: Sequence[Slot]) -> list[str]:
    """Return the words around each number or blank, with □ in its place; "" if too short."""
    contexts = contexts_of(text, slots)
    return [_phrase(c.before, s.unit, c.after) for s, c in zip(slots, contexts, strict=True)]


def _phrase(before: str, unit: str, after: str) -> str:
    words = _IGNORED.sub("", before), _IGNORED.sub("", after)
    return (
        f"{words[0]}□{unit}{words[1]}"[-MAX_PHRASE_CHARS:]
        if len("".join(words)) >= MIN_PHRASE_CHARS
        else ""
    )


def phrase_at(text: str, place: int) -> str:
    slots = parse(text).slots
    phrases = zip(slots, phrases_of(text, slots), strict=True)
    return next((phrase for slot, phrase in phrases if slot.start <= place < slot.end), "")
