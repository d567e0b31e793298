"""Drop what 0046 has moved into the tree. PostgreSQL alters no table with pending checks."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("reports", "0046_one_document")]

    operations = [
        migrations.RemoveField("report", "links"),
        migrations.RemoveField("report", "places"),
        migrations.RemoveField("report", "paragraph_scopes"),
    ]
