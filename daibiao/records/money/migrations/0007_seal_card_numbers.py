import django.core.validators
from django.apps.registry import Apps
from django.db import migrations

import daibiao.core.registers.sealed
from daibiao.core.registers.resealing import for_migration

seal_all, unseal_all = for_migration("money")


def seal_cards(apps: Apps, editor: object) -> None:
    # Sealing makes a key where the office's own is missing; without cards none is needed.
    if apps.get_model("money", "BankCard").objects.exists():
        seal_all(apps, editor)


class Migration(migrations.Migration):

    dependencies = [
        ('money', '0006_deduction'),
    ]

    operations = [
        migrations.AlterField(
            model_name='bankcard',
            name='number',
            field=daibiao.core.registers.sealed.SealedText(max_length=24, validators=[django.core.validators.RegexValidator('^\\d{12,24}$', '卡号是12到24位数字')], verbose_name='银行卡号'),
        ),
        migrations.RunPython(seal_cards, unseal_all),
    ]
