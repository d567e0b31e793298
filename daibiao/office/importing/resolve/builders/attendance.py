"""Build attendance records from a list of names or a list of those on leave."""

from collections.abc import Iterator

from daibiao.core.people.models import Person
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.context import ImportContext, LeaveList
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.builders.common import ResolvedLine, field_values
from daibiao.office.importing.resolve.builders.events import attendance_event, has_no_day
from daibiao.office.importing.resolve.builders.roll_calls import (
    COUNT_FIELD_BY_PRESENCE,
    count_presence,
    draft_roll_call_events,
    get_roll_call,
)
from daibiao.records.events.models import Attendance, Presence

PRESENCE_BY_FIELD = {
    "present": Presence.PRESENT,
    "leave": Presence.LEAVE,
    "absent": Presence.ABSENT,
}
HEADCOUNT_FIELDS = ("due", "present", "leave", "absent")


def build_attendance(resolved: ResolvedLine) -> list[RowDraft]:
    event, draft = attendance_event(resolved)
    call = get_roll_call(resolved, event, draft)
    lists: dict[int, LeaveList] = resolved.context.leave_lists
    listed = lists.setdefault(resolved.context.uid(event) or 0, LeaveList(event))
    if resolved.get("due") is not None and listed.first_line is None:
        listed.first_line = resolved
    if resolved.get("heads") and resolved.get("presence"):
        row = Attendance(
            event=event, presence=resolved.get("presence"), heads=resolved.get("heads")
        )
        return [draft, _draft_headcount(resolved, row)]
    if resolved.get("person") is None or not resolved.get("presence"):
        return [draft]
    listed.named.append(resolved.get("person"))
    listed.came[COUNT_FIELD_BY_PRESENCE.get(resolved.get("presence"), "leave")] += 1
    if resolved.standing == Standing.CONFIRMED:
        count_presence(call, resolved.get("presence"))
    # a void line cancels one person's attendance, not the event
    void = {"standing": resolved.standing} if resolved.standing == Standing.VOID else {}
    row = Attendance(**field_values(resolved, Attendance) | {"event": event} | void)
    return [draft, resolved.draft(row)]


def infer_attendance(context: ImportContext) -> list[RowDraft]:
    """Return drafts that mark serving deputies not on a leave list as present.

    If the list's headcounts disagree with that, only the counts are stored.
    """
    drafts: list[RowDraft] = []
    for listed in [
        leave_list
        for leave_list in context.leave_lists.values()
        if leave_list.first_line is not None
    ]:
        named = {context.uid(person) for person in listed.named}
        day = None if has_no_day(listed.event) else listed.event.held_on
        rest = [p for p in context.in_office(day) if context.uid(p) not in named]
        headcounts = {name: listed.first_line.get(name) for name in HEADCOUNT_FIELDS}
        if headcounts["due"] == len(rest) + len(named) and headcounts["present"] in (
            None,
            len(rest) + listed.came["present"],
        ):
            drafts += _draft_headcounts(listed, {})
            drafts += [_draft_present(listed, person) for person in rest]
            if (call := context.roll_calls.get(context.uid(listed.event) or 0)) is not None:
                call.came["present"] += len(rest)
        else:
            context.incomplete.add(listed.first_line.source)
            drafts += _draft_headcounts(listed, headcounts)
    context.leave_lists.clear()
    return [*draft_roll_call_events(context), *drafts]


def _draft_present(listed: LeaveList, person: Person) -> RowDraft:
    row = Attendance(event=listed.event, person=person, presence=Presence.PRESENT)
    draft: RowDraft = listed.first_line.draft(row)
    return draft


def _draft_headcounts(listed: LeaveList, headcounts: dict[str, int | None]) -> Iterator[RowDraft]:
    """Yield drafts that count an event's present, on-leave and absent people, less the named."""
    event, came = listed.event, listed.came
    before = Attendance.everybody.filter(event=event, person=None) if event.pk else ()
    known: dict[str, Attendance] = {row.presence: row for row in before}
    numbers = {name: headcounts.get(name) for name in PRESENCE_BY_FIELD}
    due = headcounts.get("due")
    if due is not None and numbers["present"] is None and came.total():
        numbers["present"] = due - came["leave"] - came["absent"]
    for name, presence in PRESENCE_BY_FIELD.items():
        heads = (numbers[name] or 0) - came[name]
        row = Attendance(event=event, presence=presence, heads=max(heads, 0))
        if heads <= 0:
            row.standing = Standing.VOID
        if heads > 0 or presence in known:
            yield _draft_headcount(listed.first_line, row, known.get(presence))


def _draft_headcount(
    resolved: ResolvedLine, row: Attendance, known: Attendance | None = None
) -> RowDraft:
    """Return the draft of a nameless head count; an event has one for each presence status."""
    if known is None and row.event.pk:
        rows = Attendance.everybody.filter(event=row.event, person=None, presence=row.presence)
        known = rows.first()
    draft: RowDraft = resolved.draft(row, known)
    draft.key = (resolved.context.uid(row.event), row.presence)
    return draft
