"""Work list items: planned activities and trainings, and deputies' notes to confirm."""

from __future__ import annotations

from datetime import date

from daibiao.core.places.models import Township
from daibiao.core.registers.due import MAX_ITEMS_PER_KIND, Due, shorten
from daibiao.core.registers.standing import Standing
from daibiao.records.activities.models import Activity, activities, trainings
from daibiao.records.events.queries import ReminderSpec, find_planned_reminders

REMINDER_SPECS = (
    ReminderSpec(trainings.REGISTER, "学习培训", "登记培训"),
    ReminderSpec(activities.REGISTER, "代表活动", "登记活动", left_to=("inspection",)),
)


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
