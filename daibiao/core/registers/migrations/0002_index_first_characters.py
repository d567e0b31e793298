"""SQLite's index of words is made anew with an index of first characters.

An index can only be filled by the rows' own tables, which need not be there yet: `daibiao init`
fills it when the newest row is not in it.
"""

from typing import Any

from django.db import migrations

from daibiao.core.registers.wordtable import drop, make


def again(apps: Any, schema_editor: Any) -> None:
    if schema_editor.connection.vendor == "sqlite":
        drop(schema_editor.connection)
        make(schema_editor.connection)


class Migration(migrations.Migration):
    dependencies = [("registers", "0001_words")]
    operations = [migrations.RunPython(again, migrations.RunPython.noop)]
