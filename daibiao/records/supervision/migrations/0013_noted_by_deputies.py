"""A follow-up keeps which deputy reported it, and when."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0017_collective_awards"),
        ("supervision", "0012_fill_in_steps_and_units"),
    ]

    operations = [
        migrations.AddField(
            model_name="followup",
            name="noted_by",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="people.person",
                verbose_name="发现的代表",
            ),
        ),
        migrations.AddField(
            model_name="followup",
            name="noted_on",
            field=models.DateField(blank=True, null=True, verbose_name="代表发现的日期"),
        ),
    ]
