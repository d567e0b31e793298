"""Memberships are read from their dates: give those that were only flagged the mandate's end."""

from typing import Any

from django.db import migrations


def date_ended_memberships(apps: Any, schema_editor: Any) -> None:
    """Whoever still has a mandate left the group on a day that nobody knows, and stays undated."""
    roles = apps.get_model("people", "GroupRole").objects
    mandates = apps.get_model("people", "Mandate").objects.filter(standing="confirmed")
    roles.filter(left=False, until__isnull=False).update(left=True)
    for role in roles.filter(left=True, until=None):
        ends = list(mandates.filter(person=role.person_id).values_list("ended_on", "year_only"))
        is_known = bool(ends) and all(day and not year_only for day, year_only in ends)
        has_moved = roles.filter(person=role.person_id).exclude(pk=role.pk).exists()
        if is_known and not has_moved:
            last = max(day for day, _ in ends)
            roles.filter(pk=role.pk).update(until=max(last, role.since or last))


class Migration(migrations.Migration):
    dependencies = [("people", "0012_year_only")]

    operations = [migrations.RunPython(date_ended_memberships, migrations.RunPython.noop)]
