"""Where a row appears besides the figures: dossiers, homes, groups and plans."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from daibiao.entries.book_row import RegisterRow
from daibiao.entries.roll import presences
from daibiao.events.models import Event, EventKind, Presence
from daibiao.households.models import Household
from daibiao.people.models import Group, Person
from daibiao.places.models import Home
from daibiao.plans.models import PlanItem
from daibiao.registers.standing import Standing


@dataclass(frozen=True)
class RowAppearance:
    """A place where the row appears without being retyped, and what it adds there."""

    where: str
    what: str


def find_appearances(entry: RegisterRow) -> tuple[RowAppearance, ...]:
    """Return where a saved row appears, even if uncommitted, in a fixed number of queries."""
    event = entry.shared if isinstance(entry.shared, Event) else None
    marks = presences(event) if event else {}
    present = {person for person, presence in marks.items() if presence == Presence.PRESENT}
    persons = present | _linked_keys(entry, Person)
    seen = [*_in_dossiers(persons), *_in_place_registers(entry, event)]
    if event is not None:
        seen += [*_in_plans(event), *_attendance_effects(event, marks, present)]
    return tuple(seen)


def _linked_keys(entry: RegisterRow, model: type[Any]) -> set[int]:
    """Return the keys of `model` that the row links to, by foreign key or many-to-many."""
    keys: set[int] = set()
    for row in entry.tables:
        for field in row._meta.get_fields():
            if field.related_model is model and field.many_to_one:
                keys.add(getattr(row, field.attname))
            elif field.related_model is model and field.many_to_many and not field.auto_created:
                keys |= set(getattr(row, field.name).values_list("pk", flat=True))
    return keys - {None}


def _in_dossiers(persons: set[int]) -> Iterator[RowAppearance]:
    if len(persons) == 1:
        yield RowAppearance("履职档案", str(Person.objects.get(pk=next(iter(persons)))))
    elif persons:
        yield RowAppearance("履职档案", f"{len(persons)} 人各 1 次")


def _in_place_registers(entry: RegisterRow, event: Event | None) -> Iterator[RowAppearance]:
    for home in Home.objects.filter(pk__in=_linked_keys(entry, Home)):
        times = _count_events_in_year(home, event) if event else 0
        yield RowAppearance(f"{home}的台账", f"今年第 {times} 次" if times else "＋1 条")
    for group in Group.objects.filter(pk__in=_linked_keys(entry, Group)):
        yield RowAppearance(f"{group}的台账", "＋1 条")
    if _linked_keys(entry, Household):
        yield RowAppearance("联系户的台账", "＋1 条")


def _count_events_in_year(home: Home, event: Event) -> int:
    if event.held_on is None:
        return 0
    rows = Event.objects.filter(home=home, held_on__year=event.held_on.year)
    return rows.filter(standing=Standing.CONFIRMED).count()


def _in_plans(event: Event) -> Iterator[RowAppearance]:
    for item in PlanItem.objects.filter(event=event):
        yield RowAppearance("年度计划", item.content)


def _attendance_effects(
    event: Event, marks: dict[int, str], present: set[int]
) -> Iterator[RowAppearance]:
    """Yield how many may be paid for lost work (代表法 41) and how many missed a session (62)."""
    unpaid = Person.objects.filter(pk__in=present, has_fixed_wage=False).count() if present else 0
    if unpaid:
        yield RowAppearance("误工补贴", f"无固定工资收入 {unpaid} 人")
    absent = list(marks.values()).count(Presence.ABSENT)
    if event.kind == EventKind.SESSION and absent:
        yield RowAppearance("缺席人代会", f"{absent} 人各 1 次")
