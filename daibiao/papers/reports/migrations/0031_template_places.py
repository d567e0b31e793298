from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('reports', '0030_links_of_values'),
    ]

    operations = [
        migrations.AddField(
            model_name='report',
            name='places',
            field=models.JSONField(blank=True, default=list, verbose_name='原稿的数和留空的地方'),
        ),
    ]
