"""Link a suggestion to its bill, and a dispute to the deputy who sent it."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("matters", "0031_imported_rounds"),
        ("people", "0017_collective_awards"),
    ]

    operations = [
        migrations.AddField(
            model_name="dispute",
            name="noted_by",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="people.person",
                verbose_name="记录代表",
            ),
        ),
        migrations.AddField(
            model_name="suggestion",
            name="bill",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="suggestions",
                to="matters.bill",
                verbose_name="来自议案",
            ),
        ),
    ]
