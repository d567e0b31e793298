"""Tie a stored reminder about a source's follow-ups to the one that is due first."""

from typing import Any

from django.db import migrations
from django.db.models import F


def fill_in_follow_ups(apps: Any, schema_editor: Any) -> None:
    urgings = apps.get_model("reminders", "Urging").objects
    owed = apps.get_model("supervision", "FollowUp").objects.filter(closed_on=None)
    owed = owed.exclude(handed_over_on=None).order_by(F("due_on").asc(nulls_last=True), "pk")
    for urging in urgings.filter(kind="follow_up.close"):
        first = owed.filter(book=urging.register, row=urging.row).first()
        urgings.filter(pk=urging.pk).update(follow_up=first)


class Migration(migrations.Migration):
    dependencies = [("reminders", "0003_urged_follow_up")]

    operations = [migrations.RunPython(fill_in_follow_ups, migrations.RunPython.noop)]
