"""An award may go to a group or a home."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0016_erased_names"),
    ]

    operations = [
        migrations.AddField(
            model_name="award",
            name="collective",
            field=models.CharField(
                blank=True, db_default="", default="", max_length=60, verbose_name="获奖集体"
            ),
        ),
    ]
