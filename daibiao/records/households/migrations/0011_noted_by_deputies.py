"""A measure keeps a deputy's report that it was done."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("households", "0010_dated_changes"),
        ("people", "0017_collective_awards"),
    ]

    operations = [
        migrations.AddField(
            model_name="planmeasure",
            name="noted_by",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="people.person",
                verbose_name="报告代表",
            ),
        ),
        migrations.AddField(
            model_name="planmeasure",
            name="noted_on",
            field=models.DateField(blank=True, null=True, verbose_name="代表报告的落实时间"),
        ),
    ]
