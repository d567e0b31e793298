from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('households', '0009_known_by_month'),
    ]

    operations = [
        migrations.AddField(
            model_name='household',
            name='listed_on',
            field=models.DateField(blank=True, editable=False, null=True, verbose_name='列为联系户的日期'),
        ),
    ]
