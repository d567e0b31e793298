"""Join the clerk's words on a record with what the record itself proposes.

A confirmed proposal is not copied: the note keeps its digest. So a corrected or erased record
changes its story, and the changed part waits to be confirmed again.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from hashlib import sha256
from typing import Any

from daibiao.reports.models import RecordNote
from daibiao.reports.stories.from_columns import propose_from_columns
from daibiao.reports.stories.from_news import propose_from_news

# The column of `RecordNote` for each part.
COLUMNS = {
    "situation": "situation",
    "problem": "problems",
    "action": "proposals",
    "result": "outcome",
}
INSPECTIONS = "inspections"
DIGEST_LENGTH = 8
_DECLINED = "-"


@dataclass(frozen=True)
class Story:
    """`parts` holds the texts that are not empty; nobody has confirmed those in `proposed`."""

    parts: Mapping[str, str] = field(default_factory=dict)
    proposed: frozenset[str] = frozenset()

    def __getitem__(self, part: str) -> str:
        if part not in COLUMNS:
            raise KeyError(part)
        return self.parts.get(part, "")

    @property
    def confirmed(self) -> Story:
        return Story({p: text for p, text in self.parts.items() if p not in self.proposed})


def story_of(row: Any, note: RecordNote | None, until: date = date.max) -> Story:
    """Return the story of a record as of a day. Without `row` only the note is read."""
    parts, proposed = {}, set()
    proposal = _propose(row, note, until)
    for part, column in COLUMNS.items():
        verdict = note.verdicts.get(part) if note else None
        if own := note and getattr(note, column):
            parts[part] = own
        elif part in proposal and verdict != _DECLINED:
            parts[part] = proposal[part]
            proposed |= set() if verdict == _digest(proposal[part]) else {part}
    return Story(parts, frozenset(proposed))


def set_parts(note: RecordNote, row: Any, texts: Mapping[str, str]) -> None:
    """Put confirmed texts into the unsaved note. An empty one declines what was proposed."""
    proposal, verdicts = _propose(row, note, date.max), dict(note.verdicts)
    for part, typed in texts.items():
        text = "\n".join(typed.strip().splitlines())
        is_as_proposed = text == proposal.get(part)
        setattr(note, COLUMNS[part], "" if is_as_proposed else text)
        verdicts.pop(part, None)
        if is_as_proposed or (part in proposal and not text):
            verdicts[part] = _digest(text) if text else _DECLINED
    note.verdicts = verdicts


def confirm_part(note: RecordNote, part: str, proposed: str) -> None:
    """Mark one part of the unsaved note as confirmed in the words that were proposed."""
    note.verdicts = note.verdicts | {part: _digest(proposed)}


def _propose(row: Any, note: RecordNote | None, until: date) -> dict[str, str]:
    if note and note.material:
        return propose_from_news(note.material, as_lists=note.book == INSPECTIONS)
    return propose_from_columns(row, until)


def _digest(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:DIGEST_LENGTH]
