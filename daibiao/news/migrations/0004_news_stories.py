import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('activities', '0008_known_by_month'),
        ('pasting', '0003_count_news_from_events'),
    ]

    operations = [
        migrations.AddField(
            model_name='newsitem',
            name='story',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='activities.bulletin', verbose_name='事例'),
        ),
    ]
