"""A happening of which only a list of who came is known: its row in its own book is made too.

So of every session of the congress, and of the activities that a table of deputies and happenings
names.
"""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from daibiao.activities.models import Activity
from daibiao.catalogue.planned import book_of
from daibiao.congress.models import Session
from daibiao.events.models import Attendance, Event, EventKind, Presence
from daibiao.exchange.builders.common import ResolvedLine
from daibiao.exchange.drafting.context import ImportContext, lines_of
from daibiao.exchange.drafting.drafts import Draft
from daibiao.exchange.layouts.matrix import HEADED
from daibiao.exchange.models import ImportedRow
from daibiao.reading.choosing import choose
from daibiao.reading.known.happenings import alike, is_congress
from daibiao.registers.standing import Standing

NUMBERS = {Presence.PRESENT: "present", Presence.ABSENT: "absent"}
STATED = ("due", "present", "leave", "absent")
TABLES: dict[str, type[Session | Activity]] = {
    EventKind.SESSION: Session,
    EventKind.ACTIVITY: Activity,
}
# the general book tells of these, too
KINDS = {"": "", "activities": "", "trainings": "training", "inspections": "inspection"}
IN_IT = (EventKind.ACTIVITY, EventKind.TRAINING, EventKind.INSPECTION)
_MEETING = re.compile(r"会议|会$")


@dataclass(slots=True)
class RollCall:
    """``first_line`` is the first that names the happening, as one of that ``kind``."""

    event: Event
    first_line: Any
    kind: str
    came: Counter[str] = field(default_factory=Counter)


def called(resolved: ResolvedLine, event: Event, draft: Draft) -> RollCall | None:
    """The roll of a happening that may need a row of its own; None for any other."""
    kinds = (event.kind, getattr(draft.row, "kind", ""))
    kind = next((kind for kind in kinds if kind in TABLES), "")
    if not kind or (kind == EventKind.ACTIVITY and HEADED not in resolved.facts):
        return None
    calls: dict[int, RollCall] = resolved.context.roll_calls
    return calls.setdefault(resolved.context.uid(event) or 0, RollCall(event, resolved, kind))


def note(call: RollCall | None, presence: Any) -> None:
    if call is not None and presence:
        call.came[NUMBERS.get(presence, "leave")] += 1


def own_rows(context: ImportContext) -> list[Draft]:
    """What the rolls say of happenings that no book of their own has told."""
    calls = [call for call in context.roll_calls.values() if _is_its_own(call, context)]
    context.roll_calls.clear()
    return [call.first_line.draft(_own_row(call)) for call in calls]


def _own_row(call: RollCall) -> Session | Activity:
    numbers = _numbers(call)
    if call.kind == EventKind.SESSION:
        return Session(event=call.event, **numbers)
    numbers.pop("absent", None)
    return Activity(event=call.event, kind=activity_kind(call.event.title) or "", **numbers)


def _numbers(call: RollCall) -> dict[str, int]:
    stated = {name: call.first_line.get(name) for name in STATED}
    numbers = {name: number for name, number in stated.items() if isinstance(number, int)}
    if numbers:
        return numbers
    # a list that tells who stayed away, too, is one of all
    is_whole = call.came["present"] and len(call.came) > 1
    return dict(call.came) | ({"due": call.came.total()} if is_whole else {})


def _is_its_own(call: RollCall, context: ImportContext) -> bool:
    """New in this import, or written by an earlier one from the same sheet."""
    if call.event._state.adding:
        return True
    table = TABLES[call.kind]
    row = table._default_manager.filter(event=call.event).values_list("pk", flat=True).first()
    if row is None:
        return call.kind == EventKind.ACTIVITY
    sources = lines_of(table, context.township).get(row, ())
    here = (call.first_line.source.file, call.first_line.source.sheet)
    return any((source.file, source.sheet) == here for source in sources)


def activity_kind(title: str) -> str | None:
    """The kind of activity that a heading names; None where it names a meeting, or nothing."""
    book = book_of(title)
    if book not in KINDS or is_congress(title) or (not book and _MEETING.search(title)):
        return None
    codes = choose("ActivityKind", title)
    return KINDS[book] or (codes[0] if len(codes) == 1 else "" if book else None)


def is_unrecorded(resolved: ResolvedLine, row: Event, known: Event | None) -> bool:
    """Whether a table of happenings names an activity that no book has told.

    On a day of which the books tell another one it may be the same under another name.
    """
    if HEADED not in resolved.facts or row.held_on is None or row.standing != Standing.CONFIRMED:
        return False
    if (known is not None and known.kind != EventKind.OTHER) or activity_kind(row.title) is None:
        return False
    context = resolved.context
    others = context.happenings.on(row.held_on, *IN_IT)
    return all(context.uid(other) in context.roll_calls for other in others)


def find_earlier_event(resolved: ResolvedLine, row: Event) -> Event | None:
    """The activity that this heading stood for when the table was read before: a book may have
    given it another name since."""
    if HEADED not in resolved.facts or row.held_on is None:
        return None
    calls: dict[int, RollCall] = resolved.context.roll_calls
    for call in calls.values():
        if call.event.held_on == row.held_on and call.first_line.text("event__title") == row.title:
            return call.event
    that_day = {event.pk: event for event in resolved.context.happenings.on(row.held_on, *IN_IT)}
    source = resolved.source
    read = ImportedRow.objects.filter(
        batch__undone_at=None,
        table=Event._meta.label,
        row__in=[pk for pk in that_day if pk],
        file=source.file,
        sheet=source.sheet,
    )
    told = set(read.values_list("row", flat=True)) if any(that_day) else set()
    return that_day[told.pop()] if len(told) == 1 else None


def from_a_roll(resolved: ResolvedLine, row: Event) -> Event | None:
    """The activity of that day of which so far only such a table knows, by its title if several."""
    happenings = resolved.context.happenings
    free = [
        event
        for event in happenings.on(row.held_on, EventKind.ACTIVITY)
        if (id(event), "activity") not in happenings.claimed and _came_by_a_roll(event)
    ]
    same = [event for event in free if alike(event.title, row.title)]
    return next(iter(same or (free if len(free) == 1 else ())), None)


def _came_by_a_roll(event: Event) -> bool:
    """Whether its row was read from the very line that says who came."""
    if event._state.adding:
        return False
    read = ImportedRow.objects.filter(batch__undone_at=None)
    own = read.filter(table=Activity._meta.label, row__in=Activity.objects.filter(event=event))
    first = own.order_by("pk").first()
    came = Attendance.objects.filter(event=event).values("pk")
    return first is not None and (
        read.filter(table=Attendance._meta.label, row__in=came)
        .filter(batch=first.batch, file=first.file, sheet=first.sheet, line=first.line)
        .exists()
    )
