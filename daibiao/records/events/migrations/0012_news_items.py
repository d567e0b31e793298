
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('events', '0011_known_by_month'),
    ]

    operations = [
        migrations.AddField(
            model_name='event',
            name='is_from_news',
            field=models.BooleanField(db_default=False, default=False, verbose_name='据信息稿登记'),
        ),
        migrations.AddField(
            model_name='event',
            name='news_genre',
            field=models.CharField(blank=True, choices=[('bulletin', '简报'), ('note', '信息')], db_default='', default='', max_length=12, verbose_name='计入简报信息'),
        ),
    ]
