"""A report can stand for a paper on each deputy, group or home, and its edition holds them all."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('reports', '0036_deleted_papers_and_signed_letterheads'),
    ]

    operations = [
        migrations.AddField(
            model_name='edition',
            name='copies',
            field=models.JSONField(blank=True, default=list, verbose_name='各份的正文'),
        ),
        migrations.AddField(
            model_name='report',
            name='is_for_each',
            field=models.BooleanField(default=False, verbose_name='各填一份'),
        ),
    ]
