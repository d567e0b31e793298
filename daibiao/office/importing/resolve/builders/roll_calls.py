"""Creates the session or activity row for an event known only from its attendance list.

This applies to every congress session, and to activities named in an attendance matrix.
"""

import re
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.context import ImportContext, load_sources
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.layouts.parsers.matrix import FROM_MATRIX
from daibiao.office.importing.models import ImportedRow
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lookups.events import are_similar_titles, is_congress
from daibiao.records.activities.models import Activity
from daibiao.records.catalogue.plan_matching import match_register
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Attendance, Event, EventKind, Presence

COUNT_FIELD_BY_PRESENCE = {Presence.PRESENT: "present", Presence.ABSENT: "absent"}
HEADCOUNT_FIELDS = ("due", "present", "leave", "absent")
MODEL_BY_KIND: dict[str, type[Session | Activity]] = {
    EventKind.SESSION: Session,
    EventKind.ACTIVITY: Activity,
}
# the general activity register covers these too
ACTIVITY_KIND_BY_REGISTER = {
    "": "",
    "activities": "",
    "trainings": "training",
    "inspections": "inspection",
}
ACTIVITY_EVENT_KINDS = (EventKind.ACTIVITY, EventKind.TRAINING, EventKind.INSPECTION)
_MEETING = re.compile(r"会议|会$")


@dataclass(slots=True)
class RollCall:
    """The attendance counted for one event; `first_line` is the first row that names the event."""

    event: Event
    first_line: Any
    kind: str
    came: Counter[str] = field(default_factory=Counter)


def get_roll_call(resolved: ResolvedLine, event: Event, draft: RowDraft) -> RollCall | None:
    """Return the event's roll call, or None if it needs no session or activity row."""
    kinds = (event.kind, getattr(draft.row, "kind", ""))
    kind = next((kind for kind in kinds if kind in MODEL_BY_KIND), "")
    if not kind or (kind == EventKind.ACTIVITY and FROM_MATRIX not in resolved.facts):
        return None
    calls: dict[int, RollCall] = resolved.context.roll_calls
    return calls.setdefault(resolved.context.uid(event) or 0, RollCall(event, resolved, kind))


def count_presence(call: RollCall | None, presence: Any) -> None:
    if call is not None and presence:
        call.came[COUNT_FIELD_BY_PRESENCE.get(presence, "leave")] += 1


def draft_roll_call_events(context: ImportContext) -> list[RowDraft]:
    """Return drafts of the sessions and activities that no other register supplied."""
    calls = [call for call in context.roll_calls.values() if _owns_event(call, context)]
    context.roll_calls.clear()
    return [call.first_line.draft(_build_event_row(call)) for call in calls]


def _build_event_row(call: RollCall) -> Session | Activity:
    numbers = _headcounts(call)
    if call.kind == EventKind.SESSION:
        return Session(event=call.event, **numbers)
    numbers.pop("absent", None)
    return Activity(event=call.event, kind=activity_kind(call.event.title) or "", **numbers)


def _headcounts(call: RollCall) -> dict[str, int]:
    cells = {name: call.first_line.get(name) for name in HEADCOUNT_FIELDS}
    numbers = {name: number for name, number in cells.items() if isinstance(number, int)}
    if numbers:
        return numbers
    # a list with absentees as well names everyone who was due
    is_complete = call.came["present"] and len(call.came) > 1
    return dict(call.came) | ({"due": call.came.total()} if is_complete else {})


def _owns_event(call: RollCall, context: ImportContext) -> bool:
    """Whether the event is new in this import, or came from the same sheet earlier."""
    if call.event._state.adding:
        return True
    table = MODEL_BY_KIND[call.kind]
    row = table._default_manager.filter(event=call.event).values_list("pk", flat=True).first()
    if row is None:
        return call.kind == EventKind.ACTIVITY
    sources = load_sources(table, context.township).get(row, ())
    here = (call.first_line.source.file, call.first_line.source.sheet)
    return any((source.file, source.sheet) == here for source in sources)


def activity_kind(title: str) -> str | None:
    """Return the activity kind that a title names, or "" for an activity of unclear kind.

    None if the title names a meeting or no activity.
    """
    slug = match_register(title)
    if (
        slug not in ACTIVITY_KIND_BY_REGISTER
        or is_congress(title)
        or (not slug and _MEETING.search(title))
    ):
        return None
    codes = match_choice_codes("ActivityKind", title)
    return ACTIVITY_KIND_BY_REGISTER[slug] or (
        codes[0] if len(codes) == 1 else "" if slug else None
    )


def is_unrecorded(resolved: ResolvedLine, row: Event, known: Event | None) -> bool:
    """Whether a deputies-by-events attendance grid names an activity that no register has.

    False if another activity is recorded on that day: it may be the same one.
    """
    if (
        FROM_MATRIX not in resolved.facts
        or row.held_on is None
        or row.standing != Standing.CONFIRMED
    ):
        return False
    if (known is not None and known.kind != EventKind.OTHER) or activity_kind(row.title) is None:
        return False
    context = resolved.context
    others = context.event_lookup.on(row.held_on, *ACTIVITY_EVENT_KINDS)
    return all(context.uid(other) in context.roll_calls for other in others)


def find_earlier_event(resolved: ResolvedLine, row: Event) -> Event | None:
    """Return the activity, even if renamed, that this attendance column gave before, or None."""
    if FROM_MATRIX not in resolved.facts or row.held_on is None:
        return None
    calls: dict[int, RollCall] = resolved.context.roll_calls
    for call in calls.values():
        if call.event.held_on == row.held_on and call.first_line.text("event__title") == row.title:
            return call.event
    that_day = {
        event.pk: event
        for event in resolved.context.event_lookup.on(row.held_on, *ACTIVITY_EVENT_KINDS)
    }
    source = resolved.source
    imported = ImportedRow.objects.filter(
        batch__undone_at=None,
        table=Event._meta.label,
        row__in=[pk for pk in that_day if pk],
        file=source.file,
        sheet=source.sheet,
    )
    event_ids = set(imported.values_list("row", flat=True)) if any(that_day) else set()
    return that_day[event_ids.pop()] if len(event_ids) == 1 else None


def find_roll_call_event(resolved: ResolvedLine, row: Event) -> Event | None:
    """Return that day's activity known only from an attendance grid (by title if several)."""
    event_lookup = resolved.context.event_lookup
    unclaimed = [
        event
        for event in event_lookup.on(row.held_on, EventKind.ACTIVITY)
        if (id(event), "activity") not in event_lookup.already_recorded
        and _is_from_roll_call(event)
    ]
    same = [event for event in unclaimed if are_similar_titles(event.title, row.title)]
    return next(iter(same or (unclaimed if len(unclaimed) == 1 else ())), None)


def _is_from_roll_call(event: Event) -> bool:
    """Whether the activity was imported from the same line as its attendance."""
    if event._state.adding:
        return False
    imported = ImportedRow.objects.filter(batch__undone_at=None)
    activities = imported.filter(
        table=Activity._meta.label, row__in=Activity.objects.filter(event=event)
    )
    first = activities.order_by("pk").first()
    attendance_ids = Attendance.objects.filter(event=event).values("pk")
    return first is not None and (
        imported.filter(table=Attendance._meta.label, row__in=attendance_ids)
        .filter(batch=first.batch, file=first.file, sheet=first.sheet, line=first.line)
        .exists()
    )
