"""Link stored unit names to their units, and give stored follow-ups their steps."""

from typing import Any

from django.db import migrations


def link_units(apps: Any, schema_editor: Any) -> None:
    """A name that no unit of the town has stays as text."""
    for unit in apps.get_model("people", "HandlingUnit").objects.all():
        for name in ("FollowUp", "LivelihoodProject"):
            rows = apps.get_model("supervision", name).objects
            rows.filter(township=unit.township_id, unit=unit.name).update(handler=unit)


def share_dates_of_reports(apps: Any, schema_editor: Any) -> None:
    """Open opinions take their report's deadline. Note where its feedback date came from them."""
    items = apps.get_model("supervision", "FollowUp").objects.filter(book="special-reports")
    reports = apps.get_model("supervision", "SpecialReport").objects
    for report in reports.filter(pk__in=set(items.values_list("row", flat=True))):
        own = items.filter(row=report.pk)
        if report.due_on:
            undated = own.filter(due_on=None, closed_on=None, handed_over_on__lte=report.due_on)
            undated.update(due_on=report.due_on)
        days = list(own.values_list("closed_on", flat=True))
        if all(days) and max(days) == report.followed_up_on:
            own.update(filled_columns="followed_up_on")


def write_steps(apps: Any, schema_editor: Any) -> None:
    """The day of a progress note was not stored, and stays unknown."""
    items = apps.get_model("supervision", "FollowUp").objects
    steps = apps.get_model("supervision", "FollowUpStep").objects
    for item in items.order_by("pk"):
        stored = items.filter(pk=item.pk)
        if item.handed_over_on:
            steps.create(
                follow_up=item,
                verb="hand-over",
                taken_on=item.handed_over_on,
                unit=item.unit,
                handler_id=item.handler_id,
                due_on=item.due_on,
            )
            stored.update(last_verb="hand-over", moved_on=item.handed_over_on)
        if item.closed_on:
            steps.create(follow_up=item, verb="accept", taken_on=item.closed_on, words=item.outcome)
            stored.update(last_verb="accept", moved_on=item.closed_on)
        elif item.outcome:
            steps.create(follow_up=item, verb="progress", words=item.outcome)


class Migration(migrations.Migration):
    dependencies = [("supervision", "0011_steps_and_units")]

    operations = [
        migrations.RunPython(link_units, migrations.RunPython.noop),
        migrations.RunPython(share_dates_of_reports, migrations.RunPython.noop),
        migrations.RunPython(write_steps, migrations.RunPython.noop),
    ]
