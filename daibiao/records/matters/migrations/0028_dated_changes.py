from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('matters', '0027_known_by_month'),
    ]

    operations = [
        migrations.AlterField(
            model_name='formerword',
            name='value',
            field=models.CharField(blank=True, max_length=40, verbose_name='先前的内容'),
        ),
    ]
