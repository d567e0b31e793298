"""Undoing the import of a group unlinks its events."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("events", "0012_news_items"),
        ("people", "0017_collective_awards"),
    ]

    operations = [
        migrations.AlterField(
            model_name="event",
            name="group",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                to="people.group",
                verbose_name="代表小组",
            ),
        ),
    ]
