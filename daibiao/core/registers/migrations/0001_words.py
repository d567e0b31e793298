from typing import Any

from django.db import migrations

from daibiao.core.registers.wordtable import drop, make


def forwards(apps: Any, schema_editor: Any) -> None:
    make(schema_editor.connection)


def backwards(apps: Any, schema_editor: Any) -> None:
    drop(schema_editor.connection)


class Migration(migrations.Migration):
    initial = True
    dependencies = []
    operations = [migrations.RunPython(forwards, backwards)]
