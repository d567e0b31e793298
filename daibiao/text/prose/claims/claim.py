"""A number together with the interpretation of the words around it."""

from __future__ import annotations

from dataclasses import dataclass

from daibiao.text.prose.claims.scope import Against, ClaimScope, Mood, Time
from daibiao.text.prose.claims.subjects import Subject
from daibiao.text.prose.lexicon.times import format_months
from daibiao.text.prose.quantities.slots import Slot

WHOLE = ClaimScope()
UNCLEAR = "？"  # stands in `earlier_topics` where words of it were left over


@dataclass(frozen=True, kw_only=True)
class Claim:
    """One number and what the text asserts about it.

    `meanings` identify what is counted, and `content` is the same words as written.
    `later_meanings` holds meanings later in the clause, and `earlier_topics` previous topics,
    nearest first (for a part, its whole). `hints` are neutral words that may still be evidence (有,
    累计, 全镇). `names` own the number, and `unknown_words` lists words that were not understood.

    `subset_verbs` are acts that select a subset (有3个代表之家接待群众). `is_part` marks a part
    (其中) of the previous number. `skipped_verbs` are words that are ignored beside an act but may
    be the act if there is no other (回应, 签收). `subject` is a lead-in that may restrict the
    number (秸秆禁烧).

    One that `is_own` is of the deputy, group or home that the whole paper is about. With
    `takes_part` it counts the events that this deputy attended.
    """

    slot: Slot
    meanings: frozenset[str]
    later_meanings: frozenset[str] = frozenset()
    hints: frozenset[str] = frozenset()
    earlier_topics: tuple[frozenset[str], ...] = ()
    names: tuple[str, ...] = ()
    scope: ClaimScope = WHOLE
    unknown_words: tuple[str, ...] = ()
    content: str = ""
    subset_verbs: frozenset[str] = frozenset()
    is_part: bool = False
    skipped_verbs: tuple[str, ...] = ()
    subject: Subject | None = None
    is_own: bool = False
    takes_part: bool = False

    @property
    def is_of_the_town_and_year(self) -> bool:
        """Whether it gives the whole town's number of the whole year, and every word is known."""
        scope = self.scope
        is_whole = (scope.time, scope.mood, scope.against) == (
            Time.YEAR,
            Mood.DONE,
            Against.NOTHING,
        )
        return (
            is_whole
            and scope.is_time_clear
            and not (self.names or scope.body or self.unknown_words)
        )

    @property
    def description(self) -> str:
        """The claim as people read it: 柳湾村代表之家 · 上半年 · 接待选民 · 人次."""
        scope = self.scope
        when = format_months(scope.months) if scope.time is Time.PART else scope.time.value
        how = scope.mood.value if scope.mood is not Mood.DONE else ""
        whose = "、".join(self.names) or scope.body or ("自己" if self.is_own else "全镇")
        # With words left over, the content is only fragments of the clause.
        content = "" if self.unknown_words else self.content
        parts = (whose, when, how, scope.against.value, content, self.slot.unit)
        return " · ".join(word for word in parts if word)


def heading_claim(slot: Slot) -> Claim:
    """Return an uninterpreted claim for a number in a heading."""
    return Claim(slot=slot, meanings=frozenset(), unknown_words=("标题里的数",))
