from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('matters', '0030_fill_in_rounds_of_promises'),
    ]

    operations = [
        migrations.AlterField(
            model_name='round',
            name='due_on',
            field=models.DateField(blank=True, null=True, verbose_name='应再次答复时间'),
        ),
        migrations.AlterField(
            model_name='round',
            name='handed_over_on',
            field=models.DateField(blank=True, null=True, verbose_name='重新交办日期'),
        ),
    ]
