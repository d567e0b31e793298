"""What lies ahead of one deputy, and leaves that were asked for and nobody has approved."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from daibiao.congress.kinds.attendance import REGISTER
from daibiao.events.models import ON_LEAVE, Attendance, Event, EventKind
from daibiao.events.queries import CALLED
from daibiao.people.models import GroupRole, Person
from daibiao.people.queries import members_on
from daibiao.places.models import Township
from daibiao.registers.due import MAX_ITEMS_PER_KIND, Due, format_month_day
from daibiao.registers.standing import Standing

SHOWN = 8
LEAVE = "leave.approve"
# to these the whole town is asked, unless they are a group's own
FOR_ALL = (EventKind.TRAINING, EventKind.ACTIVITY, EventKind.INSPECTION, EventKind.OTHER)


@dataclass(frozen=True)
class Upcoming:
    """`leave` is what the deputy asked for, or what the office wrote; `others` share the duty."""

    event: Event
    leave: Attendance | None
    hours: str = ""
    others: tuple[Person, ...] = ()

    @property
    def title(self) -> str:
        """The title without the hours, which the page shows beside the day."""
        return self.event.title.removesuffix(self.hours)


def upcoming_for(person: Person, today: date) -> list[Upcoming]:
    """From today on, the nearest first; a fixed number of queries."""
    events = list(
        Event.objects.filter(
            _asks(person, today),
            Q(held_on__gte=today) | Q(ended_on__gte=today),
            township=person.township_id,
            standing__in=CALLED,
            month_only=False,
        )
        .exclude(standing=Standing.PLANNED, activity__noted_by__isnull=False)  # is over
        .exclude(sitting__closed_at__isnull=False)
        .select_related("home", "reception")
        .prefetch_related("reception__on_duty")
        .order_by("held_on", "pk")
        .distinct()[:SHOWN]
    )
    lines = Attendance.objects.filter(
        person=person, event__in=[event.pk for event in events], standing=Standing.CONFIRMED
    )
    leaves = {line.event_id: line for line in lines if line.presence in ON_LEAVE}
    return [_ahead(event, leaves.get(event.pk), person) for event in events]


def _asks(person: Person, today: date) -> Q:
    """Whom a happening asks to come, as far as a book knows it."""
    groups = GroupRole.objects.filter(person=person, left=False).values("group")
    asked = (
        Q(kind=EventKind.RECEPTION, reception__on_duty=person)
        | Q(group__in=groups)
        | Q(kind__in=FOR_ALL, group=None)
    )
    is_member = members_on(today, person.township).filter(pk=person.pk).exists()
    return asked | Q(kind=EventKind.SESSION) if is_member else asked


def _ahead(event: Event, leave: Attendance | None, person: Person) -> Upcoming:
    if event.kind != EventKind.RECEPTION:
        return Upcoming(event, leave, event.hours)
    others = tuple(deputy for deputy in event.reception.on_duty.all() if deputy.pk != person.pk)
    return Upcoming(event, leave, event.reception.hours, others)


def leaves_to_approve(township: Township, today: date) -> list[Due]:
    """Asked for by deputies themselves; one query."""
    rows = Attendance.objects.filter(
        event__township=township,
        event__held_on__gte=today,
        event__standing__in=CALLED,
        standing=Standing.CONFIRMED,
        presence__in=ON_LEAVE,
        approver="",
    )
    return [
        Due(
            kind=LEAVE,
            register=REGISTER.slug,
            row=row.pk,
            title=f"{row.person}请假：{row.event.title}",
            detail=f"{row.reason or row.get_presence_display()} · 还没有人批准",
            authority=f"{format_month_day(row.event.held_on)}以前答复本人",
            verb="批假",
            blank="approver",
            ends=row.event.held_on,
        )
        for row in rows.select_related("event", "person").order_by("event__held_on", "pk")[
            :MAX_ITEMS_PER_KIND
        ]
        if row.event.held_on
    ]
