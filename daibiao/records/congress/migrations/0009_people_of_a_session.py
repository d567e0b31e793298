"""Adds the scrutineers, the oath's leader and the notice's number, and marks earlier wordings."""

from __future__ import annotations

from typing import Any

from django.db import migrations, models


def keep_signed_minutes(apps: Any, editor: Any) -> None:
    """Minutes are generated anew on each reading, so signed ones must not gain lines."""
    rows = apps.get_model("congress", "Sitting").objects.using(editor.connection.alias)
    rows.filter(signed_on__isnull=False).update(has_brief_minutes=True)


class Migration(migrations.Migration):

    dependencies = [
        ('congress', '0008_phone_polls'),
    ]

    operations = [
        migrations.AddField(
            model_name='issuedpaper',
            name='wording',
            field=models.PositiveSmallIntegerField(default=1, verbose_name='内置文字的版次'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='chief_scrutineer',
            field=models.CharField(blank=True, max_length=40, verbose_name='总监票人'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='deadline',
            field=models.CharField(blank=True, max_length=40, verbose_name='议案、提名截止时间'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='has_brief_minutes',
            field=models.BooleanField(default=False, verbose_name='简式会议记录'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='has_people',
            field=models.BooleanField(default=False, verbose_name='人选已保存'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='notice_number',
            field=models.CharField(blank=True, max_length=40, verbose_name='通知的编号'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='oath_leader',
            field=models.CharField(blank=True, max_length=40, verbose_name='领誓人'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='scrutineers',
            field=models.CharField(blank=True, max_length=200, verbose_name='监票人'),
        ),
        migrations.AddField(
            model_name='sitting',
            name='tellers',
            field=models.CharField(blank=True, max_length=200, verbose_name='计票人'),
        ),
        migrations.RunPython(keep_signed_minutes, migrations.RunPython.noop),
    ]
