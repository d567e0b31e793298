"""Drop what 0048 has moved into the tree. PostgreSQL alters no table with pending checks."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("reports", "0048_templates_and_notes_as_trees")]

    operations = [
        migrations.RemoveField("template", "text"),
        migrations.RemoveField("template", "headings"),
        migrations.RemoveField("template", "beside"),
        migrations.RemoveField("template", "cells"),
    ]
