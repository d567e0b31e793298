"""Delete the attendance of deputies whom a corrected sheet no longer lists."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.layouts.parsers.event_rows import PARTICIPANTS
from daibiao.office.importing.layouts.parsers.written_texts import ATTENDEES
from daibiao.office.importing.merge.baseline import in_chunks
from daibiao.office.importing.merge.questions import MAX_SHOWN
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.resolve.effect import ChangeEffect, ValueChange
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.records.events.models import Attendance, Event

ROLL_LABEL = "参加代表"
REMOVED = "移出名单"


class _Roll(NamedTuple):
    source: LineAddress
    effect: ChangeEffect


@dataclass
class CorrectedRolls:
    """Finds the attendances to delete because a re-imported sheet no longer names the deputy."""

    merge: MergeState
    _rolls: dict[int, list[_Roll]] = field(default_factory=dict)

    def note(self, examined: ExaminedLine, page_state: PageState) -> None:
        """Remember the stored events for which a row of a re-uploaded sheet lists attendees."""
        names_people = ATTENDEES in examined.line.facts or PARTICIPANTS in examined.line.facts
        if not (names_people and self.merge.lineage[examined.source[:2]]):
            return
        if page_state.workbook_id is not None or any(
            draft.is_disputed for draft in examined.drafts
        ):
            return
        for draft in examined.drafts:
            if isinstance(draft.known, Event) and draft.known.pk:
                roll = _Roll(examined.source, page_state.verdict.effect)
                self._rolls.setdefault(draft.known.pk, []).append(roll)

    def find_removed(self) -> Iterator[tuple[Attendance, LineAddress]]:
        """Yield each attendance to delete with its source row, and list it among the changes.

        An attendance stays if somebody recorded or edited it, or another table gave it too.
        """
        for events in in_chunks(self._rolls):
            stored = Attendance.objects.filter(event__in=events, outings=None)
            for attendance in stored.prefetch_related("event", "person"):
                if attendance.pk in self.merge.seen[Attendance]:
                    continue
                if attendance.pk in self.merge.baseline.edits(Attendance):
                    continue
                for source, effect in self._rolls[attendance.event_id]:
                    if self.merge.owns(source[:2], attendance):
                        event, name = str(attendance.event)[:MAX_SHOWN], str(attendance.person)
                        effect.add_change(
                            ValueChange(
                                source.line, event, ROLL_LABEL, name, REMOVED, replaces=True
                            )
                        )
                        yield attendance, source
                        break
