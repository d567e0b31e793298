"""Give stored rounds their handlers and photographs, and letters to deputies a way to arrive."""

from typing import Any

from django.db import migrations
from django.utils import timezone

OPINION = "matters.Opinion"


def fill_in_rounds(apps: Any, schema_editor: Any) -> None:
    """The audit log tells what an opinion held, and what was attached, when a round was opened."""
    opinions = apps.get_model("matters", "Opinion").objects
    reworks = apps.get_model("matters", "Rework").objects
    log = apps.get_model("audit", "Entry").objects.filter(last=None).order_by("pk")
    files = apps.get_model("files", "Attachment").objects.filter(table=OPINION, shows_result=True)
    units = set(apps.get_model("people", "HandlingUnit").objects.values_list("pk", flat=True))
    former_routes = apps.get_model("matters", "FormerWord").objects.filter(
        table=OPINION, column="route"
    )
    for opinion in opinions.filter(pk__in=reworks.values("opinion")):
        entries = list(log.filter(table=OPINION, row=opinion.pk))
        for rework in reworks.filter(opinion=opinion).order_by("number"):
            opened = log.filter(table="matters.Rework", row=rework.pk).first()
            route, unit = opinion.route, opinion.unit_id
            if opened:
                route = _value_before(entries, opened, "route", route)
                unit = _value_before(entries, opened, "unit_id", unit)
            if route is None:  # imported in bulk, and changed since
                later = former_routes.filter(row=opinion.pk, until__gte=rework.asked_on)
                route = later.order_by("until", "pk").values_list("value", flat=True).first()
            reworks.filter(pk=rework.pk).update(
                former_route=route or "", former_unit=unit if unit in units else None
            )
            since = {"added_at__gt": opened.at} if opened else {"added_at__date__gt": rework.asked_on}
            files.filter(row=opinion.pk, **since).update(round=rework.number)


def _value_before(entries: list[Any], moment: Any, name: str, present: Any) -> Any:
    """Return the column's value at that entry of the log; None if the log does not tell."""
    changes = [entry for entry in entries if name in entry.change]
    if all(entry.pk < moment.pk for entry in changes):
        return present
    return [None, *(entry.change[name] for entry in changes if entry.pk < moment.pk)][-1]


def relay_open_letters(apps: Any, schema_editor: Any) -> None:
    reached = apps.get_model("people", "Identity").objects.filter(
        role="deputy", user__is_active=True
    )
    letters = apps.get_model("matters", "Opinion").objects.filter(
        standing="confirmed",
        channel="scan",
        deputy__isnull=False,
        home=None,
        route="",
        result="open",
        handed_over_on=None,
        passed_on=None,
        merged_into=None,
    )
    letters.exclude(deputy__in=reached.values("person")).update(
        unreached_since=timezone.localdate()
    )


class Migration(migrations.Migration):
    dependencies = [
        ("audit", "0004_older_logs"),
        ("files", "0005_round_of_a_result"),
        ("matters", "0019_handlers_of_rounds"),
    ]

    operations = [
        migrations.RunPython(fill_in_rounds, migrations.RunPython.noop),
        migrations.RunPython(relay_open_letters, migrations.RunPython.noop),
    ]
