"""Store the source that was inferred before: files, for a township in which nobody can log in."""

from typing import Any

from django.db import migrations
from django.db.models import Q


def choose_files(apps: Any, schema_editor: Any) -> None:
    Township = apps.get_model("places", "Township")
    writers = apps.get_model("people", "Identity").objects.filter(
        role__in=("clerk", "presidium"), user__is_active=True, township__isnull=False
    )
    online = set(writers.values_list("township", flat=True))
    senders = apps.get_model("rollup", "Sender").objects.filter(takenin__trusted=True).distinct()
    for sender in senders:
        named = Q(pk=sender.township_id) if sender.township_id else Q(name=sender.name)
        theirs = Township.objects.filter(named, county=sender.county_id).exclude(pk__in=online)
        theirs.update(figure_source="file")


class Migration(migrations.Migration):

    dependencies = [
        ("people", "0017_collective_awards"),
        ("places", "0017_figure_source"),
        ("rollup", "0006_periods_of_requests"),
    ]

    operations = [migrations.RunPython(choose_files, migrations.RunPython.noop)]
