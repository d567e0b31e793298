"""Move an event between the activities, the reception days and the presidium's meetings.

Unlike a training, such an event stands in one register only, so all of its old rows go. What the
new register has no column for is asked about, and then kept in the remark.
"""

from collections.abc import Mapping
from typing import Any

from django.db import transaction

from daibiao.core.people.models import Person
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.register import Register
from daibiao.core.registers.related_rows import relink
from daibiao.lib.refusal import Refused
from daibiao.office.entries import general_register
from daibiao.office.entries.attendance_counts import (
    COUNTS,
    event_register_rows,
    inherit_count_notes,
    sync_counts,
)
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import RollTally, presences, tally_of
from daibiao.office.entries.row_moves import (
    RegisterRowRef,
    ask_before_leaving,
    describe_fields,
    describe_leaving,
    describe_links,
    describe_parts,
    move_references,
    remove_row,
    resume_former_row,
)
from daibiao.office.parsing.defaults import propose_values
from daibiao.office.parsing.lookups.homes import HomeLookup
from daibiao.records.activities.models import Activity
from daibiao.records.activities.models.activities import REGISTER as ACTIVITIES
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.congress.models import AgendaItem, Sitting
from daibiao.records.congress.models.presidium_meetings import REGISTER as MEETINGS
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.events.models import Attendance, Event, EventKind, Presence
from daibiao.records.homes.models import Reception
from daibiao.records.homes.models.receptions import REGISTER as RECEPTIONS

# The kinds that are no 活动类型, with their registers.
OWN_REGISTERS: dict[str, Register] = {
    EventKind.RECEPTION: RECEPTIONS,
    EventKind.PRESIDIUM: MEETINGS,
}
KINDS = (*ActivityKind.choices, *((str(kind), EventKind(kind).label) for kind in OWN_REGISTERS))
MOVABLE = general_register.MOVABLE | {register.slug for register in OWN_REGISTERS.values()}
OPINION_COLUMNS = {ACTIVITIES.slug: "opinions", "inspections": "opinions", RECEPTIONS.slug: "items"}
NO_ROLL = RollTally(present=0, leave=0, absent=0, expected=None)


def kind_of(entry: RegisterRow) -> str:
    """Return the one of KINDS that the row stands for, or "" for an activity without a kind."""
    if entry.register in OWN_REGISTERS.values():
        return entry.register.event_kind
    return general_register.kind_of(entry)


def needs_title(entry: RegisterRow, kind: str) -> bool:
    """Return whether the event's title was generated, and would have to be typed as that kind."""
    return bool(entry.register.default_title) and kind not in OWN_REGISTERS


@transaction.atomic
def move_event(*, entry: RegisterRow, kind: str, title: str = "", by: Author) -> RegisterRowRef:
    """Give the row's event one of KINDS, and return its place in its main register.

    `title` replaces a generated one. Raises ConfirmationNeeded before values leave their register,
    Refused, ValidationError or NotAllowed; then nothing is written.
    """
    target = OWN_REGISTERS.get(kind, ACTIVITIES)
    if target is ACTIVITIES and entry.slug in general_register.MOVABLE:
        return general_register.change_kind(entry=entry, kind=ActivityKind(kind), by=by)
    if target is entry.register:
        return entry.slug, entry.row.pk
    township = entry.township.pk
    by.must_write(township)
    event = Event.objects.select_for_update().get(pk=entry.shared.pk)
    leaving = event_register_rows(event)
    _refuse_unmovable(event, leaving)
    numbers, notes = _divide_values(leaving, target, event)
    ask_before_leaving(notes, by)
    present = [person for person, mark in presences(event).items() if mark == Presence.PRESENT]
    old_places = [(slug, row.pk) for slug, row in leaving.items()]

    row = target.model(event=event, **numbers, **({"kind": kind} if target is ACTIVITIES else {}))
    inherit_count_notes(row, target, leaving)
    parts = resume_former_row(row, target)
    _move_hours_and_home(row, leaving.get(RECEPTIONS.slug))
    if not (entry.register.default_title or event.title in event.remark):
        notes.append(f"原主题：{event.title}。")
    event.title = _title_in(target, row) or title or event.title
    event.kind = target.event_kind
    event.remark = " ".join(filter(None, (event.remark, *notes)))
    for old in leaving.values():
        remove_row(old, township, by)
    for new in (event, row, *parts):
        save(row=new, township=township, by=by)
    _move_roll(row, present, by)

    place = (target.slug, row.pk)
    if target is ACTIVITIES:
        place = general_register.main_place(event_register_rows(event))
    for old_place in old_places:
        move_references(old_place, place, township, by)
    return place


