from django.db import migrations

import daibiao.core.registers.sealed
from daibiao.core.registers.resealing import for_migration


class Migration(migrations.Migration):

    dependencies = [
        ('people', '0008_give_deputies_a_code'),
    ]

    operations = [
        migrations.AlterField(
            model_name='person',
            name='id_number',
            field=daibiao.core.registers.sealed.SealedText(blank=True, max_length=18, verbose_name='身份证号'),
        ),
        migrations.RunPython(*for_migration("people")),
    ]
