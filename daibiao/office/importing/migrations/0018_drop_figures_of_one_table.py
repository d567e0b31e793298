"""Drop the figures of previews that counted only the table's rows, and not the year."""

from typing import Any

from django.db import migrations


def drop_figures(apps: Any, _: Any) -> None:
    sheets = apps.get_model("exchange", "JobSheet").objects
    for pk, figures in [*sheets.values_list("pk", "figures")]:
        if any("before" not in figure for figure in figures):
            sheets.filter(pk=pk).update(figures=[])


class Migration(migrations.Migration):
    dependencies = [("exchange", "0017_moved_tasks")]

    operations = [migrations.RunPython(drop_figures, migrations.RunPython.noop)]
