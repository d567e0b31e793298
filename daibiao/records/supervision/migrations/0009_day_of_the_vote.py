"""A project is chosen on the day of its vote, which the stored meetings know."""

from datetime import timedelta
from typing import Any

from django.db import migrations, models


def date_the_votes(apps: Any, schema_editor: Any) -> None:
    projects = apps.get_model("supervision", "LivelihoodProject").objects.exclude(votes=None)
    candidates = apps.get_model("congress", "Candidate").objects.filter(
        row__isnull=False,
        item__deciding="projects",
        item__event__standing="confirmed",
        item__votes__standing="confirmed",
    )
    columns = ("row", "item__event__township", "item__event__held_on", "item__event__ended_on")
    votes = candidates.order_by("item__event__held_on").values_list(*columns, "item__sitting__day")
    for row, town, first, last, offset in votes:
        if first:
            voted_on = min(first + timedelta(days=offset or 0), last or first)
            projects.filter(pk=row, township=town).update(voted_on=voted_on)


class Migration(migrations.Migration):
    dependencies = [("congress", "0010_year_only"), ("supervision", "0008_year_only")]

    operations = [
        migrations.AddField(
            model_name="livelihoodproject",
            name="listed_on",
            field=models.DateField(blank=True, null=True, verbose_name="列为候选日期"),
        ),
        migrations.AddField(
            model_name="livelihoodproject",
            name="voted_on",
            field=models.DateField(blank=True, null=True, verbose_name="票决日期"),
        ),
        migrations.RunPython(date_the_votes, migrations.RunPython.noop),
    ]
