"""Keep trainings (培训) and inspections (视察调研) in step with the activities (代表活动).

An event's 活动类型 decides which other register holds it. `registers.actions.save` calls `prepare`
and `follow` for every row of these registers, so no entrance has to.
"""

from collections.abc import Mapping
from typing import Any

from django.db import transaction
from django.db.models import Model, Q, QuerySet

from daibiao.core.places.models import Home
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.derived_columns import Derived
from daibiao.core.registers.register import GeneralRegister, Register
from daibiao.core.registers.registry import register_of
from daibiao.core.registers.removed_rows import MOVE_AWAY
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.attendance_counts import event_register_rows, inherit_count_notes
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.row_moves import (
    RegisterRowRef,
    ask_before_leaving,
    describe_fields,
    describe_leaving,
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
from daibiao.records.catalogue import EVENT_REGISTERS
from daibiao.records.events.models import Event

# The registers that the general one repeats, by the 活动类型 under which it lists them.
SPECIFIC: dict[str, tuple[Register, GeneralRegister]] = {
    register.general_register.kind: (register, register.general_register)
    for register in EVENT_REGISTERS.values()
    if register.general_register
}
MOVABLE = frozenset({ACTIVITIES.slug, *(register.slug for register, _ in SPECIFIC.values())})


# The two calls of the write path.


def prepare(row: Any) -> None:
    """Let a new row take the place of the bare one that `follow` made for its event.

    That happens where a caller writes both rows of an event itself.
    """
    register = _register_of(row)
    rows = event_register_rows(row.event) if row.event.pk else {}
    stored = rows.get(register.slug)
    if stored and len(rows) > 1 and not _own_values(stored, rows[ACTIVITIES.slug]):
        row.pk, row._state.adding = stored.pk, False


def follow(row: Any, before: Mapping[str, Any], by: Author, *, verb: str, as_stated: bool) -> None:
    """Update the event's other row after `row` was saved; `before` is empty if it is new.

    With `as_stated` only a changed kind has consequences, and none that would remove a value.
    Raises ConfirmationNeeded before values leave their register, and ValidationError.
    """
    if before:
        # Numbers first: otherwise an outdated one would look like a value about to be lost.
        if not as_stated:
            _copy_changed_numbers(row, before, by)
        if isinstance(row, Activity) and before["kind"] != row.kind:
            _move(row, by, keeps_values=as_stated, as_stated=as_stated, verb=verb)
    elif as_stated:
        return
    elif not isinstance(row, Activity):
        _activity_of(row, by)
    elif row.kind in SPECIFIC:
        _move(row, by, keeps_values=True)


# For pages and checks.


def kind_of(entry: RegisterRow) -> str:
    """Return the 活动类型 that the row stands for, or "" if it has none."""
    general = entry.register.general_register
    return general.kind if general else str(entry.row.kind)


def event_kind_of(entry: RegisterRow) -> str:
    """Return the kind of the row's event; a training typed as an activity is a training."""
    if entry.slug == ACTIVITIES.slug and entry.row.kind in SPECIFIC:
        return SPECIFIC[entry.row.kind][0].event_kind
    return entry.register.event_kind


@transaction.atomic
def change_kind(*, entry: RegisterRow, kind: ActivityKind, by: Author) -> RegisterRowRef:
    """Give the row's event that kind, and return its place in its main register.

    An unchanged kind mends an event whose registers disagree. Raises as `follow` does, or
    NotAllowed; then nothing is written.
    """
    by.must_write(entry.township.pk)
    event = Event.objects.select_for_update().get(pk=entry.shared.pk)
    rows = event_register_rows(event)
    activity = rows.get(ACTIVITIES.slug) or _activity_of(rows[entry.slug], by.asked_already())
    activity.event = event
    if activity.kind == kind:
        _move(activity, by, keeps_values=False)
    else:
        activity.kind = kind
        save(row=activity, township=event.township_id, by=by)
    return main_place(event_register_rows(event))


def find_mismatches() -> QuerySet[Activity]:
    """Return the counted activities whose kind and other register contradict each other."""
    wrong = Q()
    for kind, (register, _) in SPECIFIC.items():
        is_missing = Q(**{f"event__{register.event_relation}__isnull": True})
        wrong |= (Q(kind=kind) & is_missing) | (~Q(kind=kind) & ~is_missing)
    counted = Activity.objects.filter(wrong, event__standing=Standing.CONFIRMED)
    return counted.select_related("event__township")


def find_unlisted() -> QuerySet[Event]:
    """Return the counted trainings and inspections that the activities do not list."""
    is_specific = Q()
    for register, _ in SPECIFIC.values():
        is_specific |= Q(**{f"{register.event_relation}__isnull": False})
    return Event.objects.counted().filter(is_specific, activity=None)


def home_at_place(place: str, known: TownLookups) -> Home | None:
    """Return the home that the place names; a village's name does not name its home."""
    return HomeLookup(known.homes, known.township.name).as_place(place) if place else None


# Creating the other row, and its numbers.


def _register_of(row: Model) -> Register:
    register = register_of(type(row))
    assert register is not None  # noqa: S101 - only rows of registers are paired
    return register


def _proposals(register: Register, event: Event) -> dict[str, Any]:
    return propose_values(register, {"event__title": event.title, "event__place": event.place})


def _proposed_column(name: str) -> Derived:
    def propose(row: Any) -> Any:
        return _proposals(_register_of(row), row.event).get(name)

    return Derived(name, ("event__title",), propose)


TRAINING_PROPOSALS = (_proposed_column("category"),)
INSPECTION_PROPOSALS = (_proposed_column("kind"),)


def _activity_of(row: Any, by: Author) -> Any:
    """Return the activity of a training or inspection, written if there is none."""
    general = _register_of(row).general_register
    activity = event_register_rows(row.event).get(ACTIVITIES.slug)
    if activity is None and general:
        numbers = {there: getattr(row, here) for here, there in general.numbers}
        activity = Activity(event=row.event, kind=general.kind, **numbers)
        inherit_count_notes(activity, ACTIVITIES, {_register_of(row).slug: row})
        save(row=activity, township=row.event.township_id, by=by, as_stated=True)
    return activity


def _copy_changed_numbers(row: Any, before: Mapping[str, Any], by: Author) -> None:
    """A changed number is copied only if both rows agreed on its old value."""
    for register, general in SPECIFIC.values():
        if isinstance(row, Activity):
            slug, pairs = register.slug, [(there, here) for here, there in general.numbers]
        elif isinstance(row, register.model):
            slug, pairs = general.slug, [*general.numbers]
        else:
            continue
        changed = [(own, name) for own, name in pairs if getattr(row, own) != before[own]]
        other = event_register_rows(row.event).get(slug) if changed else None
        if other is None:
            continue
        agreed = [(own, name) for own, name in changed if getattr(other, name) == before[own]]
        for own, name in agreed:
            setattr(other, name, getattr(row, own))
        if agreed:
            save(row=other, township=row.event.township_id, by=by, as_stated=True)


# Moving an event. Its roll and photographs belong to the event itself, and need no move.


def _move(
    activity: Activity, by: Author, *, keeps_values: bool, as_stated: bool = False, verb: str = ""
) -> None:
    """Make the event stand in the register of its kind, and in no other specific one.

    With `keeps_values` nothing moves if a register would have to give up a value. Unless the move
    is `as_stated`, a register gets back what it gave up before. The event is logged under `verb`,
    so that a move which is undone does not count as a later edit.
    """
    event, township = activity.event, activity.event.township_id
    rows = event_register_rows(event)
    origin = main_place(rows)
    leaving = [
        rows.pop(register.slug)
        for kind, (register, _) in SPECIFIC.items()
        if kind != activity.kind and register.slug in rows
    ]
    notes = [note for row in leaving if (note := _describe_own_values(row, activity))]
    if notes and keeps_values:
        return
    ask_before_leaving(notes, by)
    for row in leaving:
        _take_over_numbers(activity, row, by)
    remark, arriving = event.remark, []
    if activity.kind in SPECIFIC:
        register, general = SPECIFIC[activity.kind]
        if register.slug not in rows:
            numbers = {here: getattr(activity, there) for here, there in general.numbers}
            new = register.model(event=event, **numbers, **_proposals(register, event))
            inherit_count_notes(new, register, rows)
            arriving = [new, *([] if as_stated else resume_former_row(new, register))]
            rows[register.slug] = new
    if _fill_event(event, activity.kind, notes) or event.remark != remark:
        save(row=event, township=township, by=by, verb=verb)
    for row in arriving:
        save(row=row, township=township, by=by, as_stated=True)
    for place in {origin, *((_register_of(row).slug, row.pk) for row in leaving)}:
        move_references(place, main_place(rows), township, by)
    for row in leaving:
        remove_row(row, township, by, "undo" if as_stated else MOVE_AWAY)


def main_place(rows: Mapping[str, Any]) -> RegisterRowRef:
    """Return the place of an activity's training or inspection, or else its own."""
    slugs = (register.slug for register, _ in SPECIFIC.values() if register.slug in rows)
    slug = next(slugs, ACTIVITIES.slug)
    return slug, rows[slug].pk


def _own_values(row: Any, activity: Activity) -> list[str]:
    """Describe each value of the row that the event's other row would not bring back."""
    register = _register_of(row)
    derived = _proposals(register, row.event)
    if register.general_register:
        for here, there in register.general_register.numbers:
            number = getattr(activity, there)
            derived[here] = getattr(row, here) if number is None else number
    else:
        shared = (there for _, general in SPECIFIC.values() for _, there in general.numbers)
        derived |= {name: getattr(row, name) for name in ("kind", *shared)}
    values = [
        text
        for name, text in describe_fields(row).items()
        if getattr(row, name) != derived.get(name)
    ]
    return values + describe_parts(row)


def _describe_own_values(row: Any, activity: Activity) -> str:
    return describe_leaving(_register_of(row), _own_values(row, activity))


def _take_over_numbers(activity: Activity, leaving: Any, by: Author) -> None:
    """Fill the activity's empty numbers from the row that goes."""
    general = _register_of(leaving).general_register
    for here, there in general.numbers if general else ():
        if getattr(activity, there) is None and getattr(leaving, here) is not None:
            setattr(activity, there, getattr(leaving, here))
            save(row=activity, township=activity.event.township_id, by=by, as_stated=True)


def _fill_event(event: Event, kind: str, notes: list[str]) -> bool:
    """Set the kind and the remark; return whether anything changed."""
    register = SPECIFIC[kind][0] if kind in SPECIFIC else ACTIVITIES
    if event.kind == register.event_kind and not notes:
        return False
    event.kind = register.event_kind
    event.remark = " ".join(filter(None, (event.remark, *notes)))
    return True
