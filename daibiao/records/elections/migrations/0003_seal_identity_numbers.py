import django.core.validators
from django.db import migrations

import daibiao.core.registers.sealed
from daibiao.core.registers.resealing import for_migration


class Migration(migrations.Migration):

    dependencies = [
        ('elections', '0002_wording_and_recall'),
    ]

    operations = [
        migrations.AlterField(
            model_name='voter',
            name='id_number',
            field=daibiao.core.registers.sealed.SealedText(blank=True, max_length=18, validators=[django.core.validators.RegexValidator('^(\\d{17}[\\dX]|\\d{15})$', '身份证号应为18位')], verbose_name='身份证号'),
        ),
        migrations.RunPython(*for_migration("elections")),
    ]
