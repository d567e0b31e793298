"""A clause, and in it each number with the words that belong to it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from daibiao.text.prose.lexicon.vocabulary import Role, Word
from daibiao.text.prose.quantities.slots import Slot

CONTENT_ROLES = frozenset({Role.THING, Role.ACT, Role.BODY})


@dataclass(frozen=True)
class ClausePart:
    """One number of a clause, with its own words `before` and `after` it.

    `near` follows up to the next number; `shared` holds the earlier items of a 分别为 list.
    `is_former` marks the first number of 由90%提高到95%, and `is_conditional` both numbers of
    满意率达90%的单位有4个.
    """

    slot: Slot
    before: tuple[Word, ...]
    after: tuple[Word, ...] = ()
    near: tuple[Word, ...] = ()
    shared: tuple[Word, ...] = ()
    is_part: bool = False
    is_former: bool = False
    is_conditional: bool = False

    @property
    def own(self) -> tuple[Word, ...]:
        return (*self.before, *self.after)


@dataclass
class Clause:
    """The words between two pauses.

    `subject` is the first word that is neither a time nor filler, or None. `in_turn` has one owner
    for each number.
    """

    words: list[Word]
    begins_sentence: bool
    subject: Word | None = None
    is_frame: bool = False
    parts: list[ClausePart] = field(default_factory=list)
    left: tuple[str, ...] = ()
    follows_a_semicolon: bool = False
    in_turn: tuple[str, ...] = ()

    @property
    def end(self) -> int:
        return self.words[-1].end if self.words else 0

    def distributes_over(self, names: Sequence[str]) -> bool:
        """Return whether there is one number for each name: 甲村、乙村分别接待20人次和15人次."""
        is_like = len(self.parts) == len(names) > 1
        return is_like and all(
            part.slot.unit == self.parts[0].slot.unit
            and not any(word.role in CONTENT_ROLES for word in part.own)
            for part in self.parts[1:]
        )
