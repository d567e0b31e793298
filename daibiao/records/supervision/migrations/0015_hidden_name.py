"""Add the column for a project's name from before a request for secrecy."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("supervision", "0014_filled"),
    ]

    operations = [
        migrations.AddField(
            model_name="livelihoodproject",
            name="hidden_name",
            field=models.CharField(
                blank=True,
                db_default="",
                default="",
                max_length=100,
                verbose_name="保密以前的项目名称",
            ),
        ),
    ]
