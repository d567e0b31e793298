"""Add the columns for what a confidential opinion hides besides its speaker and words."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("matters", "0038_former_outcome_line"),
        ("places", "0018_area_of_a_township"),
    ]

    operations = [
        migrations.AddField(
            model_name="opinion",
            name="hidden_home",
            field=models.ForeignKey(
                blank=True,
                db_index=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="places.home",
                verbose_name="保密的代表之家",
            ),
        ),
        migrations.AddField(
            model_name="opinion",
            name="hidden_village",
            field=models.ForeignKey(
                blank=True,
                db_index=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="places.village",
                verbose_name="保密的所在村",
            ),
        ),
        migrations.AddField(
            model_name="suggestion",
            name="hidden_content",
            field=models.TextField(
                blank=True, db_default="", default="", verbose_name="保密以前的建议正文"
            ),
        ),
        migrations.AddField(
            model_name="suggestion",
            name="hidden_title",
            field=models.CharField(
                blank=True,
                db_default="",
                default="",
                max_length=200,
                verbose_name="保密以前的建议标题",
            ),
        ),
    ]
