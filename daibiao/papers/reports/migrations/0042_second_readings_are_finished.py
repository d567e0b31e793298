"""A second reading is stored only with its answer."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("reports", "0041_drop_unfinished_work")]

    operations = [
        migrations.RemoveField(model_name="secondreading", name="error"),
        migrations.RemoveField(model_name="secondreading", name="prompt"),
        migrations.AlterField(
            model_name="secondreading",
            name="remarks",
            field=models.JSONField(blank=True, default=dict, verbose_name="复核意见"),
        ),
    ]
