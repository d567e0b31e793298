"""Fill in the links that the last migration added."""

from collections import defaultdict
from typing import Any

from django.db import migrations

VOIDED_WITH_SOURCE = "原来的决定已更正或作废"


def fill_in_sessions(apps: Any, schema_editor: Any) -> None:
    """A suggestion belongs to the session of its day or, if marked 会上, to the year's only one."""
    suggestions = apps.get_model("matters", "Suggestion").objects
    sessions = defaultdict(list)
    for event in apps.get_model("events", "Event").objects.filter(
        kind="session", standing__in=("planned", "confirmed"), held_on__isnull=False
    ):
        sessions[event.township_id].append(event)
    keys = defaultdict(list)
    for row in suggestions.exclude(in_session=False).exclude(received_on=None):
        day, own = row.received_on, sessions[row.township_id]
        is_inexact = "received_on" in (row.known_by_month or "") or (
            row.year_only and (day.month, day.day) == (1, 1)
        )
        found = [one for one in own if one.held_on <= day <= (one.ended_on or one.held_on)]
        if is_inexact or not found:
            of_year = [one for one in own if one.held_on.year == day.year]
            held = [one for one in of_year if one.standing == "confirmed"] or of_year
            found = held if row.in_session and len(held) == 1 else []
        if found:
            keys[found[0].pk].append(row.pk)
    for session, rows in keys.items():
        for start in range(0, len(rows), 500):
            suggestions.filter(pk__in=rows[start : start + 500]).update(session=session)


def fill_in_next_records(apps: Any, schema_editor: Any) -> None:
    """A void source points to the record that was voided with it, so that both can be restored."""
    log = apps.get_model("audit", "Entry").objects.filter(verb="void").order_by("pk")
    for label, link, source, pointer in (
        ("matters.Suggestion", "opinion", "Opinion", "next_suggestion"),
        ("matters.Suggestion", "bill", "Bill", "next_suggestion"),
        ("supervision.LivelihoodProject", "opinion", "Opinion", "next_project"),
    ):
        records = apps.get_model(label).objects.exclude(**{link: None}).order_by("pk")
        sources = apps.get_model("matters", source).objects
        for record, key in list(records.filter(standing="void").values_list("pk", link)):
            voided = log.filter(table=label, row=record).last()
            if voided and voided.change.get("why") == VOIDED_WITH_SOURCE:
                sources.filter(pk=key, standing="void").update(**{pointer: record})
        for record, key in list(records.exclude(standing="void").values_list("pk", link)):
            sources.filter(pk=key).update(**{pointer: record})


class Migration(migrations.Migration):
    dependencies = [("matters", "0033_sessions_and_next_records")]

    operations = [
        migrations.RunPython(fill_in_sessions, migrations.RunPython.noop),
        migrations.RunPython(fill_in_next_records, migrations.RunPython.noop),
    ]
