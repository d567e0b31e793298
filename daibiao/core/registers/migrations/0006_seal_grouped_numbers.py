"""Seal the numbers in groups, in full width and on disability cards, which used to pass.

Going back needs no step of its own: migration 0004 puts every sealed number back.
"""

from django.apps.registry import Apps
from django.db import migrations

from daibiao.core.registers.number_migration import seal_more_numbers
from daibiao.core.registers.resealing import for_migration

seal_imports, _ = for_migration("exchange")
seal_files, _ = for_migration("rollup")


def seal_imports_and_files(apps: Apps, editor: object) -> None:
    # Sealing makes a key where the office's own is missing; without such rows none is needed.
    if any(
        apps.get_model("exchange", name).objects.exists() for name in ("ImportJob", "ImportBatch")
    ):
        seal_imports(apps, editor)
    files = ("Enclosure", "HandedUp", "Returned", "TakenIn")
    if any(apps.get_model("rollup", name).objects.exists() for name in files):
        seal_files(apps, editor)


class Migration(migrations.Migration):
    dependencies = [("registers", "0005_public_numbers")]
    operations = [
        migrations.RunPython(seal_more_numbers, migrations.RunPython.noop),
        migrations.RunPython(seal_imports_and_files, migrations.RunPython.noop),
    ]
