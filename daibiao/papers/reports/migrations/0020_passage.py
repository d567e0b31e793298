
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('reports', '0019_cleared_news'),
    ]

    operations = [
        migrations.AddField(
            model_name='recordnote',
            name='passage',
            field=models.CharField(blank=True, default='', max_length=400, verbose_name='报告里照念的一段话'),
        ),
    ]