def _refuse_unmovable(event: Event, rows: Mapping[str, Any]) -> None:
    if not rows or not MOVABLE.issuperset(rows):
        raise Refused("这条记录不能更改类型。请把它作废，再登记一次。")
    if event.held_on is None:
        raise Refused("这条记录还没有日期。请先按“修改”填上日期。")
    was_opened = Sitting.objects.filter(event=event, opened_at__isnull=False).exists()
    if was_opened or AgendaItem.objects.filter(event=event).exists():
        raise Refused("这次会议已经排了议程，不能更改类型。登记错了的，请把它作废。")


def _shared_columns(register: Register) -> dict[str, str]:
    """Return the register's column for each number that other registers have too."""
    columns = {
        "deputies": register.head_count_field,
        "opinions": OPINION_COLUMNS.get(register.slug, ""),
    }
    return {number: column for number, column in columns.items() if column}


def _divide_values(
    leaving: Mapping[str, Any], target: Register, event: Event
) -> tuple[dict[str, int], list[str]]:
    """Return the target's numbers by column, and a note for each register that gives up values."""
    tally, target_columns = tally_of(event), _shared_columns(target)
    numbers: dict[str, int] = {}
    notes = []
    for slug, row in leaving.items():
        register = BY_SLUG[slug]
        derived = _derived_values(register, row, tally)
        for number, column in _shared_columns(register).items():
            if number in target_columns and getattr(row, column) is not None:
                derived[column] = numbers.setdefault(target_columns[number], getattr(row, column))
        texts = describe_fields(row)
        if (count := register.head_count_field) in texts and getattr(row, count) == event.more_than:
            texts[count] += "余"
        lost = [text for name, text in texts.items() if getattr(row, name) != derived.get(name)]
        lost += describe_parts(row)
        if isinstance(row, Reception) and (rota := [*row.on_duty.all()]):
            lost.append(describe_links(row._meta.get_field("on_duty"), rota))
        if lost:
            notes.append(describe_leaving(register, lost))
    return numbers, notes


def _derived_values(register: Register, row: Any, tally: RollTally) -> dict[str, Any]:
    """Return the values that need no note: the event keeps them, or they follow from it."""
    event = row.event
    texts = {"event__title": event.title, "event__place": event.place}
    derived: dict[str, Any] = propose_values(register, texts)
    if not tally.is_only_mentioned:
        derived |= {column: COUNTS[count](tally) for column, count in register.attendance_fields}
    if isinstance(row, Activity):
        derived["kind"] = row.kind
    if isinstance(row, Reception):
        derived["hours"] = event.hours or row.hours
    return derived


def _move_hours_and_home(row: Any, reception: Reception | None) -> None:
    """A reception has hours of its own and a home, where other events have hours and a place."""
    event = row.event
    known = TownLookups(event.township, event.held_on.year)
    if isinstance(row, Reception):
        row.hours, event.hours = event.hours, ""
        if event.place and not event.home:
            homes = HomeLookup(known.homes, known.township.name)
            event.home = homes.as_place(event.place) or homes.of_village(event.place)
    elif reception:  # its home was stated, whatever the place is called
        event.hours = event.hours or reception.hours
        event.place = event.place or (event.home.name if event.home else "")
    else:
        event.home = general_register.home_at_place(event.place, known)


def _title_in(target: Register, row: Any) -> str:
    """Return the title that the register generates, or "" if its titles are typed."""
    if not target.default_title:
        return ""
    entry = RegisterRow(target.slug, row, row.event, row.event.township, row.event.held_on.year)
    return target.default_title(lambda path: getattr(*entry.owner(path), None))


def _move_roll(row: Any, present: list[int], by: Author) -> None:
    """A reception lists who came, where other events have attendance rows."""
    event = row.event
    if isinstance(row, Reception):
        relink(row, "received_by", Person.objects.filter(pk__in=present), event.township_id, by)
        call_roll(event=event, marks=dict.fromkeys(present), by=by)
        return
    # A row from before a move to the receptions still says whether a text only mentioned the name.
    ways = dict(Attendance.objects.filter(event=event).values_list("person", "way"))
    marked = presences(event)
    marks = {
        person: Mark(presence=Presence.PRESENT, way=ways.get(person, ""))
        for person in present
        if marked.get(person) != Presence.PRESENT
    }
    call_roll(event=event, marks=marks, by=by)
    sync_counts(event=event, before=NO_ROLL, after=tally_of(event), by=by)
