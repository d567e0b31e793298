"""Link a suggestion to its session, and a bill or an opinion to the record in which it goes on."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("events", "0013_outlive_their_group"),
        ("matters", "0032_converted_bills_and_noted_disputes"),
        ("people", "0017_collective_awards"),
        ("places", "0014_name_rulings"),
        ("supervision", "0013_noted_by_deputies"),
    ]

    operations = [
        migrations.AddField(
            model_name="bill",
            name="next_suggestion",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="source_bills",
                to="matters.suggestion",
                verbose_name="对应的代表建议",
            ),
        ),
        migrations.AddField(
            model_name="opinion",
            name="next_project",
            field=models.ForeignKey(
                blank=True,
                db_index=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="source_opinions",
                to="supervision.livelihoodproject",
                verbose_name="对应的民生实事项目",
            ),
        ),
        migrations.AddField(
            model_name="opinion",
            name="next_suggestion",
            field=models.ForeignKey(
                blank=True,
                db_index=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="source_opinions",
                to="matters.suggestion",
                verbose_name="对应的代表建议",
            ),
        ),
        migrations.AddField(
            model_name="suggestion",
            name="session",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="suggestions",
                to="events.event",
                verbose_name="所属会议",
            ),
        ),
        migrations.AddField(
            model_name="suggestion",
            name="session_named",
            field=models.CharField(
                blank=True, db_default="", default="", max_length=60, verbose_name="提出会次"
            ),
        ),
        migrations.AddIndex(
            model_name="opinion",
            index=models.Index(
                condition=models.Q(("next_suggestion__isnull", False)),
                fields=["next_suggestion"],
                name="opinion_next_suggestion",
            ),
        ),
        migrations.AddIndex(
            model_name="opinion",
            index=models.Index(
                condition=models.Q(("next_project__isnull", False)),
                fields=["next_project"],
                name="opinion_next_project",
            ),
        ),
    ]
