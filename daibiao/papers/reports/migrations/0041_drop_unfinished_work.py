"""Drop second readings that never got an answer, and undo steps that lack the text's notes.

No page shows the first. Taking the second would leave the earlier text without its comments.
"""

from typing import Any

from django.db import migrations


def drop_unfinished_work(apps: Any, _: Any) -> None:
    readings = apps.get_model("reports", "SecondReading").objects
    numbers = apps.get_model("registers", "SealedNumber").objects
    unanswered = readings.filter(remarks__isnull=True)
    of_readings = numbers.filter(table="reports.SecondReading")
    of_readings.filter(row__in=[*unanswered.values_list("pk", flat=True)]).delete()
    of_readings.filter(field__in=("prompt", "error")).delete()
    unanswered.delete()
    reports = apps.get_model("reports", "Report").with_deleted
    for pk, pressed in [*reports.values_list("pk", "pressed")]:
        if pressed.get("before") and not pressed.get("has_notes"):
            reports.filter(pk=pk).update(pressed={})


class Migration(migrations.Migration):
    dependencies = [("reports", "0040_delete_county_tables")]

    operations = [migrations.RunPython(drop_unfinished_work, migrations.RunPython.noop)]
