"""Papers and templates can be deleted, and an edition keeps the letterhead that it has now."""

from typing import Any

import django.db.models.manager
from django.db import migrations, models


def copy_letterheads(apps: Any, schema_editor: Any) -> None:
    editions = apps.get_model("reports", "Edition").objects.using(schema_editor.connection.alias)
    for key, dress in [*editions.values_list("pk", "report__dress")]:
        if dress:
            editions.filter(pk=key).update(dress=dress)


class Migration(migrations.Migration):

    dependencies = [
        ('reports', '0035_sources_of_papers'),
    ]

    operations = [
        migrations.AlterModelManagers(
            name='report',
            managers=[
                ('with_deleted', django.db.models.manager.Manager()),
            ],
        ),
        migrations.AlterModelManagers(
            name='template',
            managers=[
                ('with_deleted', django.db.models.manager.Manager()),
            ],
        ),
        migrations.AddField(
            model_name='edition',
            name='dress',
            field=models.JSONField(blank=True, default=dict, verbose_name='版头和版记'),
        ),
        migrations.AddField(
            model_name='report',
            name='deleted_at',
            field=models.DateTimeField(blank=True, null=True, verbose_name='删除时间'),
        ),
        migrations.AddField(
            model_name='template',
            name='deleted_at',
            field=models.DateTimeField(blank=True, null=True, verbose_name='删除时间'),
        ),
        migrations.RunPython(copy_letterheads, migrations.RunPython.noop),
    ]
