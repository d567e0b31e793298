"""The clause around a chip says what its value means: notice when somebody changes those words.

The 2 of 另有2项尚未完工 is still the right number in 其余2项也已全部完工, and the clause is false.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from rapidfuzz import fuzz

from daibiao.reports.drafts.draft import MARKS, Draft, Placed
from daibiao.reports.drafts.margin_notes import MarginNote, NoteKind, identity_of
from daibiao.reports.drafts.sentences import written_spans
from daibiao.reports.renewing.names import TOWN_FIGURE

_CLAUSE = re.compile(r"[^，。；：！？,;\t\n]+")
_VALUE = "#"
# Words that say how far a matter has come, or for how many it holds.
_STATES = re.compile(
    "[未不没无已均都]|全部|全面|基本|部分|即将|正在|有待|计划|继续|至少|超过|(?<=[0-9])[万亿]"
    "|完[工成]|[竣开施]工|建成|办[结复]|解决|化解|销号|满意|采纳|通过|答复|逾期|增[加长]|减少|下降"
)


@dataclass(frozen=True)
class Clause:
    """A clause with chips. `wording` has # for each, so a recount leaves its identity alone."""

    start: int
    end: int
    paragraph: int
    text: str
    wording: str
    codes: frozenset[str]

    @property
    def identity(self) -> str:
        return identity_of(self.wording, *sorted(self.codes))


@lru_cache(maxsize=8)
def linked_clauses(draft: Draft) -> tuple[Clause, ...]:
    """Return the clauses that hold a fact from the records; the town's name is none."""
    chips = [
        placed for placed in draft.chips if placed.chip.text and placed.chip.code != TOWN_FIGURE
    ]
    # Punctuation inside a chip or a mark ends no clause.
    signs = list(MARKS.sub(lambda mark: " " * len(mark[0]), draft.text))
    for placed in chips:
        signs[placed.start : placed.end] = _VALUE.ljust(len(placed.chip.text))
    return tuple(_clauses("".join(signs), chips, draft))


def _clauses(blanked: str, chips: Sequence[Placed], draft: Draft) -> Iterator[Clause]:
    for match in _CLAUSE.finditer(blanked):
        start, end = match.span()
        if inside := [placed for placed in chips if start <= placed.start < end]:
            codes = frozenset(placed.chip.code for placed in inside)
            text, wording = MARKS.sub("", draft.text[start:end]), "".join(match[0].split())
            yield Clause(start, end, inside[0].paragraph, text, wording, codes)


def note_rewordings(
    draft: Draft, before: Draft, notes: Sequence[MarginNote], *, is_by_hand: bool
) -> list[MarginNote]:
    """Return a new note for each clause that took the place of one with the same facts.

    Where the program changed the words, only a clause that had a note gets one again.
    """
    noted = {note.identity: note for note in notes if note.kind == NoteKind.REWORDED}
    old = {clause.identity: clause for clause in linked_clauses(before)}
    new = {clause.identity: clause for clause in linked_clauses(draft)}
    known = {*old, *noted, *(note.origin for note in noted.values())}
    gone = [clause for identity, clause in old.items() if identity not in new]
    added = []
    for identity, clause in new.items():
        forerunners = [other for other in gone if other.codes & clause.codes]
        if identity in known or not forerunners or _is_written(draft, clause):
            continue
        was = max(forerunners, key=lambda other: fuzz.ratio(other.wording, clause.wording))
        if earlier := noted.get(was.identity):
            text, origin = earlier.text, earlier.origin
        elif is_by_hand:
            text, origin = was.text, was.identity
        else:
            continue
        added.append(MarginNote(NoteKind.REWORDED, identity, clause.paragraph, text, origin))
    return added


def _is_written(draft: Draft, clause: Clause) -> bool:
    return any(start <= clause.start < end for start, end in written_spans(draft))


def changes_state(old: str, new: str) -> bool:
    """Whether two wordings differ in a word such as 尚未, 全部 or 满意."""
    return {*_STATES.findall(old)} != {*_STATES.findall(new)}
