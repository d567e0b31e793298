"""Activities without a kind, and work list items: plans, and deputies' notes to confirm."""

from datetime import date
from typing import NamedTuple

from django.db.models import Q, QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.due import MAX_ITEMS_PER_KIND, Due, shorten
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.records.activities.event_types import (
    DISPUTE,
    EVENT_TYPES,
    MEDIATION,
    SESSION,
    types_of_title,
)
from daibiao.records.activities.models import Activity, activities, trainings
from daibiao.records.events.queries import ReminderSpec, find_planned_reminders

REMINDER_SPECS = (
    ReminderSpec(trainings.REGISTER, "学习培训", "登记培训"),
    ReminderSpec(activities.REGISTER, "代表活动", "登记活动", left_to=("inspection",)),
)


class UnsortedActivity(NamedTuple):
    """An activity with the `kind` and `register` that its title names; `kind` is "" if unclear."""

    row: Activity
    kind: str
    register: str


def find_unsorted(townships: QuerySet[Township], period: Period) -> list[UnsortedActivity]:
    """Return the counted activities that have no kind, or that their kind's register lacks."""
    is_unlisted = Q(kind=activities.ActivityKind.TRAINING, event__training=None)
    is_unlisted |= Q(kind=activities.ActivityKind.INSPECTION, event__inspection=None)
    rows = Activity.objects.filter(
        Q(kind="") | is_unlisted,
        event__township__in=townships,
        event__standing=Standing.CONFIRMED,
        event__held_on__range=(period.first, period.last),
    )
    unsorted = []
    for row in rows.select_related("event"):
        types = types_of_title(row.get_kind_display() if row.kind else row.event.title)
        if len(types) == 1 and (named := types[0]) != EVENT_TYPES[SESSION]:
            named = MEDIATION if named == DISPUTE else named  # a stored event stays an event
            unsorted.append(UnsortedActivity(row, named.activity_kind, named.event_register))
        else:
            unsorted.append(UnsortedActivity(row, "", activities.REGISTER.slug))
    return unsorted


def due(township: Township, today: date) -> list[Due]:
    """Return the items in three queries. A training that is also an activity appears once."""
    noted = _find_unconfirmed(township)
    noted_keys = {(due.register, due.row) for due in noted}
    dues = [
        due
        for due in find_planned_reminders(township, today, REMINDER_SPECS)
        if (due.register, due.row) not in noted_keys
    ]
    unique = {(due.title, due.ends): due for due in reversed(dues)}
    return [*noted, *reversed(unique.values())]


def _find_unconfirmed(township: Township) -> list[Due]:
    """Return activities entered by deputies, which count only once the office confirms them."""
    rows = Activity.objects.filter(event__township=township, event__standing=Standing.PLANNED)
    return [
        Due(
            kind="activities.noted",
            register=activities.REGISTER.slug,
            row=row.pk,
            title=f"{row.noted_by}代表记录的活动：{shorten(row.event.title)}",
            detail="代表活动 · 保存后计入统计；重复的请作废",
            authority="代表本人记录的活动，由干事核实后登记",
            verb="核实登记",
            words="待核实",
        )
        for row in rows.exclude(noted_by=None).select_related("event", "noted_by")[
            :MAX_ITEMS_PER_KIND
        ]
    ]
